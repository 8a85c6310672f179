package planning

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/simulation"
)

// assignment is a time in which a past chat counted for the workload of an agent, as it does in a simulation. It has two measures: the
// wall clock, and the clock of the chat's steps, which stops while the chat waits.
type assignment struct {
	agent id.ID
	span
	begin, end time.Duration // on the clock of the steps
}

// recordAssignment records that an agent gets or releases the chat.
func (r *recorder) recordAssignment(body *conv.Event) {
	switch b := body.Body.(type) {
	case *conv.Event_Assigned:
		if len(b.Assigned.R) > 0 && !r.gaveUp {
			r.endAssignment(r.last)
			r.assignments = append(r.assignments,
				assignment{agent: id.FromBytes(b.Assigned.Agent), from: r.last.UnixMilli(), begin: r.clock(r.last)})
		}
	case *conv.Event_Unassigned, *conv.Event_StatusSet, *conv.Event_BotAssigned, *conv.Event_Resolved, *conv.Event_Closed:
		r.endAssignment(r.last)
	}
}

func (r *recorder) endAssignment(at time.Time) {
	if n := len(r.assignments); n > 0 && r.assignments[n-1].to == 0 {
		a := &r.assignments[n-1]
		a.to, a.end = max(a.from, at.UnixMilli()), r.clock(at)
	}
}

// clock returns what the clock of the steps shows at a time that is not before the last event.
func (r *recorder) clock(at time.Time) time.Duration {
	clock := r.elapsed
	for _, s := range r.steps {
		clock += s.After
	}
	if !r.paused {
		clock += max(0, at.Sub(r.last))
	}
	return clock
}

// removeSlowdown shortens the steps of each chat to what they would have taken if its agent had held no other chat. A replay stretches
// them again by its own workloads, so a chat keeps its length where these are the same.
func (p *Period) removeSlowdown() {
	if p.Slowdown == 0 {
		return
	}
	delays := p.delays()
	for _, c := range p.Chats {
		var clock time.Duration
		shorten := func(d *time.Duration) {
			from, to := clock, clock+*d
			for _, a := range c.assignments {
				if begin, end := max(from, a.begin), min(to, a.end); begin < end {
					*d -= delays[a.agent].until(a.from+(end-a.begin).Milliseconds()) - delays[a.agent].until(a.from+(begin-a.begin).Milliseconds())
				}
			}
			clock = to
		}
		for i := range c.steps {
			shorten(&c.steps[i].After)
		}
	}
}

// delay is the time that a chat of an agent has lost to the agent's other chats, as a function of the wall clock. It has a point for each
// change of the workload.
type delay []delayPoint

type delayPoint struct {
	at     int64 // unix ms
	change int   // of the workload
	lost   time.Duration
	share  float64 // of the following time that is lost
}

func (p *Period) delays() map[id.ID]delay {
	delays := map[id.ID]delay{}
	for _, c := range p.Chats {
		for _, a := range c.assignments {
			delays[a.agent] = append(delays[a.agent], delayPoint{at: a.from, change: +1}, delayPoint{at: a.to, change: -1})
		}
	}
	for _, d := range delays {
		slices.SortFunc(d, func(a, b delayPoint) int { return cmp.Compare(a.at, b.at) })
		workload := 0
		for i := range d {
			workload += d[i].change
			d[i].lost, d[i].share = d[:i].until(d[i].at), 1-1/simulation.Stretch(p.Slowdown, float64(workload))
		}
	}
	return delays
}

// until returns the time that was lost up to a time in Unix milliseconds.
func (d delay) until(at int64) time.Duration {
	n := sort.Search(len(d), func(i int) bool { return d[i].at > at })
	if n == 0 {
		return 0
	}
	last := d[n-1]
	return last.lost + time.Duration(float64(at-last.at)*last.share*float64(time.Millisecond))
}
