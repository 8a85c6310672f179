package shardactor

import (
	"slices"
	"time"

	"parley/actors"
	"parley/actors/entityactor"
)

// deadlineStep is the resolution of the deadlines of calls. There are many of them, and nearly all calls are answered earlier.
const deadlineStep = 50 * time.Millisecond

// fewCalls is the number of calls up to which answered ones are not removed.
const fewCalls = 4

// deadlines answers calls with ErrUnknown when their deadline has passed. The calls are not in the agenda, because it would keep each of
// them, with its command and everything that its answer needs, for seconds after it was answered.
type deadlines struct {
	s     *shardActor
	calls []timedCall
	limit int       // number of calls at which the answered ones are removed
	due   time.Time // time of the next check; zero = none is scheduled
	check uint64    // number of that check; earlier ones do nothing
}

type timedCall struct {
	at   time.Time
	call *entityactor.Call
}

func (d *deadlines) init(s *shardActor) { d.s = s }

// add watches a call, unless it has no deadline.
func (d *deadlines) add(c *entityactor.Call) {
	if c.Deadline.IsZero() {
		return
	}
	if len(d.calls) >= d.limit {
		d.dropAnswered()
	}
	at := c.Deadline.Truncate(deadlineStep).Add(deadlineStep)
	d.calls = append(d.calls, timedCall{at, c})
	d.checkAt(at)
}

func (d *deadlines) dropAnswered() {
	d.calls = slices.DeleteFunc(d.calls, func(t timedCall) bool { return t.call.Answered() })
	d.limit = max(fewCalls, 2*len(d.calls))
}

// checkAt schedules a check, unless an earlier one is scheduled.
func (d *deadlines) checkAt(at time.Time) {
	if !d.due.IsZero() && !at.Before(d.due) {
		return
	}
	d.due = at
	d.check++
	check := d.check
	d.s.at(at, func(*shardActor) {
		if d.check == check {
			d.expire()
		}
	})
}

// expire answers the calls whose deadline has passed, and schedules the check for the next one.
func (d *deadlines) expire() {
	d.due = time.Time{}
	now := d.s.lease.host.Now()
	for _, t := range d.calls {
		if !t.at.After(now) {
			t.call.Fail(actors.ErrUnknown)
		}
	}
	if d.dropAnswered(); len(d.calls) == 0 {
		d.calls = nil
		return
	}
	d.checkAt(slices.MinFunc(d.calls, func(a, b timedCall) int { return a.at.Compare(b.at) }).at)
}

// setBack adjusts the deadlines after the clock was set back.
func (d *deadlines) setBack(by time.Duration) {
	for i := range d.calls {
		d.calls[i].at = d.calls[i].at.Add(-by)
	}
	if !d.due.IsZero() {
		d.due = d.due.Add(-by)
	}
}

// end answers all pending calls.
func (d *deadlines) end() {
	for _, t := range d.calls {
		t.call.Fail(actors.ErrUnknown)
	}
	d.calls = nil
}
