package simulation

import (
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/queue"
)

// The commands that are the same in all conversations.
var (
	post    = &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Hello"}}}
	leave   = &conv.Command{Body: &conv.Command_End{End: &conv.End{}}}
	resolve = &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}
)

// customer is a simulated customer with one conversation. The contact has the id of the conversation. The answers and steps of the
// arrival are those that are still to come.
type customer struct {
	*host
	Arrival
	waits     bool          // for the first agent
	owner     *member       // nil = none
	agent     id.ID         // who has the conversation, or had it last
	low, high time.Duration // the estimated wait; zero = the customer got none
	next      countdown     // the customer's next step, or that of the owner
	answer    timer         // to the open offer
	paused    bool          // next is stopped until an agent has the conversation again
}

// arrive begins a conversation, unless the chat would only offer the form for a ticket.
func (s *simulation) arrive(a Arrival) {
	start := a.Start
	if start == nil {
		start = &conv.Start{Inbox: s.Inbox.Bytes(), Queue: a.Queue.Bytes(), Message: post.GetPost()}
	}
	if s.takesOnlyTickets(id.FromBytes(start.Queue)) {
		return
	}
	c, self := &customer{Arrival: a, waits: true}, s.newID()
	c.host = s.newHost(&conversationType, self, conversation.New(), func(e event.Message) { s.react(c, e.(*conv.Event)) })
	c.Queue, start.Contact = id.FromBytes(start.Queue), self.Bytes()
	s.stats.arrived(c)
	s.send(c.host, event.Entity(id.Ref{Kind: id.Contact, ID: self}), &conv.Command{Body: &conv.Command_Start{Start: start}})
	s.after(c, 0, func() { s.wait(c) }) // an assignment at once replaces this step
}

func (s *simulation) takesOnlyTickets(q id.ID) bool {
	q, _ = queue.Destination(s.Config, q, func(q id.ID) centre.Condition {
		return queue.Condition(s.Config.Queue(q), s.env.Hours(q), s.queue(q).Totals(q), s.env.Now)
	})
	settings := s.Config.Queue(q)
	return settings.GetNobody() == centre.Ticket && queue.Available(settings, s.env.Hours(q), s.queue(q).Totals(q), s.env.Now) == queue.Message
}

func (s *simulation) queue(q id.ID) *queue.Machine {
	return s.hosts[id.Ref{Kind: id.Queue, ID: q}].machine.(*queue.Machine)
}

// wait gives an estimate to a customer for whom no agent is free, and starts the customer's patience.
func (s *simulation) wait(c *customer) {
	q := s.queue(c.Queue)
	if c.answer.seq == 0 { // no offer is open
		c.low, c.high = queue.WaitRange(q.Totals(c.Queue), q.Position(c.ref.ID), s.env.Now)
	}
	if c.Patience > 0 {
		s.after(c, c.Patience, func() { s.send(c.host, event.Customer(c.ref.ID), leave) })
	}
}

// react does what the customer and the agent do after an event of the conversation.
func (s *simulation) react(c *customer, e *conv.Event) {
	if c.Observe != nil {
		c.Observe(&s.event)
	}
	if Pauses(e) && !c.waits && c.next.seq != 0 {
		c.paused = true
		s.pause(c)
	}
	switch b := e.Body.(type) {
	case *conv.Event_Queued:
		c.Queue = id.FromBytes(b.Queued.Queue)
	case *conv.Event_Offered:
		s.answerOffer(c, b.Offered.Agent, b.Offered.R, b.Offered.Until)
	case *conv.Event_Invited:
		s.answerOffer(c, b.Invited.Agent, b.Invited.R, b.Invited.Until)
	case *conv.Event_OfferEnded, *conv.Event_InvitationEnded:
		s.timers.stop(&c.answer)
	case *conv.Event_Assigned:
		if len(b.Assigned.R) > 0 {
			s.serve(c, b.Assigned)
		}
	case *conv.Event_Unassigned, *conv.Event_StatusSet:
		s.release(c)
	case *conv.Event_KindSet: // tickets are not simulated: the first agent resolves it at once
		c.Answers, c.Steps, c.Handle = nil, nil, 0
		s.timers.stop(&c.next.timer)
	case *conv.Event_Resolved:
		if c.owner != nil && len(c.Steps) == 0 {
			c.agentDelay = c.AfterWork - s.Config.Queue(c.Queue).WrapUp()
		}
		s.end(c)
	case *conv.Event_Closed:
		s.end(c)
		s.timers.stop(&c.next.timer)
		delete(s.hosts, c.ref)
	}
}

// Pauses reports whether a conversation waits for an agent after this event. Its steps go on with the next assignment.
func Pauses(e *conv.Event) bool { return e.GetQueued() != nil || e.GetReopened() != nil }

// answerOffer lets an agent answer an offer that lapses at until, in Unix milliseconds.
func (s *simulation) answerOffer(c *customer, agent, r []byte, until int64) {
	a := Answer{After: min(c.AcceptAfter, time.UnixMilli(until-1).Sub(s.env.Now))}
	if len(c.Answers) > 0 {
		a, c.Answers = c.Answers[0], c.Answers[1:]
	}
	by, command := event.Agent(id.FromBytes(agent)), &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: r}}}
	if a.Decline {
		command.Body = &conv.Command_Decline{Decline: &conv.Decline{R: r}}
	}
	if a.After <= 0 {
		s.try(c.host, by, command)
		return
	}
	c.answer.fire = func() { s.try(c.host, by, command) }
	s.timers.set(&c.answer, s.now+a.After.Milliseconds())
}

// serve begins or continues the steps of a conversation. If it has none and a reply is due, the agent sends it at once.
func (s *simulation) serve(c *customer, a *conv.Assigned) {
	s.timers.stop(&c.answer)
	s.release(c)
	m := s.agents[id.FromBytes(a.Agent)]
	c.owner, c.agent = m, m.ref.ID
	if s.updateMember(m, m.workload+1, m.accepting); m.workload > m.limit && a.How != conv.How_RETURNED {
		s.stats.CapacityExceeded++
	}
	s.restretch(m, c)
	if a.ReplyUntil != 0 && len(c.Steps) == 0 {
		s.try(c.host, event.Agent(c.agent), post)
	}
	switch {
	case c.waits:
		s.stats.answered(s.now, c)
		s.play(c)
	case c.paused:
		s.resume(c)
	}
	c.waits, c.paused = false, false
	if m.quota--; m.quota == 0 {
		s.setPresence(m, agt.Presence_NOT_ACCEPTING)
	}
}

// play schedules the next step. After the last one the agent resolves the conversation.
func (s *simulation) play(c *customer) {
	if len(c.Steps) == 0 {
		s.after(c, c.Handle, func() { s.try(c.host, event.Agent(c.agent), resolve) })
		return
	}
	step := c.Steps[0]
	s.after(c, step.After, func() {
		by := event.Agent(c.agent)
		if step.ByCustomer {
			by = event.Customer(c.ref.ID)
		}
		s.try(c.host, by, step.Command)
		c.Steps = c.Steps[1:]
		s.play(c)
	})
}

// release takes the conversation out of its owner's workload.
func (s *simulation) release(c *customer) {
	if m := c.owner; m != nil {
		c.owner = nil
		s.updateMember(m, m.workload-1, m.accepting)
		s.restretch(m, c)
		s.disconnectIfDone(m)
	}
}

// end records the end of a conversation. A second call has no effect.
func (s *simulation) end(c *customer) {
	if c.waits {
		c.waits = false
		s.stats.abandoned(c)
		s.timers.stop(&c.next.timer)
	}
	s.release(c)
}
