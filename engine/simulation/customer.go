package simulation

import (
	"time"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/queue"
)

// customer is a simulated customer with one conversation. The contact has the id of the conversation.
type customer struct {
	*host
	Arrival
	waits     bool          // for the first agent
	owner     *member       // nil = none
	low, high time.Duration // the estimated wait; zero = the customer got none
	next      timer         // the customer's next step, or that of the owner
}

// arrive begins a conversation.
func (s *simulation) arrive(a Arrival) {
	c, self := &customer{Arrival: a, waits: true}, s.newID()
	c.host = s.newHost(&conversationType, self, conversation.New(), func(e event.Message) { s.react(c, e.(*conv.Event)) })
	s.stats.arrived(c)
	s.send(c.host, event.Entity(id.Ref{Kind: id.Contact, ID: self}), &conv.Command{Body: &conv.Command_Start{Start: &conv.Start{
		Contact: self.Bytes(), Inbox: s.Inbox.Bytes(), Queue: a.Queue.Bytes(), Kind: conv.Kind_KIND_LIVE, Message: &conv.Post{Text: "Hello"}}}})
	s.after(c, 0, func() { s.wait(c) }) // an assignment at once replaces this step
}

// after sets the next step in a conversation, in place of an earlier one.
func (s *simulation) after(c *customer, d time.Duration, step func()) {
	c.next.fire = step
	s.timers.set(&c.next, s.now+d.Milliseconds())
}

// wait gives an estimate to a customer for whom no agent is free, and starts the customer's patience.
func (s *simulation) wait(c *customer) {
	q := s.hosts[id.Ref{Kind: id.Queue, ID: c.Queue}].machine.(*queue.Machine)
	c.low, c.high = queue.WaitRange(q.Totals(c.Queue), q.Position(c.ref.ID))
	if c.Patience > 0 {
		s.after(c, c.Patience, func() {
			s.send(c.host, event.Customer(c.ref.ID), &conv.Command{Body: &conv.Command_End{End: &conv.End{}}})
		})
	}
}

// react does what the customer and the agent do after an event of the conversation.
func (s *simulation) react(c *customer, e *conv.Event) {
	switch b := e.Body.(type) {
	case *conv.Event_Queued:
		c.Queue = id.FromBytes(b.Queued.Queue)
	case *conv.Event_Offered:
		s.send(c.host, event.Agent(id.FromBytes(b.Offered.Agent)), &conv.Command{Body: &conv.Command_Accept{Accept: &conv.Accept{R: b.Offered.R}}})
	case *conv.Event_Assigned:
		s.serve(c, b.Assigned)
	case *conv.Event_Resolved:
		s.end(c)
	case *conv.Event_Closed:
		s.end(c)
		delete(s.hosts, c.ref)
	}
}

// serve lets the agent resolve the conversation after its handle time. If a reply is due, the agent sends it at once.
func (s *simulation) serve(c *customer, a *conv.Assigned) {
	m := s.agents[id.FromBytes(a.Agent)]
	s.stats.answered(s.now, c)
	c.waits, c.owner = false, m
	if s.updateMember(m, m.workload+1, m.accepting); m.workload > m.limit {
		s.stats.CapacityExceeded++
	}
	by := event.Agent(m.ref.ID)
	if a.ReplyUntil != 0 {
		s.send(c.host, by, &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: "Hello"}}})
	}
	s.after(c, c.Handle, func() { s.send(c.host, by, &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}}) })
}

// end records the end of a conversation. A second call has no effect.
func (s *simulation) end(c *customer) {
	if c.waits {
		s.stats.abandoned(c)
	}
	if m := c.owner; m != nil {
		s.updateMember(m, m.workload-1, m.accepting)
	}
	c.waits, c.owner = false, nil
	s.timers.stop(&c.next)
}
