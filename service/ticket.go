package service

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"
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
)

// ticket sends the form to the customer's contact. If the conversation that was to become the ticket has ended meanwhile, a new
// one begins that follows it, so that nothing is lost.
func ticket(ctx context.Context, x *Exec, b *protocol.Ticket) (plan, *protocol.Error) {
	var r reader
	if x.Caller.Role != Customer {
		return createTicket(ctx, x, b)
	}
	if b.Queue != "" || b.Agent != "" || b.Contact != "" || b.Inbox != "" {
		r.fail("queue")
	}
	s := &ctc.Start{
		Inbox: x.Caller.Inbox.Bytes(), Kind: conv.Kind_KIND_TICKET, Name: r.limitText("name", b.Name, 200), Email: r.limitText("email", b.Email, 254),
		Subject: r.limitText("subject", b.Subject, 200), Page: r.page(b.Page), Language: r.limitText("language", b.Language, 35),
		Key: x.Key.Bytes(), Message: x.newPost(b.Text), Topic: b.Topic, Consent: b.Consent, Answers: r.values(b.Fields),
		Device: x.Caller.Device.Bytes(), Network: x.Caller.Network.Bytes(), Proactive: r.limitText("proactive", b.Proactive, centre.MaxProactive),
	}
	r.text(b.Text, 1, x.TextLimit) // the contact names it among the missing fields
	if b.Conv != "" {
		s.Conversation = r.idBytes(id.Conversation, "conv", b.Conv)
	}
	if r.err != nil {
		return plan{}, r.err
	}
	if err := x.mayStart(); err != nil {
		return plan{}, err
	}
	begin := func(passed [][]byte) event.Message {
		start := proto.CloneOf(s) // a message that was sent must not be changed
		start.Beside = passed
		return &ctc.Command{Body: &ctc.Command_Start{Start: start}}
	}
	beside := x.uncounted(x.beside(conv.Kind_KIND_TICKET, begin))
	instead := func(refused *actors.Answer) event.Message {
		if refused.Refusal.Code == "conversation_ended" && len(s.Conversation) > 0 && b.Text != "" {
			s.Conversation, s.Previous = nil, s.Conversation
			return begin(nil)
		}
		return beside(refused)
	}
	return plan{target: x.Caller.Own(), body: begin(nil), ok: startOK, instead: instead}, nil
}

// blockingForStaff marks the command ticket, which blocks for agents and programs, because the customer is read.
func blockingForStaff(c *Command) *Command {
	c.blocks = func(x *Exec, _ any) bool { return x.Caller.Role != Customer }
	return c
}

// createTicket is the command ticket of an agent. The conversation from which the ticket is created decides, or the customer's contact.
func createTicket(ctx context.Context, x *Exec, b *protocol.Ticket) (plan, *protocol.Error) {
	var r reader
	_, email, err := contact.Clean("", b.Email)
	subject := strings.TrimSpace(r.limitText("subject", b.Subject, 200))
	c := &conv.CreateTicket{Subject: subject, Email: email, Text: r.text(b.Text, 0, x.TextLimit)}
	if b.Queue != "" {
		c.Queue = r.idBytes(id.Queue, "queue", b.Queue)
	}
	if b.Agent != "" {
		c.Assignee = r.idBytes(id.Agent, "agent", b.Agent)
	}
	if subject == "" {
		r.fail("subject")
	}
	if err != nil {
		r.fail("email")
	}
	if b.Conv == "" {
		return ticketFor(ctx, x, b, c, &r)
	}
	target := r.conv(b.Conv)
	if r.err != nil {
		return plan{}, r.err
	}
	from, bad := x.conversation(ctx, target.ID)
	if bad == nil {
		c.CardAccess, bad = x.cardAccess(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(from.Contact)})
	}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_CreateTicket{CreateTicket: c}}, ok: func(reply event.Message) any {
		a, _ := reply.(*conv.Reply)
		return &protocol.StartOK{Conv: id.Format(id.Conversation, id.FromBytes(a.GetConversation())), Number: a.GetNumber(), Seq: a.GetSeq(), At: a.GetAt()}
	}}, bad
}

// ticketFor creates a ticket for a customer without a conversation.
func ticketFor(ctx context.Context, x *Exec, b *protocol.Ticket, c *conv.CreateTicket, r *reader) (plan, *protocol.Error) {
	create := &ctc.CreateTicket{Ticket: c, Name: r.limitText("name", b.Name, 200), Inbox: inboxFor(x.Backend.Config(), id.FromBytes(c.Queue), x.Caller.ID).Bytes()}
	if b.Inbox != "" {
		create.Inbox = r.idBytes(id.Inbox, "inbox", b.Inbox)
	}
	target := id.Ref{Kind: id.Contact, ID: contact.ByEmail(x.Backend.Derive, c.Email)}
	if b.Contact != "" {
		target.ID = r.id(id.Contact, "contact", b.Contact)
	} else if c.Email == "" {
		r.fail("email")
	}
	if r.err != nil {
		return plan{}, r.err
	}
	var err *protocol.Error
	if c.CardAccess, err = x.cardAccess(ctx, target); err != nil {
		return plan{}, err
	}
	if b.Contact != "" {
		shown, err := card(ctx, x, &protocol.OfContact{Contact: b.Contact})
		if err != nil {
			return plan{}, err
		}
		target.ID = r.id(id.Contact, "contact", shown.Contact.ID)
		if c.CardAccess == conv.CardAccess_CARD_ACCESS_NONE {
			create.Name, c.Email = cmp.Or(create.Name, shown.Contact.Name), cmp.Or(c.Email, shown.Contact.Email)
		}
	}
	for range maxJoins {
		v, err := x.record(ctx, target)
		if err != nil && err.Code != protocol.NotFound {
			return plan{}, err
		}
		if len(v.GetJoined()) == 0 {
			break
		}
		target.ID = id.FromBytes(v.Joined)
	}
	return plan{target: target, body: &ctc.Command{Body: &ctc.Command_CreateTicket{CreateTicket: create}}, ok: startOK}, nil
}

// maxJoins is how many records are followed whose customers have signed in as others.
const maxJoins = 5

// inboxFor returns the inbox from which a new ticket is answered: one that sends e-mails rather than another, then one of the queue, or
// of the agent's queues if none is given. Without a queue the ticket waits in that of the inbox, so a program's key must have it.
func inboxFor(c *centre.Config, queue, agent id.ID) (best id.ID) {
	most := -1
	for _, i := range slices.SortedFunc(maps.Keys(c.Inboxes), func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }) {
		n, of := 0, id.FromBytes(c.Inboxes[i].Queue)
		if c.Mailboxes[i].GetSmtp() != nil {
			n = 2
		}
		if queue.IsZero() && c.APIKeys[agent].Covers(of) {
			n += 3
		}
		if _, serves := c.Serves(agent, of); of == queue || queue.IsZero() && serves {
			n++
		}
		if n > most {
			best, most = i, n
		}
	}
	return best
}
