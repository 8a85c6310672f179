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
	"parley/engine/rules"
)

// Recount measures a conversation from all of its events, slowly and without a state: for each event it looks back at the events before
// it. It is written independently of Progress, whose results it checks.
func Recount(events []event.Event) (out []*Measurement, labels []id.ID) {
	r := recount{history: events}
	for i := range events {
		change := r.body(i).GetLabelled()
		if change != nil {
			labels = change.Apply(labels)
		}
		r.measure(i)
		r.measureEntry(i)
	}
	r.measureRequest()
	r.measureMerge()
	return append(r.out, r.demand()...), labels
}

// recount collects the measurements of a conversation. Its methods take the index of an event.
type recount struct {
	history
	out     []*Measurement
	visited []id.ID // the queues in which the conversation has been
}

func (r *recount) add(i int, k Kind, value int64) *Measurement {
	m := r.dimensions(i)
	m.Kind, m.Value = k, value
	r.out = append(r.out, m)
	return m
}

func (r *recount) measure(i int) {
	b := r.body(i)
	switch {
	case b.GetStarted() != nil:
		r.classify(r.add(i, Kind_STARTED, 0), i)
	case r.assigns(i):
		r.measureAssignment(i)
	case b.GetQueued().GetOverflow() != nil:
		r.add(i, Kind_OVERFLOWED_OUT, 0).Queue = b.GetQueued().Overflow.From
		r.add(i, Kind_OVERFLOWED_IN, 0)
	case b.GetTransferred() != nil:
		m := r.add(i, Kind_TRANSFERRED, 0)
		if r.heldSince(i) < 0 {
			m.Agent = nil
		}
	case b.GetHandedOver() != nil:
		r.add(i, Kind_BOT_HANDED_OVER, int64(b.GetHandedOver().Why)).Agent = b.GetHandedOver().Bot
	case b.GetRuleActed() != nil:
		r.add(i, Kind_RULE_ACTED, 0).Agent = b.GetRuleActed().Rule
	case b.GetActionRefused().GetCode() == rules.SkippedCode:
		r.add(i, Kind_RULE_SKIPPED, 0).Agent = r.history[i].By.ID.Bytes()
	case b.GetTargetsSet() != nil && r.mergedSince(i) < 0:
		measureTargets(b.GetTargetsSet(), func(k Kind, value int64) *Measurement { return r.add(i, k, value) })
	case b.GetPosted().Kind() == conv.ToolNote:
		r.measureToolStep(i)
	case r.programReplies(i):
		r.add(i, Kind_PROGRAM_REPLIED, 0).Agent = r.history[i].By.ID.Bytes()
	case r.replies(i):
		r.measureReply(i)
	case r.restoresEnd(i):
		r.withdrawReopening(i)
	case b.GetUnassigned() != nil, b.GetStatusSet() != nil, r.ends(i), r.merges(i), r.returnsToBot(i):
		held := r.heldSince(i)
		if held >= 0 {
			r.add(i, Kind_HELD, r.withoutUndo(held, i))
		}
		if r.returnsToBot(i) || r.ends(i) && !r.ended(i) {
			r.measureEnd(i)
		}
	case r.reopens(i) && r.bot(i) == nil && !b.GetReopened().SideReply:
		r.add(i, Kind_REOPENED, 0)
	case b.GetRated() != nil:
		r.measureRating(i)
	}
}

func (r *recount) measureAssignment(i int) {
	agent, held := r.body(i).GetAssigned().Agent, r.heldSince(i)
	if held >= 0 && !bytes.Equal(r.body(held).GetAssigned().Agent, agent) {
		r.add(i, Kind_TRANSFERRED, 0)
		r.add(i, Kind_HELD, r.between(held, i))
	}
	queued := r.waitsSince(i)
	if queued >= 0 && r.isChat(i) {
		m := r.add(i, Kind_ANSWERED, r.between(queued, i))
		m.Agent, m.ImportedAt = agent, r.history[i].Imported.GetWrittenAt()
	}
}

func (r *recount) measureReply(i int) {
	importedStart := r.history[i].Imported.GetWrittenAt() != 0 && r.between(r.began(i), i) == 0
	if !r.isChat(i) && r.last(i, r.replies) < 0 && !r.history[0].By.IsAgent() && !importedStart {
		r.add(i, Kind_TICKET_REPLIED, r.between(r.began(i), i)).Agent = r.history[i].By.ID.Bytes()
	}
	asked, held := r.asksSince(i), r.heldSince(i)
	if asked < 0 || !r.isChat(i) {
		return
	}
	m := r.add(i, Kind_RESPONDED, r.between(asked, i))
	if held >= 0 && id.FromBytes(m.Agent) == r.history[i].By.ID {
		m.Own = r.between(max(asked, held), i)
	} else {
		m.Agent = nil
	}
}

// measureToolStep measures the end of a call, for the author of its first step.
func (r *recount) measureToolStep(i int) {
	step := r.body(i).GetPosted().Tool
	kind, value := toolOutcome(step)
	first := r.last(i+1, func(n int) bool { return r.history[n].Seq == step.Call })
	if kind != Kind_KIND_UNSET && first >= 0 {
		m := r.add(i, kind, value)
		m.Agent, m.Tool = r.history[first].By.ID.Bytes(), step.Name
	}
}

// measureEnd measures the end of the conversation, or its return to a bot.
func (r *recount) measureEnd(i int) {
	e, bot := &r.history[i], r.bot(i)
	why := r.body(i).GetResolved().GetBy()
	if bot != nil && endsWithBot(why) {
		r.add(i, Kind_BOT_RESOLVED, int64(why)).Agent = bot
	}
	queued := r.waitsSince(i)
	servedByProgram := e.By.IsProgram() && r.last(i, r.programReplies) >= 0
	if queued >= 0 && r.isChat(i) && r.ends(i) && !servedByProgram {
		r.add(i, Kind_ABANDONED, r.between(queued, i)).ImportedAt = e.Imported.GetWrittenAt()
	}
	if r.last(i, r.assigns) >= 0 && bot == nil {
		r.add(i, Kind_ENDED, r.withoutUndo(r.began(i), i)).Messages = r.messages(i)
	}
}

// withoutUndo returns the time between two events, without the time in which the second one could be undone.
func (r *recount) withoutUndo(from, to int) int64 {
	undo := r.body(to).GetResolved().GetUndoMs()
	if undo == 0 {
		return r.between(from, to)
	}
	return max(0, r.between(from, to)-undo)
}

// restoresEnd reports whether the event is a restored resolution, which takes the last reopening back.
func (r *recount) restoresEnd(i int) bool {
	return r.body(i).GetResolved().GetRestored() && r.ends(i) && !r.ended(i)
}

func (r *recount) withdrawReopening(i int) {
	seq := r.history[r.began(i)].Seq
	r.out = slices.DeleteFunc(r.out, func(m *Measurement) bool { return m.Kind == Kind_REOPENED && m.Seq == seq })
}

// began returns the start, or the last reopening or handover before an event.
func (r *recount) began(i int) int {
	return r.last(i, func(n int) bool {
		return r.body(n).GetStarted() != nil || r.reopens(n) || r.handsOver(n)
	})
}

// measureRating replaces an earlier rating, and keeps the time of the first.
func (r *recount) measureRating(i int) {
	r.out = slices.DeleteFunc(r.out, func(m *Measurement) bool {
		return m.Kind == Kind_RATED || m.Kind == Kind_BOT_RATED
	})
	first := r.first(-1, i+1, func(n int) bool { return r.body(n).GetRated() != nil })
	m := r.add(i, Kind_RATED, int64(r.body(i).GetRated().Score))
	m.At, m.Seq = r.history[first].At.UnixMilli(), r.history[first].Seq
	bot := r.bot(first)
	if bot != nil && r.last(first, r.replies) < 0 {
		m.Kind, m.Agent = Kind_BOT_RATED, bot
		return
	}
	m.Wrote = r.wrote(i)
}

// wrote returns the agents who have written to the customer before an event.
func (r *recount) wrote(i int) (agents [][]byte) {
	for n, e := range r.history[:i] {
		if r.replies(n) && !slices.Contains(id.ListFromBytes(agents), e.By.ID) {
			agents = append(agents, e.By.ID.Bytes())
		}
	}
	return agents
}

// measureRequest measures the first request for a rating. One that failed before the customer
// was asked again does not count.
func (r *recount) measureRequest() {
	end, value := len(r.history), int64(unanswered)
	rated := r.first(-1, end, func(n int) bool { return r.body(n).GetRated() != nil })
	if rated >= 0 {
		end, value = rated, answered
	}
	is := func(n int, s conv.RatingRequest_State) bool { return r.body(n).GetRatingRequest().GetState() == s }
	sends := func(n int) bool { return is(n, conv.RatingRequest_ASKED) }
	fails := func(n int) bool { return is(n, conv.RatingRequest_FAILED) }
	asks := func(n int) bool { return (sends(n) || r.showsForm(n)) && (r.bot(n) == nil || r.wrote(n) != nil) }
	first := r.first(-1, end, func(i int) bool {
		if !asks(i) {
			return false
		}
		next := r.first(i, end, func(n int) bool { return asks(n) || sends(n) || fails(n) })
		return !sends(i) || next < 0 || !fails(next)
	})
	if first >= 0 {
		r.add(first, Kind_RATING_ASKED, value).Wrote = r.wrote(first)
	}
}

// showsForm reports whether the event makes the widget ask for a rating.
func (r *recount) showsForm(i int) bool {
	if !r.body(i).GetResolved().GetSurvey() || !r.ends(i) || r.ended(i) || r.restoresEnd(i) {
		return false
	}
	return r.isChat(i) || beginsInWidget(r.body(0).GetStarted(), r.history[0].By)
}

// measureMerge replaces the outcomes by the merge, if one is in effect after the last event.
func (r *recount) measureMerge() {
	merge := r.mergedSince(len(r.history))
	if merge >= 0 {
		r.out = slices.DeleteFunc(r.out, func(m *Measurement) bool { return m.Kind.isOutcome() })
		r.add(merge, Kind_MERGED, 0)
	}
}

// measureEntry measures that the conversation has come to a queue in which it has not been.
func (r *recount) measureEntry(i int) {
	queue := r.queueAfter(i)
	if queue.IsZero() || slices.Contains(r.visited, queue) {
		return
	}
	if len(r.visited) > 0 {
		m := r.add(i, Kind_ENTERED, 0)
		m.Queue, m.Agent, m.EarlierQueues = queue.Bytes(), nil, id.ListBytes(r.visited)
		r.classify(m, i)
	}
	r.visited = append(r.visited, queue)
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
