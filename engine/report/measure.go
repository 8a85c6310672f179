package report

import (
	"bytes"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/engine/msg/conv"
	"parley/engine/rules"
)

// Apply measures the next event of a conversation. changed is false if the event matters to no figure. A measurement replaces an
// earlier one of the same kind, time and seq.
func (p *Progress) Apply(e *event.Event) (out []*Measurement, changed bool) {
	body, ok := e.Body.(*conv.Event)
	if !ok || e.Seq <= p.Seq {
		return nil, false // erased, or measured before
	}
	// The messages are the public events without the others, so that a message need not change the progress.
	other := e.Pub > 0 && body.GetPosted() == nil
	if other {
		p.Uncounted++
	}
	m := measuring{Progress: p, seq: e.Seq, pub: e.Pub, at: e.At.UnixMilli(), importedAt: e.Imported.GetWrittenAt()}
	if len(p.Arrivals) > 0 && p.Arrivals[0].At != m.at {
		p.Arrivals = nil
	}
	m.undo, m.restores = body.GetResolved().GetUndoMs(), p.TakesBackReopening(e)
	queue, ticket := p.Queue, p.Ticket
	if !m.apply(body, e.By) && !other {
		return nil, false
	}
	if len(queue) > 0 && !bytes.Equal(queue, p.Queue) {
		m.moved(queue)
	}
	m.followDemand(body, e.By, ticket)
	p.Seq = e.Seq
	return m.out, true
}

// CountsMessage reports whether a message of this author would matter to a figure now. Most do not, and need not be passed to Apply.
// A message of somebody who is not staff never matters.
func (p *Progress) CountsMessage(by event.Author) bool {
	return by.IsProgram() || by.IsAgent() && !(p.Responded && p.hasWritten(by.ID))
}

func (p *Progress) hasWritten(agent id.ID) bool {
	return slices.ContainsFunc(p.Wrote, func(a []byte) bool { return id.FromBytes(a) == agent })
}

// WithoutConversation measures an event of the knowledge base, by article or by rule. It needs no state, so the recount uses it too.
func WithoutConversation(e *event.Event) (out []Recounted) {
	body, _ := e.Body.(*art.Event)
	// One event has several counts, and measurements with the same time and seq would replace each other.
	seq := func(n int) uint64 { return e.Seq<<24 | uint64(n) }
	for n, c := range body.GetArticlesCounted().GetCounts() {
		if c.Solved > 0 {
			m := &Measurement{
				Kind: Kind_SOLVED, At: e.At.UnixMilli(), Seq: seq(n), Value: int64(c.Solved),
				Queue: c.Queue,
			}
			out = append(out, Recounted{Conversation: id.FromBytes(c.Id), Measured: []*Measurement{m}})
		}
	}
	for n, c := range body.GetImpressionsCounted().GetCounts() {
		m := &Measurement{
			Kind: Kind_PROACTIVE_SHOWN, At: e.At.UnixMilli(), Seq: seq(n), Value: int64(c.Count),
			Queue: c.Queue, Agent: c.Rule,
		}
		out = append(out, Recounted{Conversation: id.FromBytes(c.Rule), Measured: []*Measurement{m}})
	}
	return out
}

// measuring is the measurement of one event.
type measuring struct {
	*Progress
	seq        uint64
	pub        uint64
	at         int64
	importedAt int64
	undo       int64 // how long the resolution could be undone, if the event is one
	restores   bool  // whether the event restores an earlier resolution
	out        []*Measurement
}

func (m *measuring) add(k Kind, value int64) *Measurement {
	one := &Measurement{Kind: k, At: m.at, Seq: m.seq, Value: value, Queue: m.Queue, Agent: m.Agent, Topic: m.Topic, Style: m.Style, Ticket: m.Ticket,
		Inbox: m.Inbox, Channel: m.Channel, Priority: m.Priority, Policy: m.Policy}
	m.out = append(m.out, one)
	return one
}

// workedSince returns the time from a start until the event. Work ends when the agent resolves the conversation, and
// not when that takes effect.
func (m *measuring) workedSince(start int64) int64 {
	elapsed := m.at - start
	return elapsed - min(m.undo, max(elapsed, 0))
}

// moved measures that the conversation has left a queue for the present one, unless it has been there before.
func (m *measuring) moved(from []byte) {
	wasIn := func(queue []byte) bool {
		return slices.ContainsFunc(m.EarlierQueues, func(q []byte) bool { return bytes.Equal(q, queue) })
	}
	if !wasIn(from) {
		m.EarlierQueues = append(slices.Clip(m.EarlierQueues), from)
	}
	if !wasIn(m.Queue) {
		entered := m.add(Kind_ENTERED, 0)
		entered.Agent, entered.EarlierQueues = nil, m.EarlierQueues
		m.Arrivals = append(m.Arrivals, entered)
	}
}

// classify sets priority and policy. Rules choose them in events that follow the start or a move at the same time, so these are measured again.
func (m *measuring) classify(priority int32, policy []byte) (changed bool) {
	if priority == m.Priority && bytes.Equal(policy, m.Policy) {
		return false
	}
	m.Priority, m.Policy = priority, policy
	for _, arrival := range m.Arrivals {
		again := proto.CloneOf(arrival)
		again.Priority, again.Policy = priority, policy
		m.out = append(m.out, again)
	}
	return true
}

// apply reports whether the event matters.
func (m *measuring) apply(body *conv.Event, by event.Author) bool {
	switch b := body.Body.(type) {
	case *conv.Event_Started:
		m.started(b.Started)
		m.BeganInWidget = beginsInWidget(b.Started, by)
		m.BeganByAgent = by.IsAgent()
	case *conv.Event_PrioritySet:
		return m.classify(b.PrioritySet.Priority, m.Policy)
	case *conv.Event_KindSet:
		m.Ticket = b.KindSet.Kind == conv.Kind_KIND_TICKET
		if !m.Ticket { // the customer is at the end of the line and waits from here on
			m.Style, m.Queued, m.Asked = b.KindSet.Style, 0, 0
		}
	case *conv.Event_Labelled:
		m.Labels = id.ListBytes(b.Labelled.Apply(id.ListFromBytes(m.Labels)))
	case *conv.Event_AttributesSet:
		m.Attributes = b.AttributesSet.Apply(m.Attributes)
		return len(b.AttributesSet.Values) > 0
	case *conv.Event_Erased:
		m.Attributes = nil
	case *conv.Event_Queued:
		if b.Queued.Assigning {
			return false // the wait ends in the queue in which it was; Assigned follows and names the new one
		}
		m.queued(b.Queued)
	case *conv.Event_Assigned:
		if len(b.Assigned.R) == 0 {
			return false // nobody has a resolved conversation
		}
		m.assigned(b.Assigned)
	case *conv.Event_Posted:
		if b.Posted.Kind() == conv.ToolNote {
			return m.followToolCall(b.Posted.Tool, by)
		}
		if b.Posted.Note || !m.CountsMessage(by) {
			return false
		}
		m.replied(by)
	case *conv.Event_BotAssigned:
		m.botAssigned(b.BotAssigned)
	case *conv.Event_HandedOver:
		m.add(Kind_BOT_HANDED_OVER, int64(b.HandedOver.Why)).Agent = b.HandedOver.Bot
		m.Bot, m.Began, m.Uncounted, m.Responded, m.Asked = nil, m.at, m.pub, false, 0
	case *conv.Event_RuleActed:
		m.add(Kind_RULE_ACTED, 0).Agent = b.RuleActed.Rule
	case *conv.Event_ActionRefused:
		if b.ActionRefused.Code != rules.SkippedCode {
			return false
		}
		m.add(Kind_RULE_SKIPPED, 0).Agent = by.ID.Bytes()
	case *conv.Event_TargetsSet:
		if !m.IsMerged() {
			measureTargets(b.TargetsSet, m.add)
		}
		return m.classify(m.Priority, b.TargetsSet.Targets.GetPolicy()) || len(m.out) > 0
	case *conv.Event_Transferred:
		m.transferred()
	case *conv.Event_Unassigned, *conv.Event_StatusSet:
		m.release()
	case *conv.Event_Resolved, *conv.Event_Closed:
		return m.followEnd(body, by)
	case *conv.Event_Reopened:
		wasMerged := m.unmerge()
		if !m.Ended {
			return wasMerged // otherwise it was parked
		}
		m.reopened(b.Reopened)
	case *conv.Event_RatingRequest:
		return m.followRequest(b.RatingRequest)
	case *conv.Event_Rated:
		m.rated(b.Rated)
	default:
		return false
	}
	return true
}

func (m *measuring) started(b *conv.Started) {
	m.Queue, m.Inbox, m.Channel = b.Queue, b.Inbox, b.Channel
	m.Topic, m.Style, m.Priority = b.Topic, b.Style, b.Priority
	m.Ticket = b.Kind == conv.Kind_KIND_TICKET
	m.Began = m.at
	m.Arrivals = []*Measurement{m.add(Kind_STARTED, 0)}
}

func (m *measuring) queued(b *conv.Queued) {
	m.Queue = b.Queue
	if b.Overflow != nil {
		m.add(Kind_OVERFLOWED_OUT, 0).Queue = b.Overflow.From
		m.add(Kind_OVERFLOWED_IN, 0)
	}
	if m.Queued == 0 && !m.Answered {
		m.Queued = m.at
	}
	m.ask()
}

// replied measures a message of a program or an agent to the customer.
func (m *measuring) replied(by event.Author) {
	if by.IsProgram() {
		m.add(Kind_PROGRAM_REPLIED, 0).Agent = by.ID.Bytes()
		m.ProgramReplied = true
		return
	}
	// An import names the customer as the author of each start.
	beganByAgent := m.BeganByAgent || m.importedAt != 0 && m.at == m.Began
	if m.Ticket && len(m.Wrote) == 0 && !beganByAgent {
		m.add(Kind_TICKET_REPLIED, m.at-m.Began).Agent = by.ID.Bytes()
	}
	if !m.hasWritten(by.ID) { // a rating counts for all agents who have written to the customer
		m.Wrote = append(slices.Clip(m.Wrote), by.ID.Bytes())
	}
	m.respond(by.ID)
}

func (m *measuring) reopened(b *conv.Reopened) {
	if m.Bot == nil && !b.SideReply {
		m.add(Kind_REOPENED, 0)
	}
	m.Ended, m.Began, m.Bot = false, m.at, nil
	if b.ByCustomer {
		m.Responded, m.Asked = false, m.at
	}
}

// rated measures a rating. A later one has the time and the seq of the first, and so replaces it.
func (m *measuring) rated(b *conv.Rated) {
	m.settleRequest(answered)
	if m.RatedAt == 0 {
		m.RatedAt, m.RatedSeq = m.at, m.seq
		if len(m.Wrote) == 0 {
			m.RatedBot = m.Bot
		}
	}
	r := m.add(Kind_RATED, int64(b.Score))
	r.At, r.Seq, r.Wrote = m.RatedAt, m.RatedSeq, m.Wrote
	if m.RatedBot != nil {
		r.Kind, r.Agent, r.Wrote = Kind_BOT_RATED, m.RatedBot, nil
	}
}

var targetKinds = map[conv.Target]Kind{
	conv.Target_FIRST_REPLY: Kind_FIRST_REPLY_TARGET, conv.Target_NEXT_REPLY: Kind_NEXT_REPLY_TARGET, conv.Target_RESOLUTION: Kind_RESOLUTION_TARGET,
}

// measureTargets adds the targets that were met or missed. add gives them the policy before the event, which is that of a clock that has stopped.
// It needs no state, so the recount uses it too.
func measureTargets(b *conv.TargetsSet, add func(Kind, int64) *Measurement) {
	for _, clock := range b.Results {
		switch clock.Result {
		case conv.Result_MET:
			add(targetKinds[clock.Target], 1)
		case conv.Result_MISSED:
			missed := add(targetKinds[clock.Target], 0)
			if proto.Equal(clock, b.Targets.GetReply()) || proto.Equal(clock, b.Targets.GetResolution()) {
				missed.Policy = b.Targets.Policy
			}
		}
	}
}

// ask begins the wait for the first message of an agent, which is not counted while a bot answers.
func (m *measuring) ask() {
	if !m.Responded && m.Asked == 0 {
		m.Asked = m.at
	}
}

func (m *measuring) assigned(b *conv.Assigned) {
	if m.Held != 0 && !bytes.Equal(m.Agent, b.Agent) {
		m.transferred()
		m.release()
	}
	m.Agent = b.Agent
	if m.Queued != 0 && !m.Ticket {
		m.add(Kind_ANSWERED, m.at-m.Queued).ImportedAt = m.importedAt
	}
	if len(b.Queue) > 0 {
		m.Queue = b.Queue
	}
	if m.Held == 0 {
		m.Held = m.at
	}
	m.Queued, m.Answered = 0, true
	m.ask()
}

// botAssigned ends the part of the agents, if they return the conversation. Nothing counts for them until the handover.
func (m *measuring) botAssigned(b *conv.BotAssigned) {
	if b.Returned {
		m.release()
		m.measureEnd()
	}
	m.Bot, m.Queued, m.Asked = b.Bot, 0, 0
}

// transferred counts a transfer for the agent who had the conversation.
func (m *measuring) transferred() {
	if t := m.add(Kind_TRANSFERRED, 0); m.Held == 0 {
		t.Agent = nil
	}
}

// release ends the time in which an agent has the conversation.
func (m *measuring) release() {
	if m.Held != 0 {
		m.add(Kind_HELD, m.workedSince(m.Held))
	}
	m.Held = 0
}

// respond measures the first message of an agent. It counts for the agent who has the conversation, from the assignment on.
func (m *measuring) respond(agent id.ID) {
	if m.Responded {
		return
	}
	if m.Asked != 0 && !m.Ticket {
		r := m.add(Kind_RESPONDED, m.at-m.Asked)
		if m.Held != 0 && id.FromBytes(m.Agent) == agent {
			r.Own = m.at - max(m.Asked, m.Held)
		} else {
			r.Agent = nil
		}
	}
	m.Responded, m.Asked = true, 0
}

// followEnd measures that the conversation is resolved or closed, and reports whether that matters.
func (m *measuring) followEnd(body *conv.Event, by event.Author) bool {
	if closesAsMerged(body) && !m.IsMerged() {
		m.merge()
		return true
	}
	if body.GetResolved().GetUnmerged() && m.unmerge() { // the earlier resolution counts again
		return true
	}
	if m.Ended || m.IsMerged() {
		return false
	}
	if m.restores {
		m.restoreEnd()
		return true
	}
	why := body.GetResolved().GetBy()
	if m.Bot != nil && endsWithBot(why) {
		m.add(Kind_BOT_RESOLVED, int64(why)).Agent = m.Bot
	}
	m.end(by)
	if body.GetResolved().GetSurvey() && (m.BeganInWidget || !m.Ticket) {
		m.askForRating()
	}
	return true
}

// end measures the end of the conversation. A waiting chat that a program has answered and ended is not abandoned.
func (m *measuring) end(by event.Author) {
	m.release()
	if m.Queued != 0 && !m.Ticket && !(by.IsProgram() && m.ProgramReplied) {
		m.add(Kind_ABANDONED, m.at-m.Queued).ImportedAt = m.importedAt
	}
	m.measureEnd()
	m.Uncounted = m.pub
	m.Ended, m.Queued, m.Asked, m.Responded = true, 0, 0, true
}

// measureEnd measures the time and the messages of a conversation that an agent has had, unless a bot has it.
func (m *measuring) measureEnd() {
	if m.Answered && m.Bot == nil {
		m.add(Kind_ENDED, m.workedSince(m.Began)).Messages = max(0, int64(m.pub-m.Uncounted))
	}
}
