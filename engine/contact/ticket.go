package contact

import (
	"bytes"
	"cmp"
	"slices"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// becomeTicket asks a waiting conversation of the customer to become a ticket (F35), and awaits its verdict.
//
// Errors: entity.ErrUnknownEntity for a conversation that is not on the card, conversation.ErrEnded, and those of the form.
func (s *State) becomeTicket(c *ctc.Start, f *filled, env *entity.Env) (entity.Outcome, error) {
	of := id.FromBytes(c.Conversation)
	l := s.find(of)
	switch {
	case l == nil || !bytes.Equal(l.Inbox, c.Inbox):
		return entity.Outcome{}, entity.ErrUnknownEntity
	case l.Ended:
		return entity.Outcome{}, conversation.ErrEnded
	}
	if err := f.refusal(); err != nil {
		return entity.Outcome{}, err
	}
	var out entity.Outcome
	name, email := s.news(f.name, f.email)
	if name != "" || email != "" {
		out = wrote(&ctc.Event{Body: &ctc.Event_Updated{Updated: &ctc.Updated{Name: name, Email: email}}})
	}
	out.Await = env.NextEffect
	out.Effects = append(out.Effects, toConversation(of, &conv.Command{Body: &conv.Command_Ticket{Ticket: &conv.Ticket{
		Subject: c.Subject, Email: cmp.Or(f.email, s.email), Name: cmp.Or(f.name, s.name), Message: c.Message, Key: c.Key, Attributes: f.ofConv, Form: f.labelled,
	}}}))
	link(&out, email, s.entered, env)
	s.learn(&out, f, name, email, env)
	return out, nil
}

// createTicket begins a ticket that an agent writes down without a conversation (F32), for example after a phone call. The text is a note
// in it.
//
// Errors: entity.ErrForbidden, entity.ErrClusterVersion, ErrUnknownInbox, ErrEmailRequired, ErrSignedIn if the customer has another record, and
// those of conversation.NewTicket.
func (s *State) createTicket(c *ctc.CreateTicket, in entity.Input, env *entity.Env) (entity.Outcome, error) {
	inbox := env.Config.Inbox(id.FromBytes(c.Inbox))
	switch {
	case !in.By.IsStaff():
		return entity.Outcome{}, entity.ErrForbidden
	case env.ClusterVersion < 3:
		return entity.Outcome{}, entity.ErrClusterVersion
	case inbox == nil, inbox.Archived:
		return entity.Outcome{}, ErrUnknownInbox
	case c.Ticket.GetEmail() == "" && s.email == "":
		return entity.Outcome{}, ErrEmailRequired
	}
	created, note, err := conversation.NewTicket(c.Ticket, in.By.ID, id.FromBytes(inbox.Queue), env.Config)
	if err != nil {
		return entity.Outcome{}, err
	}
	return s.startAfter(&ctc.Start{
		Inbox: c.Inbox, Name: c.Name, Email: c.Ticket.Email, Message: note, Key: in.Key.Bytes(), Kind: conv.Kind_KIND_TICKET,
		Subject: c.Ticket.Subject, Created: created, Entered: c.Entered,
	}, id.ID{}, in.Key, env)
}

// cardAccess returns what a start may do with the card. A forwarded or unconfirmed e-mail can name any sender.
func cardAccess(c *ctc.Start) conv.CardAccess {
	if (c.Message.GetPeople().Forwarded() || c.Message.GetDoubt() == conv.DoubtForged) && len(c.After) == 0 {
		return conv.CardAccess_CARD_ACCESS_NONE
	}
	return c.Created.GetCardAccess()
}

// creates reports whether the command may be the first one to a contact.
func creates(c *ctc.Command) bool {
	return c.GetStart() != nil || c.GetSignIn() != nil || c.GetCreateTicket() != nil || c.GetReceive() != nil || c.GetImport() != nil || c.GetPut() != nil
}

// ByEmail returns the contact of somebody who is known only by an e-mail address, in its normal form. derive is the cluster's keyed hash.
// An address proves nothing, so it is not the contact of a browser with the same address.
func ByEmail(derive func(purpose string, value []byte) id.ID, address string) id.ID {
	return derive("contact by e-mail", []byte(address)) // must never change
}

// ByEntry returns the entered record for the tickets that one source creates for an address. place is their queue or inbox.
func ByEntry(derive func(purpose string, value []byte) id.ID, source, place id.ID, address string) id.ID {
	return derive("entered record", slices.Concat(source[:], place[:], []byte(address))) // must never change
}

// Claimed names the entity that lists the records of everybody who has given an e-mail address (package identity).
func Claimed(derive func(purpose string, value []byte) id.ID, address string) id.Ref {
	return id.Ref{Kind: id.Identity, ID: derive(identityOfEmail, []byte(address))}
}
