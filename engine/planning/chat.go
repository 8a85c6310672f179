// Package planning answers two questions with engine/simulation: what a change of the settings would have done in a past period, and how
// many agents a queue will need.
package planning

import (
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/simulation"
)

// The commands of steps. Of a message after the first one only the time is kept.
var (
	post    = &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "…"}}}
	park    = &conv.Command{Body: &conv.Command_SetStatus{SetStatus: &conv.SetStatus{Status: conv.Status_PENDING}}}
	resolve = &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}
)

// never is the time of the answer to an offer that lapsed. No offer lasts so long.
const never = time.Hour

// afterLog is how much later a replay does what had not happened yet when an offer was withdrawn, or the log was read.
const afterLog = time.Second

// afterRule is how much later the agent parks or resolves a chat than a rule did. The log only shows that the agent had not done it yet.
const afterRule = 5 * time.Minute

// Chat is what the customer and the agents did in a past conversation, apart from what the settings decided.
type Chat struct {
	at      time.Time
	contact id.ID
	queue   id.ID       // the first one in which it waited, or would have waited if a rule had not ended it
	start   *conv.Start // without what the inbox and the topic determine
	answers []simulation.Answer
	steps   []simulation.Step
	gaveUp  bool // the customer has ended the first wait
	byHand  bool // somebody has chosen its agent
	actual  outcome
	work    *Chat // whose steps are replayed: this chat, or another one if it was not served

	assignments []assignment

	hidden     bool // the viewer may not read it any more
	imported   bool
	importedAt int64           // unix ms
	rang       bool            // it is imported, and its wait counts as the time to accept an offer
	afterWork  int64           // of an imported chat: the estimated milliseconds for which it kept its slot after its end
	customer   []*centre.Value // the attributes of the customer
	labels     [][]byte        // of the customer
}

// Record reads a chat from its events, for a period that ends at until. It returns nil for a ticket, and for a conversation whose first
// queue the viewer does not see, that an agent began, that has ended with a bot, that was merged before it had an agent,
// or that was imported without a wait.
// The texts of a chat that the viewer may not read any more are left out.
func Record(events []event.Event, sees func(queue id.ID) bool, until, now time.Time) *Chat {
	r := recorder{Chat: &Chat{}, paused: true}
	readable := true
	for i := range events {
		e := &events[i]
		body, _ := e.Body.(*conv.Event)
		if body == nil { // a deleted message
			continue
		}
		if r.start == nil && (body.GetStarted() == nil || body.GetStarted().Kind == conv.Kind_KIND_TICKET) {
			return nil
		}
		if e.At.Before(until) {
			r.actual.observe(e)
		}
		if q := body.GetQueued(); q != nil {
			if r.queue.IsZero() {
				if r.queue = id.FromBytes(q.Queue); r.imported { // the other product may have queued it later than it began
					r.at = e.At
				}
			}
			readable = readable && sees(id.FromBytes(q.Queue))
		}
		readable = readable && body.GetDeleted() == nil
		r.record(e, body)
	}
	if r.queue.IsZero() && !r.assigned && !r.withBot && !r.imported && r.actual.end == automatic { // a rule has ended it at its start
		r.queue = r.startedIn
	}
	if r.queue.IsZero() || !sees(r.queue) || r.merged && !r.assigned {
		return nil
	}
	r.finish(now)
	if r.imported && r.assigned && !r.replied { // the log of a call has no messages, but no reply was overdue
		r.steps = slices.Insert(r.steps, 0, simulation.Step{Command: post})
	}
	if r.hidden = !readable; r.hidden {
		r.customer, r.labels = nil, nil
		r.start = &conv.Start{Inbox: r.start.Inbox, Topic: r.start.Topic, Language: r.start.Language, Message: post.GetPost()}
	}
	return r.Chat
}

// Contact returns the contact who began the chat.
func (c *Chat) Contact() id.ID { return c.contact }

// AddCustomer adds the present attributes and labels of the customer. Those that the chat had a copy of at its start keep the value of that time.
func (c *Chat) AddCustomer(present []*centre.Value, labels [][]byte) {
	if !c.hidden {
		c.customer = (&centre.ValueChange{Values: c.customer}).Apply(present)
		if c.labels == nil {
			c.labels = labels
		}
	}
}

// Size returns about how many bytes of memory the chat takes.
func (c *Chat) Size() int {
	return 1000 + c.start.SizeVT() + (&centre.ValueChange{Values: c.customer}).SizeVT() + 32*(len(c.steps)+len(c.answers)+3*len(c.actual.holds)+4*len(c.assignments))
}

// served reports whether the chat has shown how much work it is.
func (c *Chat) served() bool { return len(c.steps) > 0 }

// recorder makes a Chat of events.
type recorder struct {
	*Chat
	startedIn id.ID
	ended     bool // it is resolved or closed
	merged    bool // it is merged into another conversation
	assigned  bool // an agent has had it
	open      bool // an agent has had it since it began, or was last parked or ended
	replied   bool // an agent has written
	paused    bool // it waits for an agent
	withBot   bool // a bot has it, or had it when it ended
	last      time.Time
	elapsed   time.Duration // from the last step until last, without pauses
	offeredAt time.Time     // zero = no offer is open

	standIn *simulation.Step // what the agent does in place of a rule, unless the chat goes on before
}

func (r *recorder) record(e *event.Event, body *conv.Event) {
	if !r.paused {
		r.elapsed += max(0, e.At.Sub(r.last))
	}
	r.last = e.At
	r.recordAssignment(body)
	r.recordContent(e, body)
	r.recordRouting(e, body)
	r.recordStatus(e, body)
	r.paused = r.paused || simulation.Pauses(body)
}

// finish adds what is still to come in a chat whose log was read at now. An open offer is accepted and an open chat is
// resolved after that time, so a replay of a period that ends now has the same customers waiting at its end.
func (r *recorder) finish(now time.Time) {
	r.endAssignment(now)
	if !r.offeredAt.IsZero() && !r.ended {
		r.answers = append(r.answers, simulation.Answer{After: now.Sub(r.offeredAt) + afterLog})
	}
	if r.standIn != nil {
		r.steps = append(r.steps, *r.standIn)
	}
	if r.open {
		rest := r.elapsed + afterLog
		if !r.paused {
			rest += now.Sub(r.last)
		}
		r.steps = append(r.steps, simulation.Step{After: rest, Command: resolve})
	}
}

// recordContent records the start and the messages.
func (r *recorder) recordContent(e *event.Event, body *conv.Event) {
	switch b := body.Body.(type) {
	case *conv.Event_Started:
		s := b.Started
		r.imported, r.importedAt = e.Imported != nil, e.Imported.GetWrittenAt()
		r.contact, r.startedIn = id.FromBytes(s.Contact), id.FromBytes(s.Queue)
		r.at, r.start = e.At, &conv.Start{Inbox: s.Inbox, Topic: s.Topic, Name: s.Name, Email: s.Email, Page: s.Page, Language: s.Language, Verified: s.Verified, Message: post.GetPost()}
	case *conv.Event_AttributesSet:
		if r.queue.IsZero() && e.By.IsCustomer() { // the answers of the form
			r.start.Attributes = b.AttributesSet.Values
		}
	case *conv.Event_CustomerAttributesSet:
		if r.queue.IsZero() {
			r.customer, r.labels = b.CustomerAttributesSet.Values, b.CustomerAttributesSet.Labels
		}
	case *conv.Event_Posted:
		switch {
		case e.Seq == 2 && b.Posted.Text != "":
			r.start.Message = &conv.Post{Text: b.Posted.Text, Additions: b.Posted.Additions, Via: b.Posted.Via}
		case b.Posted.CopyOf != nil, b.Posted.WhileMerged: // the target of the merge has the work
		case !b.Posted.Note && !r.withBot && (e.By.IsCustomer() || e.By.IsAgent()):
			r.step(post, e.By.IsCustomer())
			r.replied = r.replied || e.By.IsAgent()
		}
	}
}

// recordRouting records who was asked to take the chat, and who has it.
func (r *recorder) recordRouting(e *event.Event, body *conv.Event) {
	switch b := body.Body.(type) {
	case *conv.Event_BotAssigned:
		if r.open {
			r.step(resolve, false)
		}
		r.open, r.withBot = false, true
	case *conv.Event_HandedOver:
		if r.withBot = false; r.queue.IsZero() {
			r.at = e.At
		}
		r.step(post, true)
	case *conv.Event_Offered:
		r.offeredAt = e.At
	case *conv.Event_Invited:
		if b.Invited.Unattended {
			r.offeredAt = e.At
		}
	case *conv.Event_InvitationEnded:
		r.offerEnded(b.InvitationEnded.Why, e.At)
	case *conv.Event_OfferEnded:
		r.offerEnded(b.OfferEnded.Why, e.At)
	case *conv.Event_Assigned:
		if len(b.Assigned.R) == 0 {
			break
		}
		passedOn := r.open && !r.paused && b.Assigned.How == conv.How_ACCEPTED
		r.byHand = r.byHand || passedOn || b.Assigned.How == conv.How_PICKED || b.Assigned.How == conv.How_BY_HAND
		if !r.offeredAt.IsZero() {
			r.answers = append(r.answers, simulation.Answer{After: e.At.Sub(r.offeredAt)})
		}
		r.assigned, r.open, r.paused, r.withBot, r.offeredAt = true, true, false, false, time.Time{}
	case *conv.Event_Transferred:
		if e.By.IsStaff() && !e.By.IsRule() && !r.paused {
			r.step(&conv.Command{Body: &conv.Command_Transfer{Transfer: &conv.Transfer{Queue: b.Transferred.Queue, Anyway: true}}}, false)
		}
	}
}

// recordStatus records that the chat is parked, reopened, turned into a ticket or ended.
func (r *recorder) recordStatus(e *event.Event, body *conv.Event) {
	switch b := body.Body.(type) {
	case *conv.Event_StatusSet:
		if e.By.IsRule() { // the same status changes nothing if the rule has acted in the replay
			r.releasedByRule(&conv.Command{Body: &conv.Command_SetStatus{SetStatus: &conv.SetStatus{Status: b.StatusSet.Status}}})
		} else if e.By.IsStaff() { // otherwise the settings have parked it
			r.step(park, false)
			r.open = false
		} else if e.Imported != nil { // no setting would park it in the replay, so the silence is left out
			r.paused = true
		}
	case *conv.Event_Reopened:
		r.ended, r.merged = false, false
		r.settleStandIn()
		if !b.Reopened.ByCustomer && !e.By.IsRule() { // a message reopens it too
			r.step(post, true)
		}
	case *conv.Event_KindSet:
		r.gaveUp = r.gaveUp || !r.assigned
	case *conv.Event_Resolved, *conv.Event_Closed:
		r.merged = body.GetClosed().GetReason() == conv.CloseReason_MERGED
		switch {
		case e.By.IsRule():
			r.releasedByRule(resolve)
		case r.open:
			r.step(resolve, false)
		case r.merged: // the customer has not given up
		case !r.assigned && !r.ended && !r.withBot && body.GetClosed().GetReason() != conv.CloseReason_MAX_WAIT:
			r.gaveUp = true
		}
		r.open, r.ended = false, true
	}
}

// step adds a step, unless the chat still waits for its first agent or has become a ticket before.
func (r *recorder) step(command *conv.Command, byCustomer bool) {
	if r.assigned && !r.gaveUp {
		r.settleStandIn()
		r.steps = append(r.steps, simulation.Step{After: r.elapsed, ByCustomer: byCustomer, Command: command})
		r.elapsed = 0
	}
}

// settleStandIn is called when the chat goes on. It adds the stand-in as a step if its time has come, and drops it otherwise.
func (r *recorder) settleStandIn() {
	if s := r.standIn; s != nil && s.After < r.elapsed {
		r.steps, r.elapsed = append(r.steps, *s), r.elapsed-s.After
	}
	r.standIn = nil
}

// releasedByRule notes that a rule has parked or ended the chat. That is no step, because the rules of a replay act by themselves. If none
// does, the agent sends the command later, and does not hold the chat for ever.
func (r *recorder) releasedByRule(command *conv.Command) {
	if r.open && !r.gaveUp {
		r.standIn = &simulation.Step{After: r.elapsed + afterRule, Command: command}
	}
	r.open = false
}

func (r *recorder) offerEnded(why conv.OfferEnd, at time.Time) {
	if r.offeredAt.IsZero() { // the invitation of a colleague
		return
	}
	switch after := at.Sub(r.offeredAt); why {
	case conv.OfferEnd_DECLINED:
		r.answers = append(r.answers, simulation.Answer{After: after, Decline: true})
	case conv.OfferEnd_LAPSED:
		r.answers = append(r.answers, simulation.Answer{After: never})
	default: // it was withdrawn before the agent answered
		r.answers = append(r.answers, simulation.Answer{After: after + afterLog})
	}
	r.offeredAt = time.Time{}
}
