package service

import (
	"bytes"
	"context"
	"slices"
	"sync"

	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
)

// This file decides who has access to a customer's card and history. Callers cannot widen their access by creating a ticket or by merging.
// That is checked on each use and not when they do so, because the customer may write to another queue afterwards. Functions with a
// context may block, and return the errors of the backend.

// mayReadContact decides whether the caller may read and change a contact: customers themselves, others as in MayReadOf. It returns the
// record into which the contact was merged, or the contact itself.
func (x *Exec) mayReadContact(ctx context.Context, contact id.Ref) (id.Ref, *protocol.Error) {
	if x.Caller.Role == Customer {
		if contact != x.Caller.Own() {
			return contact, protocol.NewError(protocol.NotFound)
		}
		return contact, nil
	}
	v, err := x.LoadContact(ctx, contact)
	if err != nil {
		return contact, err
	}
	return id.Ref{Kind: id.Contact, ID: id.FromBytes(v.Id)}, x.MayReadOf(ctx, v)
}

// MayReadOf requires a recent conversation that the caller may read. Errors: not_found, and those of CheckCard.
func (x *Exec) MayReadOf(ctx context.Context, v *ctc.View) *protocol.Error {
	switch rows, err := x.ContactRows(ctx, v, 1, MaxCardLooks); {
	case err != nil:
		return err
	case len(rows) == 0 && !x.ReadsWithoutConversation(v):
		return protocol.NewError(protocol.NotFound)
	}
	return x.CheckCard(ctx, v)
}

// CheckCard is for a caller who reads a conversation of the card. It returns forbidden if only entered tickets connect the caller with a
// customer who also has data outside the caller's scope.
func (x *Exec) CheckCard(ctx context.Context, card *ctc.View) *protocol.Error {
	groups, err := x.unrelatedGroups(ctx, card)
	for _, g := range groups {
		if g.entered && g.hidden {
			return outsideScope()
		}
	}
	return err
}

// CheckAddress returns forbidden if only entered tickets connect the caller with an address that a customer outside the caller's scope has
// given too. A ban of the address would refuse the e-mails of that customer, which the ban of an entered record does not.
func (x *Exec) CheckAddress(ctx context.Context, card *ctc.View) *protocol.Error {
	groups, err := x.unrelatedGroups(ctx, card)
	for _, g := range groups {
		if !g.entered {
			continue
		}
		for _, record := range g.records {
			if err := x.checkSame(ctx, record); err != nil {
				return err
			}
		}
	}
	return err
}

// checkSame returns forbidden if a customer outside the caller's scope has given the address of a record.
// A record that no e-mails reach is not checked, because the refusal would show that this customer exists.
func (x *Exec) checkSame(ctx context.Context, record *ctc.View) *protocol.Error {
	addresses, err := x.mailAddresses(ctx, record)
	if record.Entered || len(addresses) == 0 {
		return err
	}
	others, err := x.MaybeSame(ctx, record)
	for _, same := range others {
		other, err := x.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: same})
		if err == nil && HasDetails(other) && !other.Entered {
			err = x.MayReadOf(ctx, other)
			if err != nil && Passing(err) == nil {
				return outsideScope()
			}
		}
		if Passing(err) != nil {
			return err
		}
	}
	return err
}

func outsideScope() *protocol.Error {
	return protocol.NewError(protocol.Forbidden).Say("A ticket that the customer did not begin gives no access to the customer. Ask somebody who sees all queues.")
}

// ShownCard returns the card, or, if CheckCard refuses it, one with only the given values, which the caller knows from a conversation.
func (x *Exec) ShownCard(ctx context.Context, card *ctc.View, name, email string, since int64) (*ctc.View, *protocol.Error) {
	if err := x.CheckCard(ctx, card); err != nil {
		return &ctc.View{Id: card.Id, Name: name, Email: email, Since: since}, Passing(err)
	}
	return card, nil
}

// CardAccess returns what a new ticket of the caller may do with a card, which need not exist.
func (x *Exec) CardAccess(ctx context.Context, contact id.Ref) (conv.CardAccess, *protocol.Error) {
	if !x.unscoped() {
		if _, err := x.mayReadContact(ctx, contact); err != nil {
			return conv.CardAccess_CARD_ACCESS_NONE, Passing(err)
		}
	}
	if !x.Caller.Can(ContactEdit) {
		return conv.CardAccess_CARD_ACCESS_READ, nil
	}
	return conv.CardAccess_CARD_ACCESS_EDIT, nil
}

// unscoped reports whether no customer is outside the caller's scope.
func (x *Exec) unscoped() bool {
	return x.Caller.Key != nil && len(x.Caller.Key.Queues) == 0 || x.NeedsAllQueues() == nil
}

// groupOf returns the group of one of a card's records. Access to a record extends to its group. The records that a supervisor of all
// queues has merged are in the group of the remaining record, and every other merged record is a group of its own.
func (e *Env) groupOf(card *ctc.View, record []byte) id.ID {
	for _, m := range card.Merged {
		if bytes.Equal(m.Contact, record) && !conversation.HadAllQueues(m.Authority, e.Backend.Config(), id.FromBytes(m.By)) {
			return id.FromBytes(record)
		}
	}
	return id.FromBytes(card.Id)
}

// recordGroup is the records of a group together.
type recordGroup struct {
	lines   []*ctc.Line
	records []*ctc.View
	entered bool // it has an entered ticket
	hidden  bool // it has a conversation that the caller may not read, or is older than the conversations that it lists
}

// RecordsOf returns the ids of a customer's record and of those that were merged into it.
func RecordsOf(card *ctc.View) [][]byte {
	records := [][]byte{card.Id}
	for _, m := range card.Merged {
		records = append(records, m.Contact)
	}
	return records
}

// groups reads the records of a card.
func (x *Exec) groups(ctx context.Context, card *ctc.View) (map[id.ID]*recordGroup, *protocol.Error) {
	records := RecordsOf(card)
	groups := map[id.ID]*recordGroup{}
	for _, record := range records {
		v, key := card, x.groupOf(card, record)
		if len(records) > 1 { // the card has the conversations of all records
			var err *protocol.Error
			if v, err = x.LoadRecord(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(record)}); err != nil {
				return nil, err
			}
		}
		if groups[key] == nil {
			groups[key] = &recordGroup{}
		}
		g := groups[key]
		g.lines, g.records = append(g.lines, v.Conversations...), append(g.records, v)
		g.hidden = g.hidden || predatesItsLines(v) && (contact.MayHaveDropped(v) || !x.keyHasUser(v))
	}
	return groups, nil
}

// predatesItsLines reports whether a customer was imported without a conversation, or new tickets have displaced
// the older conversations from the record.
func predatesItsLines(v *ctc.View) bool {
	return len(v.Conversations) == 0 || v.Since < v.Conversations[0].At
}

// unrelatedGroups returns the groups of a card in which the caller reads nothing but entered tickets.
func (x *Exec) unrelatedGroups(ctx context.Context, card *ctc.View) (map[id.ID]*recordGroup, *protocol.Error) {
	if x.unscoped() {
		return nil, nil
	}
	groups, err := x.groups(ctx, card)
	mayRead, origins := x.readerOf(ctx, card), x.Origins()
	for key, g := range groups {
		for _, line := range slices.Backward(g.lines) {
			o := byCustomer
			v, err := x.LoadConversation(ctx, id.FromBytes(line.Conversation))
			if err == nil {
				o, err = origins.Of(ctx, v)
			}
			if err == nil {
				err = mayRead(v)
			}
			if Passing(err) != nil {
				return nil, err
			}
			if err == nil && o != Entered {
				delete(groups, key)
				break
			}
			g.entered, g.hidden = g.entered || o == Entered, g.hidden || err != nil
		}
	}
	return groups, err
}

// readerOf returns MayRead for the conversations of one card. It determines at most once whether the caller serves the customer.
func (x *Exec) readerOf(ctx context.Context, card *ctc.View) func(*conv.View) *protocol.Error {
	groups := sync.OnceValues(func() (map[id.ID]bool, *protocol.Error) { return x.servedGroups(ctx, x.Caller.ID, card) })
	return func(v *conv.View) *protocol.Error {
		return x.mayRead(ctx, x.Caller, v, func() (bool, *protocol.Error) {
			served, err := groups()
			return served[x.groupOf(card, v.Contact)], err
		})
	}
}

// servedGroups returns the groups of a card in which an agent has an open conversation that the customer began. Conversations that cannot
// be read are skipped. Errors: those that may go away when the client tries again.
func (e *Env) servedGroups(ctx context.Context, agent id.ID, card *ctc.View) (map[id.ID]bool, *protocol.Error) {
	if c := e.Backend.Config(); c.CustomRoleOf(c.Agent(agent)).HidesQueues() { // the scope leaves out the customer's other conversations
		return nil, nil
	}
	served, origins := map[id.ID]bool{}, e.Origins()
	for _, line := range card.Conversations {
		if line.Ended || len(served) > len(card.Merged) {
			continue
		}
		v, err := e.LoadConversation(ctx, id.FromBytes(line.Conversation))
		if id.FromBytes(v.GetAgent()) == agent || conversation.TakesPart(v, agent) {
			var o origin
			if o, err = origins.Of(ctx, v); o == byCustomer {
				served[e.groupOf(card, v.Contact)] = true
			}
		}
		if Passing(err) != nil {
			return nil, err
		}
	}
	return served, nil
}

// ServesWhole reports whether the caller serves a customer, and no merged record has conversations that the caller may not read. The
// list index does not distinguish the records of a customer. Errors: those that may go away when the client tries again.
func (x *Exec) ServesWhole(ctx context.Context, contact id.ID) (bool, *protocol.Error) {
	card, err := x.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: contact})
	if err != nil {
		return false, Passing(err)
	}
	served, err := x.servedGroups(ctx, x.Caller.ID, card)
	if len(served) == 0 {
		return false, err
	}
	groups, err := x.groups(ctx, card)
	mayRead := x.readerOf(ctx, card)
	for key, g := range groups {
		if served[key] {
			continue
		}
		if g.hidden {
			return false, nil
		}
		for _, line := range g.lines {
			v, err := x.LoadConversation(ctx, id.FromBytes(line.Conversation))
			if err == nil {
				err = mayRead(v)
			}
			if err != nil {
				return false, Passing(err)
			}
		}
	}
	return err == nil, Passing(err)
}
