package report

import (
	"bytes"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// history is all events of a conversation. The recount asks it what had happened before an event.
type history []event.Event

func (h history) body(i int) *conv.Event {
	b, _ := h[i].Body.(*conv.Event)
	return b
}

func (h history) between(from, to int) int64 {
	return h[to].At.UnixMilli() - h[from].At.UnixMilli()
}

// last returns the last event before i that matches, or -1.
func (h history) last(i int, match func(int) bool) int {
	for i--; i >= 0 && !match(i); i-- {
	}
	return i
}

// first returns the first event after from and before i that matches, or -1.
func (h history) first(from, i int, match func(int) bool) int {
	for n := from + 1; n < i; n++ {
		if match(n) {
			return n
		}
	}
	return -1
}

func (h history) isChat(i int) bool { return !h.dimensions(i).Ticket }

func (h history) assigns(i int) bool { return len(h.body(i).GetAssigned().GetR()) > 0 }

// queues reports whether the conversation enters a queue to wait there.
func (h history) queues(i int) bool {
	q := h.body(i).GetQueued()
	return q != nil && !q.Assigning
}

func (h history) becomesLive(i int) bool {
	return h.body(i).GetKindSet() != nil && h.body(i).GetKindSet().Kind == conv.Kind_KIND_LIVE
}

// ends reports whether the event resolves or closes the conversation. A merge only interrupts it.
func (h history) ends(i int) bool {
	isEnd := h.body(i).GetResolved() != nil || h.body(i).GetClosed() != nil
	return isEnd && !h.merges(i) && h.mergedSince(i) < 0
}

func (h history) merges(i int) bool { return closesAsMerged(h.body(i)) }

// mergedSince returns the merge that is in effect before the event, or -1.
func (h history) mergedSince(i int) int {
	undone := h.last(i, func(n int) bool {
		return h.body(n).GetReopened() != nil || h.body(n).GetResolved().GetUnmerged()
	})
	return h.first(undone, i, h.merges)
}

func (h history) givesToBot(i int) bool   { return h.body(i).GetBotAssigned() != nil }
func (h history) returnsToBot(i int) bool { return h.body(i).GetBotAssigned().GetReturned() }
func (h history) handsOver(i int) bool    { return h.body(i).GetHandedOver() != nil }

// bot returns the bot that had the conversation before the event, or when it ended; nil = none.
func (h history) bot(i int) []byte {
	n := h.last(i, func(n int) bool { return h.givesToBot(n) || h.handsOver(n) || h.reopens(n) })
	if n < 0 {
		return nil
	}
	return h.body(n).GetBotAssigned().GetBot()
}

// replies reports whether an agent writes to the customer. Bots and notes do not count.
func (h history) replies(i int) bool {
	p := h.body(i).GetPosted()
	return p != nil && !p.Note && h[i].By.IsAgent()
}

// programReplies reports whether a program writes to the customer.
func (h history) programReplies(i int) bool {
	p := h.body(i).GetPosted()
	return p != nil && !p.Note && h[i].By.IsProgram()
}

// messages counts the messages before an event, since the conversation began, last ended or was handed over. A deleted message has lost its body.
func (h history) messages(i int) (count int64) {
	for n := h.last(i, func(n int) bool { return h.ends(n) && !h.ended(n) || h.handsOver(n) }) + 1; n < i; n++ {
		if h[n].Pub > 0 && (h.body(n) == nil || h.body(n).GetPosted() != nil) {
			count++
		}
		if postsQuestion(h.body(n).GetRatingRequest()) {
			count--
		}
	}
	return max(0, count)
}

// ended reports whether the conversation had ended before the event.
func (h history) ended(i int) bool {
	n := h.last(i, func(n int) bool { return h.ends(n) || h.body(n).GetReopened() != nil })
	return n >= 0 && h.ends(n)
}

// reopens reports whether the event reopens a conversation that had ended, and not one that was parked.
func (h history) reopens(i int) bool { return h.body(i).GetReopened() != nil && h.ended(i) }

// heldSince returns the assignment from which on an agent has had the conversation until the event, or -1.
func (h history) heldSince(i int) int {
	at := h.last(i, func(n int) bool {
		return h.assigns(n) || h.ends(n) || h.merges(n) || h.returnsToBot(n) ||
			h.body(n).GetUnassigned() != nil || h.body(n).GetStatusSet() != nil
	})
	if at < 0 || !h.assigns(at) {
		return -1
	}
	if before := h.heldSince(at); before >= 0 && bytes.Equal(h.body(before).GetAssigned().Agent, h.body(at).GetAssigned().Agent) {
		return before
	}
	return at
}

// waitsSince returns the event from which on the conversation has waited for its first agent, or -1.
func (h history) waitsSince(i int) int {
	if h.last(i, h.assigns) >= 0 {
		return -1
	}
	return h.first(max(h.last(i, h.ends), h.last(i, h.becomesLive), h.last(i, h.givesToBot)), i, h.queues)
}

// asksSince returns the event from which on the customer has waited for the first message of an agent, or -1.
func (h history) asksSince(i int) int {
	byCustomer := func(n int) bool { return h.reopens(n) && h.body(n).GetReopened().ByCustomer }
	from := h.last(i, func(n int) bool { return h.body(n).GetStarted() != nil || h.ends(n) || byCustomer(n) || h.handsOver(n) })
	if from < 0 || h.ends(from) || h.first(from, i, h.replies) >= 0 {
		return -1
	}
	anew := max(h.last(i, h.becomesLive), h.last(i, h.givesToBot))
	if byCustomer(from) && anew < from {
		return from
	}
	return h.first(max(from, anew), i, func(n int) bool { return h.queues(n) || h.assigns(n) })
}

// queueAfter returns the queue to which the conversation belongs after the event.
func (h history) queueAfter(i int) id.ID {
	if queue := h.body(i).GetAssigned().GetQueue(); h.assigns(i) && len(queue) > 0 {
		return id.FromBytes(queue)
	}
	return id.FromBytes(h.dimensions(i).Queue)
}

// demand returns a measurement for each time in which the conversation needed an agent.
func (h history) demand() (out []*Measurement) {
	setsKind := func(n int) bool { return h.body(n).GetKindSet() != nil }
	for from := 0; from < len(h); from++ {
		if !h.queues(from) && !h.assigns(from) && h.body(from).GetStarted().GetKind() != conv.Kind_KIND_TICKET {
			continue
		}
		to := h.first(from-1, len(h), func(n int) bool {
			return h.assigns(n) || h.ends(n) || h.merges(n) || h.givesToBot(n) || setsKind(n)
		})
		m := &Measurement{Kind: Kind_DEMANDED, At: h[from].At.UnixMilli(), Seq: h[from].Seq, Ticket: h.dimensions(from).Ticket}
		switch {
		case to < 0:
			to = len(h) - 1
		case h.assigns(to):
			m.Value = served
		case h.givesToBot(to), h.merges(to), h.between(from, to) == 0, setsKind(to) && m.Ticket,
			h.ends(to) && h[to].By.IsProgram() && h.last(to, h.programReplies) >= 0:
			m.Value = noDemand
		}
		queue := h.queueAfter(to)
		if h.first(h.last(from, setsKind), from, func(n int) bool { return h.assigns(n) && h.queueAfter(n) == queue }) >= 0 {
			m.Value = noDemand
		}
		m.Queue, out, from = queue.Bytes(), append(out, m), to
	}
	return out
}

// classify gives a measurement the priority and the policy that the events at its time have set after it.
func (h history) classify(m *Measurement, i int) {
	for n := i + 1; n < len(h) && h.between(i, n) == 0; n++ {
		if p := h.body(n).GetPrioritySet(); p != nil {
			m.Priority = p.Priority
		}
		if t := h.body(n).GetTargetsSet(); t != nil {
			m.Policy = t.Targets.GetPolicy()
		}
	}
}

// dimensions returns a measurement with what the conversation was grouped by at the event.
func (h history) dimensions(i int) *Measurement {
	m := &Measurement{At: h[i].At.UnixMilli(), Seq: h[i].Seq}
	for n := range h[:i+1] {
		b := h.body(n)
		if s := b.GetStarted(); s != nil {
			m.Queue, m.Topic, m.Style, m.Ticket = s.Queue, s.Topic, s.Style, s.Kind == conv.Kind_KIND_TICKET
			m.Inbox, m.Channel, m.Priority = s.Inbox, s.Channel, s.Priority
		}
		if p := b.GetPrioritySet(); p != nil {
			m.Priority = p.Priority
		}
		if t := b.GetTargetsSet(); t != nil && n < i {
			m.Policy = t.Targets.GetPolicy()
		}
		if k := b.GetKindSet(); k != nil {
			m.Ticket = k.Kind == conv.Kind_KIND_TICKET
		}
		if h.becomesLive(n) {
			m.Style = b.GetKindSet().Style
		}
		if h.queues(n) {
			m.Queue = b.GetQueued().Queue
		}
		if h.assigns(n) && n < i {
			m.Agent = b.GetAssigned().Agent
			if len(b.GetAssigned().Queue) > 0 {
				m.Queue = b.GetAssigned().Queue
			}
		}
	}
	return m
}
