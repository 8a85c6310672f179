package report

import (
	"bytes"
	"slices"

	"parley/engine/agent"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// Recount measures a conversation from all of its events, slowly and without a state: for each event it looks back at the events before
// it. It is written independently of Progress, whose results it checks.
func Recount(events []event.Event) (out []*Measurement, labels []id.ID) {
	h := history(events)
	rated := -1
	var queues []id.ID // in which it has been
	for i := range h {
		b := h.body(i)
		if l := b.GetLabelled(); l != nil {
			labels = l.Apply(labels)
		}
		add := func(k Kind, value int64) *Measurement {
			m := h.dimensions(i)
			m.Kind, m.Value = k, value
			out = append(out, m)
			return m
		}
		chat := !h.dimensions(i).Ticket
		switch {
		case b.GetStarted() != nil:
			h.classify(add(Kind_STARTED, 0), i)
		case h.assigns(i):
			if from := h.heldSince(i); from >= 0 && !bytes.Equal(h.body(from).GetAssigned().Agent, b.GetAssigned().Agent) {
				add(Kind_TRANSFERRED, 0)
				add(Kind_HELD, h.between(from, i))
			}
			if from := h.waitsSince(i); from >= 0 && chat {
				m := add(Kind_ANSWERED, h.between(from, i))
				m.Agent, m.ImportedAt = b.GetAssigned().Agent, h[i].Imported.GetWrittenAt()
			}
		case b.GetQueued().GetOverflow() != nil:
			add(Kind_OVERFLOWED_OUT, 0).Queue = b.GetQueued().Overflow.From
			add(Kind_OVERFLOWED_IN, 0)
		case b.GetTransferred() != nil:
			if m := add(Kind_TRANSFERRED, 0); h.heldSince(i) < 0 {
				m.Agent = nil
			}
		case b.GetHandedOver() != nil:
			add(Kind_BOT_HANDED_OVER, int64(b.GetHandedOver().Why)).Agent = b.GetHandedOver().Bot
		case b.GetRuleActed() != nil:
			add(Kind_RULE_ACTED, 0).Agent = b.GetRuleActed().Rule
		case b.GetTargetsSet() != nil:
			measureTargets(b.GetTargetsSet(), add)
		case h.programReplies(i):
			add(Kind_PROGRAM_REPLIED, 0).Agent = h[i].By.ID.Bytes()
		case h.replies(i):
			if from := h.asksSince(i); from >= 0 && chat {
				m, held := add(Kind_RESPONDED, h.between(from, i)), h.heldSince(i)
				if held >= 0 && id.FromBytes(m.Agent) == h[i].By.ID {
					m.Own = h.between(max(from, held), i)
				} else {
					m.Agent = nil
				}
			}
		case b.GetUnassigned() != nil, b.GetStatusSet() != nil, h.ends(i), h.returnsToBot(i):
			if from := h.heldSince(i); from >= 0 {
				add(Kind_HELD, h.between(from, i))
			}
			if !h.returnsToBot(i) && (!h.ends(i) || h.ended(i)) {
				continue
			}
			if why := b.GetResolved().GetBy(); h.bot(i) != nil && endsWithBot(why) {
				add(Kind_BOT_RESOLVED, int64(why)).Agent = h.bot(i)
			}
			if from := h.waitsSince(i); from >= 0 && chat && h.ends(i) && !(h[i].By.IsProgram() && h.last(i, h.programReplies) >= 0) {
				add(Kind_ABANDONED, h.between(from, i)).ImportedAt = h[i].Imported.GetWrittenAt()
			}
			if h.last(i, h.assigns) >= 0 && h.bot(i) == nil {
				began := h.last(i, func(n int) bool { return h.body(n).GetStarted() != nil || h.reopens(n) || h.handsOver(n) })
				add(Kind_ENDED, h.between(began, i)).Messages = h.messages(i)
			}
		case h.reopens(i) && h.bot(i) == nil:
			add(Kind_REOPENED, 0)
		case b.GetRated() != nil:
			if rated < 0 {
				rated = i
			} else {
				out = withoutRating(out)
			}
			m := add(Kind_RATED, int64(b.GetRated().Score))
			m.At, m.Seq = h[rated].At.UnixMilli(), h[rated].Seq
			if bot := h.bot(rated); bot != nil && h.last(rated, h.replies) < 0 {
				m.Kind, m.Agent = Kind_BOT_RATED, bot
				continue
			}
			for n := range h[:i] {
				if a := h[n].By.ID; h.replies(n) && !slices.Contains(id.ListFromBytes(m.Wrote), a) {
					m.Wrote = append(m.Wrote, a.Bytes())
				}
			}
		}
		if queue := h.queueAfter(i); !queue.IsZero() && !slices.Contains(queues, queue) {
			if len(queues) > 0 {
				m := add(Kind_ENTERED, 0)
				m.Queue, m.Agent, m.EarlierQueues = queue.Bytes(), nil, id.ListBytes(queues)
				h.classify(m, i)
			}
			queues = append(queues, queue)
		}
	}
	return append(out, h.demand()...), labels
}

// Recounted is what Recount has measured in one conversation, or Solved for one article.
type Recounted struct {
	Conversation id.ID
	Measured     []*Measurement
	Labels       []id.ID
	Attributes   []*centre.Value
}

// RecountConversation is Recount with the present attributes.
func RecountConversation(conversation id.ID, events []event.Event) Recounted {
	r := Recounted{Conversation: conversation}
	r.Measured, r.Labels = Recount(events)
	h := history(events)
	erased := h.last(len(h), func(n int) bool { return h.body(n).GetErased() != nil })
	for i := erased + 1; i < len(h); i++ {
		change := h.body(i).GetAttributesSet()
		if change != nil {
			r.Attributes = change.Apply(r.Attributes)
		}
	}
	return r
}

// CountRecounted answers a query with the recount of all conversations. Reports contain the same figures.
func CountRecounted(q *Query, s Scope, all []Recounted) *Answer {
	var present Recounted
	s.Tags = func(id.ID) Tags { return TagsOf(present.Labels, present.Attributes) }
	table := NewTable(q, s)
	for _, one := range all {
		present = one
		for _, m := range one.Measured {
			table.Add(one.Conversation, m)
		}
	}
	return table.Answer()
}

// RecountTimeline returns the timeline of an agent with these events. It asks the agent's own state machine after each of them, and so
// checks Workload.
func RecountTimeline(events []event.Event) (line *Timeline) {
	m, config, last := agent.New(), &centre.Config{}, Activity_AWAY
	isChat := func(r *agt.Reservation) bool { return r.Confirmed && !r.Ticket && r.Ask != agt.Ask_TAKE_PART }
	for i := range events {
		m.Evolve(&events[i])
		v, now := m.View(id.ID{}, config), Activity_AWAY
		if v.Presence == agt.Presence_ACCEPTING {
			now = Activity_IDLE
		}
		if v.Presence != agt.Presence_OFFLINE && (len(v.WrapUps) > 0 || slices.ContainsFunc(v.Reservations, isChat)) {
			now = Activity_BUSY
		}
		if now != last {
			line, last = line.with(events[i].At.UnixMilli(), now), now
		}
	}
	return line
}

// CountTimelines answers a query for Occupancy with the timelines of all agents.
func CountTimelines(q *Query, s Scope, all map[id.ID]*Timeline, now int64) *Answer {
	table := NewTable(q, s)
	for agent, line := range all {
		reader := line.Reader()
		workedUntil := func(at int64) (Worked, error) { return reader.WorkedUntil(at), nil }
		_ = table.AddAgent(agent, now, workedUntil) // it has no error
	}
	return table.Answer()
}

func withoutRating(all []*Measurement) (rest []*Measurement) {
	for _, m := range all {
		if m.Kind != Kind_RATED && m.Kind != Kind_BOT_RATED {
			rest = append(rest, m)
		}
	}
	return rest
}

// history is all events of a conversation.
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

func (h history) assigns(i int) bool { return len(h.body(i).GetAssigned().GetR()) > 0 }

// queues reports whether the conversation enters a queue to wait there.
func (h history) queues(i int) bool {
	q := h.body(i).GetQueued()
	return q != nil && !q.Assigning
}

func (h history) becomesLive(i int) bool {
	return h.body(i).GetKindSet() != nil && h.body(i).GetKindSet().Kind == conv.Kind_KIND_LIVE
}
func (h history) ends(i int) bool {
	return h.body(i).GetResolved() != nil || h.body(i).GetClosed() != nil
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
	}
	return count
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
		return h.assigns(n) || h.ends(n) || h.returnsToBot(n) || h.body(n).GetUnassigned() != nil || h.body(n).GetStatusSet() != nil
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
		to := h.first(from-1, len(h), func(n int) bool { return h.assigns(n) || h.ends(n) || h.givesToBot(n) || setsKind(n) })
		m := &Measurement{Kind: Kind_DEMANDED, At: h[from].At.UnixMilli(), Seq: h[from].Seq, Ticket: h.dimensions(from).Ticket}
		switch {
		case to < 0:
			to = len(h) - 1
		case h.assigns(to):
			m.Value = served
		case h.givesToBot(to), h.between(from, to) == 0, setsKind(to) && m.Ticket, h.ends(to) && h[to].By.IsProgram() && h.last(to, h.programReplies) >= 0:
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
			if m.Agent = b.GetAssigned().Agent; len(b.GetAssigned().Queue) > 0 {
				m.Queue = b.GetAssigned().Queue
			}
		}
	}
	return m
}
