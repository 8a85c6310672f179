package service

import (
	"context"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// origin says who began a conversation, and so what it gives access to. It is read from the first events, which every release has written.
type origin uint8

const (
	// Entered is a ticket for which an agent or a program has named the customer. Anybody can be named, so it gives access to nothing else.
	Entered origin = iota
	// delegated is a ticket that was created from a conversation of the customer, or by a supervisor of all queues. It gives access to the card.
	delegated
	// byCustomer gives access to the card, and to the customer's other conversations while it is served.
	byCustomer
)

// maxOrigins is how many logs an originReader reads. Further conversations count as entered.
const maxOrigins = 1000

// originReader reads origins for one decision. It remembers them, because the tickets of a customer often continue each other.
type originReader struct {
	env   *Env
	known map[id.ID]origin
}

// Origins returns a reader of origins for one decision.
func (e *Env) Origins() originReader { return originReader{e, map[id.ID]origin{}} }

// Of returns the origin of a conversation. It may block. Errors: those of the backend.
func (r originReader) Of(ctx context.Context, v *conv.View) (origin, *protocol.Error) {
	if v.Kind != conv.Kind_KIND_TICKET {
		return byCustomer, nil
	}
	return r.read(ctx, id.FromBytes(v.Id))
}

// ForExport returns the origin of a conversation that began as a ticket. An import cannot derive it, because
// exports lack the links between conversations, and deleted messages. It may block. Errors: those of the backend.
func (r originReader) ForExport(ctx context.Context, ticket id.ID) (conv.TicketOrigin, *protocol.Error) {
	o, err := r.read(ctx, ticket)
	switch o {
	case Entered:
		return conv.TicketOrigin_TICKET_ORIGIN_ENTERED, err
	case delegated:
		return conv.TicketOrigin_TICKET_ORIGIN_DELEGATED, err
	}
	return conv.TicketOrigin_TICKET_ORIGIN_UNSET, err
}

func (r originReader) read(ctx context.Context, c id.ID) (o origin, err *protocol.Error) {
	if o, ok := r.known[c]; ok || len(r.known) >= maxOrigins {
		return o, nil
	}
	r.known[c] = Entered
	events, failed := r.env.Backend.History(ctx, actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 2})
	if failed != nil {
		return Entered, Passing(Fault(failed))
	}
	if len(events) < 2 {
		return Entered, nil
	}
	first, _ := events[0].Body.(*conv.Event)
	second, _ := events[1].Body.(*conv.Event)
	// The author is that of the first message, because an import attributes every start to the customer.
	switch started, message, by := first.GetStarted(), second.GetPosted(), events[1].By; {
	case started != nil && started.Kind != conv.Kind_KIND_TICKET:
		o = byCustomer
	case started.GetImportedOrigin() == conv.TicketOrigin_TICKET_ORIGIN_ENTERED:
		o = Entered
	case started.GetImportedOrigin() == conv.TicketOrigin_TICKET_ORIGIN_DELEGATED:
		o = delegated
	case len(started.GetPrevious()) > 0: // whoever was in copy of a closed ticket can continue it
		o, err = r.read(ctx, id.FromBytes(started.Previous))
	case by.IsStaff() && conversation.HadAllQueues(started.GetAuthority(), r.env.Backend.Config(), by.ID):
		o = delegated
	case started.GetOrigin() != nil:
		o, err = r.read(ctx, id.FromBytes(started.Origin.Conversation))
		o = min(o, delegated)
	case !by.IsStaff() && !message.GetNote() && !message.GetPeople().Forwarded() && message.GetDoubt() != conv.DoubtForged:
		o = byCustomer
	}
	r.known[c] = o
	return o, err
}
