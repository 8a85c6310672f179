package stages

import (
	"sync"
	"time"
)

// Timer divides the time of one command among its stages. It allocates nothing. After Start it is safe for concurrent use, because a
// caller may give up while an actor still works. A Timer that is nil or was not started measures nothing.
type Timer struct {
	now func() time.Time
	mu  struct {
		sync.Mutex
		times   Times
		since   int64         // Unix nanoseconds up to which times is complete
		longest time.Duration // of the stages of all calls
		route   Route         // of the present call
		stage   Stage
		stopped bool
	}
}

// Start begins the first stage, at a time that may be in the past.
func (t *Timer) Start(now func() time.Time, first Stage, at time.Time) {
	t.now, t.mu.stage, t.mu.since = now, first, at.UnixNano()
}

// lock takes the lock if the timer has been started.
func (t *Timer) lock() bool {
	if t == nil || t.now == nil {
		return false
	}
	t.mu.Lock()
	return true
}

// advance adds the time up to now to the present stage, and continues with next. The lock must be held.
func (t *Timer) advance(next Stage) {
	m := &t.mu
	now := t.now().UnixNano()
	d := time.Duration(max(0, now-m.since))
	m.times.add(m.stage, d)
	if m.stage.inCall() && d >= m.longest && m.route != (Route{}) {
		m.longest, m.times.Route = d, m.route
	}
	m.stage, m.since = next, now
}

// Enter ends the present stage and begins s.
func (t *Timer) Enter(s Stage) {
	if t.lock() {
		defer t.mu.Unlock()
		t.advance(s)
	}
}

// Send is Enter for a call that takes a new route.
func (t *Timer) Send(s Stage, r Route) {
	if t.lock() {
		defer t.mu.Unlock()
		t.advance(s)
		t.mu.route = r
	}
}

// Report returns the times so far of a call that this node executes for another one.
func (t *Timer) Report() (r Report) {
	if !t.lock() {
		return r
	}
	defer t.mu.Unlock()
	t.advance(t.mu.stage)
	for s, d := range t.mu.times.All() {
		if s >= Mailbox && s <= Effect {
			r[s-Mailbox] = uint32(max(1, d.Microseconds()))
		}
	}
	return r
}

// Merge moves time from Link to the stages of the leader: as much as its latest report has beyond the previous one of the same call.
func (t *Timer) Merge(previous, latest Report) {
	if !t.lock() {
		return
	}
	defer t.mu.Unlock()
	t.advance(t.mu.stage)
	times := &t.mu.times
	for i := range latest {
		if latest[i] > previous[i] {
			d := min(time.Duration(latest[i]-previous[i])*time.Microsecond, times.Spent[Link]) // the other clock may have jumped
			times.Spent[Link] -= d
			times.add(Mailbox+Stage(i), d)
		}
	}
}

// Stop returns the result and the time of its end. ok is true only for the first call after Start.
func (t *Timer) Stop() (_ Times, end time.Time, ok bool) {
	if !t.lock() {
		return Times{}, end, false
	}
	defer t.mu.Unlock()
	t.advance(t.mu.stage)
	ok, t.mu.stopped = !t.mu.stopped, true
	return t.mu.times, time.Unix(0, t.mu.since), ok
}
