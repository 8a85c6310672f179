package channels

import (
	"bytes"
	"cmp"
	"context"

	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service"
)

// Sender is a customer who has no connection and is known by an e-mail address. Its methods run the commands send and ticket, with the
// checks that these have over WebSocket and REST, and may block.
//
// A key may be any identifier, because a channel derives it from the message. Starts are not limited here: there is no browser or network
// address to count, and the sender could not be asked to try again. The channel limits its senders itself.
type Sender struct {
	// Contact is the record of the address, or an entered record if the message does not prove who has written it.
	Contact id.ID
	// Muted is the sender's muted conversation in the inbox, or nil. It takes the messages that would begin another one (F30).
	Muted *conv.View
	// Language is that of a ticket which the sender begins, such as de-AT; empty = unknown. The channel sets it.
	Language string

	env     *service.Env
	inbox   id.ID
	address string
	entered bool // Contact is an entered record
}

// Envelope is what a channel knows about the sender of a message.
type Envelope struct {
	Inbox    id.ID
	Address  string     // normalised
	Answered *conv.View // the conversation that the message answers, or nil
	// Unconfirmed is set if the mail server could not confirm the address.
	Unconfirmed bool
	// EnteredBy is who has forwarded the message or named its sender, or nil. Key is that of the ticket which the message would begin.
	EnteredBy *service.Caller
	Key       id.ID
}

// Sender admits the sender of a message to an inbox. It may block.
//
// Errors: banned, also if the customer of the answered conversation is banned (F31), busy, and those of the backend.
func (svc *Service) Sender(ctx context.Context, e Envelope) (*Sender, *protocol.Error) {
	all, err := svc.StoredBans(ctx)
	if err != nil {
		return nil, err
	}
	banned := func(c id.ID) *protocol.Error {
		return svc.BannedBy(all, &service.Caller{Role: service.Customer, ID: c})
	}
	s := &Sender{env: svc.Env, inbox: e.Inbox, address: e.Address}
	if e.EnteredBy != nil {
		x := &service.Exec{Env: svc.Env, Caller: e.EnteredBy, Key: e.Key}
		s.Contact, s.entered, err = x.TicketRecord(ctx, e.Address, e.Inbox)
	} else {
		s.Contact, _, err = service.RecordOf(ctx, svc.Backend, contact.ByEmail(svc.Backend.Derive, e.Address))
	}
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(banned(s.Contact), banned(id.FromBytes(e.Answered.GetContact()))); err != nil {
		return nil, err
	}
	if s.entered { // the customer's ban or muted conversation would show that the customer exists
		return s, nil
	}
	claims, err := service.ViewOf[*idn.View](ctx, svc.Backend, contact.Claimed(svc.Backend.Derive, e.Address))
	if err != nil {
		return nil, err
	}
	for _, record := range id.ListFromBytes(claims.GetContacts()) {
		if err := s.consider(ctx, record, banned(record)); err != nil {
			return nil, err
		}
	}
	if e.Unconfirmed && svc.Backend.ClusterVersion() >= identity.EnteredSince { // only now, so that it is no way around a ban
		s.Contact, s.entered = contact.ByEntry(svc.Backend.Derive, id.ID{}, e.Inbox, e.Address), true
	}
	return s, banned(s.Contact)
}

// consider applies the ban or the muted conversation of a record that has the sender's address, if it is proven to be the sender's.
// banned is the refusal of that record, or nil.
func (s *Sender) consider(ctx context.Context, record id.ID, banned *protocol.Error) *protocol.Error {
	v, err := service.ViewOf[*ctc.View](ctx, s.env.Backend, id.Ref{Kind: id.Contact, ID: record})
	if err != nil || v == nil {
		return err
	}
	muted, err := s.mutedOf(ctx, v)
	if err != nil || banned == nil && (muted == nil || s.Muted != nil) {
		return err
	}
	if proven, err := s.env.OwnsAddress(ctx, v, s.address); err != nil || !proven {
		return err
	}
	s.Muted = muted
	return banned
}

// mutedOf returns the muted conversation of a record in the inbox, or nil. An entered ticket does not count, because its readers would get
// the e-mails that the customer sends to other queues.
func (s *Sender) mutedOf(ctx context.Context, v *ctc.View) (*conv.View, *protocol.Error) {
	for _, l := range v.Conversations {
		if l.Ended || !bytes.Equal(l.Inbox, s.inbox.Bytes()) {
			continue
		}
		c, err := s.conversation(ctx, l)
		if err != nil {
			return nil, err
		}
		if !c.GetMuted() {
			continue
		}
		if o, err := s.env.Origins().Of(ctx, c); err != nil || o != service.Entered {
			return c, err
		}
	}
	return nil, nil
}

// conversation returns nil if the conversation does not exist: a restored backup may lack one that a record names.
func (s *Sender) conversation(ctx context.Context, l *ctc.Line) (*conv.View, *protocol.Error) {
	return service.ViewOf[*conv.View](ctx, s.env.Backend, id.Ref{Kind: id.Conversation, ID: id.FromBytes(l.Conversation)})
}

// Send adds a message to a conversation, as the customer whose conversation it is. The attachments are stored with the conversation
// already. It returns the conversation that has the message, which is a new one if the other was closed.
//
// Errors: those of the command send.
func (s *Sender) Send(ctx context.Context, key, to, customer id.ID, p *conv.Post) (id.ID, *protocol.Error) {
	ok, err := s.run(ctx, "send", key, customer, p, &protocol.Send{Conv: id.Format(id.Conversation, to), Text: p.Text})
	if err != nil {
		return id.ID{}, err
	}
	var r service.Reader
	if moved := ok.(*protocol.SendOK).Moved; moved != nil {
		to = r.Conv(moved.Conv).ID
	}
	return to, r.Err
}

// Ticket begins a ticket of the sender's record with a message that has no attachments, and returns it.
//
// Errors: those of the command ticket.
func (s *Sender) Ticket(ctx context.Context, key id.ID, name, subject string, p *conv.Post) (id.ID, *protocol.Error) {
	ok, err := s.run(ctx, "ticket", key, s.Contact, p, &protocol.Ticket{Name: name, Email: s.address, Subject: subject, Text: p.Text, Language: s.Language})
	if err != nil {
		return id.ID{}, err
	}
	var r service.Reader
	began := r.Conv(ok.(*protocol.StartOK).Conv).ID
	return began, r.Err
}

// run executes a command of the table and waits for its answer.
func (s *Sender) run(ctx context.Context, command string, key, customer id.ID, p *conv.Post, body any) (any, *protocol.Error) {
	caller := &service.Caller{Role: service.Customer, ID: customer, Inbox: s.inbox}
	x := &service.Exec{Env: s.env, Caller: caller, Key: key, Inbound: p, Entered: s.entered}
	return x.Table.Find(command).Await(ctx, x, body)
}

// MailFailed shows in a conversation that one of its e-mails has come back. It may block.
func (svc *Service) MailFailed(ctx context.Context, key, c id.ID, failed *conv.MailFailed) *protocol.Error {
	_, err := svc.AskAsSystem(ctx, id.Ref{Kind: id.Conversation, ID: c}, key, &conv.Command{Body: &conv.Command_MailFailed{MailFailed: failed}})
	return err
}
