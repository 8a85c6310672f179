package shardactor

import (
	"container/heap"
	"time"

	"parley/actors/entityactor"
)

// agenda contains everything that a shard has to do later. All entities of the shard share one heap and one timer.
type agenda struct {
	heap  entries
	timer *time.Timer
	due   time.Time // time for which the timer is set; zero = not set
	n     uint64

	set  time.Time     // time at which the timer was set, as a monotonic clock reading, which is never corrected
	wait time.Duration // duration for which it was set
}

// entry is a function to call.
type entry struct {
	at time.Time
	n  uint64 // order of entries with the same time
	do func(*shardActor)
}

type entries []entry

func (h entries) Len() int { return len(h) }
func (h entries) Less(i, j int) bool {
	if h[i].at.Equal(h[j].at) {
		return h[i].n < h[j].n
	}
	return h[i].at.Before(h[j].at)
}
func (h entries) Swap(i, j int) { h[i], h[j] = h[j], h[i] }

// Push implements heap.Interface.
func (h *entries) Push(x any) { *h = append(*h, x.(entry)) }

// Pop implements heap.Interface.
func (h *entries) Pop() any {
	old := *h
	x := old[len(old)-1]
	old[len(old)-1] = entry{}
	*h = old[:len(old)-1]
	return x
}

// at calls f at time t or shortly afterwards, but never earlier.
func (s *shardActor) at(t time.Time, f func(*shardActor)) {
	s.agenda.n++
	heap.Push(&s.agenda.heap, entry{at: t, n: s.agenda.n, do: f})
	s.setTimer()
}

// after calls f after d.
func (s *shardActor) after(d time.Duration, f func(*shardActor)) {
	s.at(s.lease.host.Now().Add(d), f)
}

// setTimer sets the timer to the first entry.
func (s *shardActor) setTimer() {
	a := &s.agenda
	if len(a.heap) == 0 {
		return
	}
	first, now := a.heap[0].at, s.lease.host.Now()
	if !a.due.IsZero() && !first.Before(a.due) && !a.firesLate(now) {
		return
	}
	a.due = first
	a.set, a.wait = time.Now(), max(0, first.Sub(now))
	switch l := s.lease; {
	case a.wait == 0:
		go l.tell((*shardActor).runDue)
	case a.timer == nil:
		a.timer = time.AfterFunc(a.wait, func() { l.tell((*shardActor).runDue) })
	default:
		a.timer.Reset(a.wait)
	}
}

// firesLate reports whether the clock was set forward since the timer was set. The timer does not notice that.
func (a *agenda) firesLate(now time.Time) bool {
	remaining := a.wait - time.Since(a.set)
	return remaining > 0 && remaining > a.due.Sub(now)+time.Second
}

// runDue handles the entries whose time has come.
func (s *shardActor) runDue() {
	now := s.lease.host.Now()
	// The timer does not fire early. If the first entry is still in the future, the clock was set back. This conclusion is not
	// possible if the timer fired while it was being reset.
	if back := s.agenda.due.Sub(now); back > entityactor.ClockSlack && time.Since(s.agenda.set) >= s.agenda.wait {
		s.setBack(back)
	}
	s.agenda.due = time.Time{}
	for len(s.agenda.heap) > 0 && !s.agenda.heap[0].at.After(now) {
		heap.Pop(&s.agenda.heap).(entry).do(s)
		// If the clock was set back meanwhile, an entry that schedules itself again would always be due by the earlier reading.
		if again := s.lease.host.Now(); again.Before(now) {
			if back := now.Sub(again); back > entityactor.ClockSlack {
				s.setBack(back)
			}
			now = again
		}
	}
	s.setTimer()
}

// end stops the timer.
func (a *agenda) end() {
	if a.timer != nil {
		a.timer.Stop()
	}
	a.heap = nil
}
