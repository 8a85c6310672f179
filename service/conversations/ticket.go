package conversations

import (
	"cmp"
	"context"
	"strings"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
)

// ticket sends the form to the customer's contact. If the conversation that was to become the ticket has ended meanwhile, a new
// one begins that follows it, so that nothing is lost.
func (svc *Service) ticket(ctx context.Context, x *service.Exec, b *protocol.Ticket) (service.Plan, *protocol.Error) {
	var r service.Reader
	if x.Caller.Role != service.Customer {
		return createTicket(ctx, x, b)
	}
	if b.Queue != "" || b.Agent != "" || b.Contact != "" || b.Inbox != "" {
		r.Fail("queue")
	}
	s := &ctc.Start{
		Inbox: x.Caller.Inbox.Bytes(), Kind: conv.Kind_KIND_TICKET, Name: r.LimitText("name", b.Name, 200), Email: r.LimitText("email", b.Email, 254),
		Subject: r.LimitText("subject", b.Subject, 200), Page: r.Page(b.Page), Language: r.Language("language", b.Language),
		Key: x.Key.Bytes(), Message: newPost(x, b.Text), Topic: b.Topic, Consent: b.Consent, Answers: readValues(&r, b.Fields),
		Device: x.Caller.Device.Bytes(), Network: x.Caller.Network.Bytes(), Proactive: r.LimitText("proactive", b.Proactive, centre.MaxProactive),
	}
	s.Entered = x.Entered
	r.Text(b.Text, 1, x.TextLimit) // the contact names it among the missing fields
	s.Conversation = r.OptionalID(id.Conversation, "conv", b.Conv)
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	if err := svc.mayStart(x); err != nil {
		return service.Plan{}, err
	}
	begin := func(passed [][]byte) event.Message {
		start := proto.CloneOf(s) // a message that was sent must not be changed
		start.Beside = passed
		return &ctc.Command{Body: &ctc.Command_Start{Start: start}}
	}
	beside := svc.uncounted(x, beside(x, conv.Kind_KIND_TICKET, begin))
	instead := func(refused *actors.Answer) event.Message {
		if refused.Refusal.Code == "conversation_ended" && len(s.Conversation) > 0 && b.Text != "" {
			s.Conversation, s.Previous = nil, s.Conversation
			return begin(nil)
		}
		return beside(refused)
	}
	return service.Plan{Target: x.Caller.Own(), Body: begin(nil), OK: startOK, Instead: instead}, nil
}

// byStaff reports whether an agent or a program creates the ticket, for which the customer is read.
func byStaff(x *service.Exec, _ any) bool { return x.Caller.Role != service.Customer }

// createTicket is the command ticket of an agent. The conversation from which the ticket is created decides, or the customer's contact.
func createTicket(ctx context.Context, x *service.Exec, b *protocol.Ticket) (service.Plan, *protocol.Error) {
	var r service.Reader
	_, email, err := contact.Clean("", b.Email)
	subject := strings.TrimSpace(r.LimitText("subject", b.Subject, 200))
	c := &conv.CreateTicket{Subject: subject, Email: email, Text: r.Text(b.Text, 0, x.TextLimit)}
	c.Queue = r.OptionalID(id.Queue, "queue", b.Queue)
	c.Assignee = r.OptionalID(id.Agent, "agent", b.Agent)
	if subject == "" {
		r.Fail("subject")
	}
	if err != nil {
		r.Fail("email")
	}
	if b.Conv == "" {
		return ticketFor(ctx, x, b, c, &r)
	}
	target := r.Conv(b.Conv)
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	from, bad := x.LoadConversation(ctx, target.ID)
	if bad == nil {
		c.CardAccess, bad = x.CardAccess(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(from.Contact)})
	}
	return service.Plan{Target: target, Body: &conv.Command{Body: &conv.Command_CreateTicket{CreateTicket: c}}, OK: func(reply event.Message) any {
		a, _ := reply.(*conv.Reply)
		return &protocol.StartOK{Conv: id.Format(id.Conversation, id.FromBytes(a.GetConversation())), Number: a.GetNumber(), Seq: a.GetSeq(), At: a.GetAt()}
	}}, bad
}

// ticketFor creates a ticket for a customer without a conversation.
func ticketFor(ctx context.Context, x *service.Exec, b *protocol.Ticket, c *conv.CreateTicket, r *service.Reader) (service.Plan, *protocol.Error) {
	create := &ctc.CreateTicket{Ticket: c, Name: r.LimitText("name", b.Name, 200)}
	if b.Inbox != "" {
		create.Inbox = r.IDBytes(id.Inbox, "inbox", b.Inbox)
	}
	target := id.Ref{Kind: id.Contact}
	if b.Contact != "" {
		target.ID = r.ID(id.Contact, "contact", b.Contact)
	} else if c.Email == "" {
		r.Fail("email")
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	place := cmp.Or(id.FromBytes(c.Queue), id.FromBytes(create.Inbox)) // as the command names it
	if b.Inbox == "" {
		inbox, err := inboxFor(ctx, x, b)
		if err != nil {
			return service.Plan{}, err
		}
		create.Inbox = inbox.Bytes()
	}
	var err *protocol.Error
	if b.Contact == "" {
		target.ID, create.Entered, err = x.TicketRecord(ctx, c.Email, place)
		if err != nil {
			return service.Plan{}, err
		}
	}
	if c.CardAccess, err = x.CardAccess(ctx, target); err != nil {
		return service.Plan{}, err
	}
	if b.Contact != "" {
		shown, err := card(ctx, x, &protocol.OfContact{Contact: b.Contact})
		if err != nil {
			return service.Plan{}, err
		}
		target.ID = r.ID(id.Contact, "contact", shown.Contact.ID)
		if c.CardAccess == conv.CardAccess_CARD_ACCESS_NONE {
			create.Name, c.Email = cmp.Or(create.Name, shown.Contact.Name), cmp.Or(c.Email, shown.Contact.Email)
		}
	}
	for range maxJoins {
		v, err := x.LoadRecord(ctx, target)
		if err != nil && err.Code != protocol.NotFound {
			return service.Plan{}, err
		}
		if len(v.GetJoined()) == 0 {
			break
		}
		target.ID = id.FromBytes(v.Joined)
	}
	return service.Plan{Target: target, Body: &ctc.Command{Body: &ctc.Command_CreateTicket{CreateTicket: create}}, OK: startOK}, nil
}

// maxJoins is how many records are followed whose customers have signed in as others.
const maxJoins = 5
