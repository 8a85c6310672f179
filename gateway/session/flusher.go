package session

import (
	"runtime"
	"sync"
	"time"
)

// flushers write the queued frames of sessions whose sockets are not busy. All frames that a session gets until its turn are written with one
// system call: the answer to a message with its event, and under load the events of several conversations. No timer delays a frame.
type flushers struct {
	of   []*flusher
	done sync.WaitGroup
}

// A broadcast is written to some sockets at a time. Writing to 5,000 takes 100 ms, for which acknowledgements must not wait.
const (
	broadcastSlice = 16
	broadcastPause = 2 * time.Millisecond
)

// urgency says in which list of its flusher a session is.
type urgency uint8

const (
	notDue urgency = iota
	dueWithBroadcast
	dueNow
)

// flusher is one goroutine, and the sessions that wait for it.
type flusher struct {
	wake chan struct{}
	mu   struct {
		sync.Mutex
		due       []*out
		broadcast []*out
		stopped   bool
	}
}

func newFlushers(n int) *flushers {
	all := &flushers{}
	for range n {
		f := &flusher{wake: make(chan struct{}, 1)}
		all.of = append(all.of, f)
		all.done.Go(f.loop)
	}
	return all
}

// add makes the goroutine flush o. It returns false if the goroutine has stopped.
func (f *flusher) add(o *out, u urgency) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.mu.stopped {
		return false
	}
	if u == dueNow {
		f.mu.due = append(f.mu.due, o)
	} else if f.mu.broadcast = append(f.mu.broadcast, o); len(f.mu.broadcast) > 1 {
		return true // the goroutine was woken, or pauses
	}
	select {
	case f.wake <- struct{}{}:
	default:
	}
	return true
}

func (f *flusher) loop() {
	var round []*out
	var pause <-chan time.Time // after a full slice of a broadcast
	for running := true; running; {
		select {
		case _, running = <-f.wake:
		case <-pause:
			pause = nil
		}
		runtime.Gosched() // goroutines that are ready to run may have more frames for the same sockets
		f.mu.Lock()
		round, f.mu.due = f.mu.due, round[:0]
		if n := len(f.mu.broadcast); n > 0 && (pause == nil || !running) {
			if n >= broadcastSlice && running {
				n, pause = broadcastSlice, time.After(broadcastPause)
			}
			round = append(round, f.mu.broadcast[:n]...)
			clear(f.mu.broadcast[:n])
			f.mu.broadcast = f.mu.broadcast[n:]
		}
		f.mu.Unlock()
		for _, o := range round {
			o.mu.Lock()
			o.mu.due = notDue
			o.flush()
			o.mu.Unlock()
		}
		clear(round)
	}
}

// close flushes the sessions that wait, and stops the goroutines.
func (all *flushers) close() {
	for _, f := range all.of {
		f.mu.Lock()
		f.mu.stopped = true
		close(f.wake)
		f.mu.Unlock()
	}
	all.done.Wait()
}
