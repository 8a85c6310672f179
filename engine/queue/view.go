package queue

import (
	"iter"
	"slices"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/order"
	"parley/engine/routing"
)

const (
	digestEntries = 20  // number of entries that a digest contains completely
	digestMarks   = 200 // maximum number of ranks that it contains for the entries after them
)

// Position returns the conversation's position in the queue: 1 = next, 0 = it does not wait, or an agent has it (T20).
func (m *Machine) Position(conversation id.ID) int {
	w := m.waiting[conversation]
	if w == nil || w.Unattended() {
		return 0
	}
	return m.waitingInOrder.Index(w) + 1
}

// Len returns the number of conversations to offer, including those with an open offer.
func (m *Machine) Len() int { return len(m.waiting) }

// firstTicket comes behind all live conversations and before all tickets.
var firstTicket = routing.NewWaiting(id.ID{}, &que.Entry{Rank: &conv.Rank{Ticket: true, Head: true}})

// live returns the number of live conversations that wait for an agent.
func (m *Machine) live() int { return m.waitingInOrder.Index(&firstTicket) }

// All iterates over the conversations to offer: those that wait in order, then those that an agent has. The queue must not change during
// the iteration.
func (m *Machine) All(self id.ID) iter.Seq[routing.Waiting] {
	return func(yield func(routing.Waiting) bool) {
		for _, list := range [...]*order.List[*routing.Waiting]{m.waitingInOrder, m.unattended} {
			for w := range list.All() {
				if !yield(routing.NewWaiting(self, w.Entry)) {
					return
				}
			}
		}
	}
}

// Totals returns the part of the digest that is known without reading the waiting conversations.
func (m *Machine) Totals(self id.ID) *que.Digest {
	live := m.live()
	d := &que.Digest{
		Queue: self.Bytes(), Waiting: int32(live), Tickets: int32(m.waitingInOrder.Len() - live), PerAssignmentMs: m.perAssignment(),
		Assigned: m.head.Assigned, Ended: m.head.Ended, UnservedSince: m.unservedSince(),
		Unstaffed: m.head.UnstaffedSince > 0, Late: m.head.Late,
	}
	m.fillEstimate(d)
	return d
}

// Digest returns a summary for subscribers. Tickets are only counted, and conversations that
// another agent has are left out, so that they change no figure of those that wait. It shares rank messages with the state, which are never changed.
func (m *Machine) Digest(self id.ID) *que.Digest {
	d := m.Totals(self)
	live := int(d.Waiting)
	step, i := max(1, live/digestMarks), 0
	for w := range m.waitingInOrder.All() {
		i++
		if since := w.Rank.GetSinceMs(); i > live {
			if d.OldestTicket == 0 || since < d.OldestTicket {
				d.OldestTicket = since
			}
			continue
		}
		if since := w.Rank.GetSinceMs(); d.OldestSince == 0 || since < d.OldestSince {
			d.OldestSince = since
		}
		switch {
		case i <= digestEntries:
			d.First = append(d.First, &que.Entry{Conversation: w.Entry.Conversation, N: w.N, Rank: w.Rank, R: w.R, Agent: w.Agent})
		case i%step == 0:
			d.Marks = append(d.Marks, &que.Mark{Position: int32(i), Rank: w.Rank, Conversation: w.Entry.Conversation})
		}
	}
	return d
}

// perAssignment returns the time per assignment in milliseconds while conversations wait; 0 = unknown. It is the median, because
// a single night without agents would distort the mean for the following morning.
func (m *Machine) perAssignment() int64 {
	if len(m.head.Took) == 0 {
		return 0
	}
	took := slices.Sorted(slices.Values(m.head.Took))
	return took[len(took)/2]
}

// unservedSince returns the time since which conversations have been waiting without any assignment, while agents serve the queue: a night
// without them says nothing about the morning. It returns 0 if none waits, or if the wait began under an earlier release that did not record
// this.
func (m *Machine) unservedSince() int64 {
	if m.live() == 0 || m.head.BusySince == 0 {
		return 0
	}
	since := max(m.head.BusySince, m.head.StaffedAt)
	if at := m.head.AssignedAt; len(at) > 0 {
		since = max(since, at[len(at)-1])
	}
	return since
}
