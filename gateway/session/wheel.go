package session

import (
	"sync"
	"time"

	"parley/internal/pace"
)

// A turn of the wheel takes spokes × spoke, which is longer than every delay in use.
const (
	spoke  = pace.Beat
	spokes = 1024
)

// wheel is a timer wheel for all sessions. A separate timer for each connection would cost more than the connection itself. Each
// session is in one slot. When its time has come, tick is called and returns the delay until the next call.
type wheel struct {
	now  func() time.Time
	stop chan struct{}
	wake chan struct{} // signals that a slot has been filled
	done sync.WaitGroup
	mu   struct {
		sync.Mutex
		at    int
		used  int // slots that are not nil
		slots [spokes]map[*Session]struct{}
	}
}

func newWheel(now func() time.Time) *wheel {
	w := &wheel{now: now, stop: make(chan struct{}), wake: make(chan struct{}, 1)}
	w.done.Go(w.run)
	return w
}

// add calls tick of a session after a delay.
func (w *wheel) add(s *Session, delay time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.put(s, delay)
}

func (w *wheel) put(s *Session, delay time.Duration) {
	n := min(max(1, int((delay+spoke-1)/spoke)), spokes-1)
	s.slot = (w.mu.at + n) % spokes
	if w.mu.slots[s.slot] == nil {
		w.mu.slots[s.slot] = map[*Session]struct{}{}
		w.mu.used++
		select {
		case w.wake <- struct{}{}:
		default:
		}
	}
	w.mu.slots[s.slot][s] = struct{}{}
}

// remove removes a session from the wheel.
func (w *wheel) remove(s *Session) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.mu.slots[s.slot], s)
}

// run turns the wheel while it has sessions.
func (w *wheel) run() {
	for pace.Wait(w.stop, w.now(), spoke) {
		if w.turn(); w.empty() {
			select {
			case <-w.wake:
			case <-w.stop:
			}
		}
	}
}

func (w *wheel) empty() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.mu.used == 0
}

func (w *wheel) turn() {
	w.mu.Lock()
	w.mu.at = (w.mu.at + 1) % spokes
	due := w.mu.slots[w.mu.at]
	if due != nil {
		w.mu.slots[w.mu.at] = nil
		w.mu.used--
	}
	w.mu.Unlock()
	now := w.now()
	for s := range due {
		if next := s.tick(now); next > 0 {
			w.add(s, next)
		}
	}
}

func (w *wheel) close() {
	close(w.stop)
	w.done.Wait()
}
