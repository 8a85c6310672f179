package service

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// Anybody can enter any address. So a ticket is put on the record of an address only by somebody
// who has access to that customer. Any other ticket gets an entered record, whether the customer
// exists or not. The relation has one direction: the customer's card, export and erasure include
// the entered records, and an entered record knows nothing of the customer.
//
// The functions of this file may block, and return the errors of the backend.

// TicketRecord returns the record for a ticket that the caller creates for an address, and
// whether that is an entered record. place is the queue or the inbox of the ticket. A repeated
// command gets the same record.
func (x *Exec) TicketRecord(ctx context.Context, address string, place id.ID) (id.ID, bool, *protocol.Error) {
	b := x.Backend
	customer, card, err := RecordOf(ctx, b, contact.ByEmail(b.Derive, address))
	reads := x.Caller.Can(ContactRead)
	if err != nil || b.ClusterVersion() < identity.EnteredSince || reads && x.unscoped() {
		return customer, false, err
	}
	// The caller's tickets share a record, until the caller loses it. Then each has its own.
	shared := contact.ByEntry(b.Derive, x.Caller.ID, place, address)
	single := contact.ByEntry(b.Derive, x.Derive("ticket"), place, address)
	sharedCard, err := ViewOf[*ctc.View](ctx, b, id.Ref{Kind: id.Contact, ID: shared})
	if err != nil {
		return id.ID{}, false, err
	}
	singleCard, err := ViewOf[*ctc.View](ctx, b, id.Ref{Kind: id.Contact, ID: single})
	switch {
	case err != nil || singleCard != nil:
		return single, true, err
	case x.began(sharedCard):
		return shared, true, nil
	case x.began(card):
		return customer, false, nil
	}
	if reads && card != nil {
		has, err := x.hasAccess(ctx, customer)
		if has || err != nil {
			return customer, false, err
		}
	}
	if len(sharedCard.GetConversations()) == 0 {
		return shared, true, nil
	}
	has, err := x.hasAccess(ctx, shared)
	if has && sharedCard.Email == address {
		return shared, true, nil
	}
	return single, true, err
}

// began reports whether the command has begun a conversation of a card before. card may be nil.
func (x *Exec) began(card *ctc.View) bool {
	return slices.ContainsFunc(card.GetConversations(), func(l *ctc.Line) bool {
		return id.FromBytes(l.Key) == x.Key
	})
}

func (x *Exec) hasAccess(ctx context.Context, record id.ID) (bool, *protocol.Error) {
	_, err := x.mayReadContact(ctx, id.Ref{Kind: id.Contact, ID: record})
	return err == nil, Passing(err)
}

// heldAddresses has the time until which each address was a customer's, in Unix milliseconds.
type heldAddresses map[string]int64

// stillHeld is the time of an address that the customer has at present.
const stillHeld = math.MaxInt64

// NewestEntered returns the newest records with tickets that were entered for the present addresses
// of a customer, whom LoadContact has read.
func (e *Env) NewestEntered(ctx context.Context, customer *ctc.View) ([]*ctc.View, *protocol.Error) {
	return e.enteredOf(ctx, customer, heldAddresses{}, e.EnteredFor)
}

// AllEntered is NewestEntered without a limit, and also for the addresses that the site has signed
// earlier. It reads the customer's whole log, which has an event for each page with a sign-in.
func (e *Env) AllEntered(ctx context.Context, customer *ctc.View) ([]*ctc.View, *protocol.Error) {
	earlier, err := e.earlierAddresses(ctx, customer)
	if err != nil {
		return nil, err
	}
	return e.enteredOf(ctx, customer, earlier, e.allEnteredFor)
}

// enteredOf adds the customer's present addresses to held, and returns the records of all of them.
// It leaves out those that an agent has merged into anything but each other.
func (e *Env) enteredOf(
	ctx context.Context, customer *ctc.View, held heldAddresses,
	find func(context.Context, string) ([]*ctc.View, *protocol.Error),
) ([]*ctc.View, *protocol.Error) {
	present, err := e.mailAddresses(ctx, customer)
	if err != nil {
		return nil, err
	}
	for _, address := range present {
		held[address] = stillHeld
	}
	var all []*ctc.View
	for _, address := range slices.Sorted(maps.Keys(held)) {
		records, err := find(ctx, address)
		if err != nil {
			return nil, err
		}
		created, err := e.recordOfCreatedTickets(ctx, address, customer)
		if err != nil {
			return nil, err
		}
		if created != nil {
			records = append(records, created)
		}
		isLater := func(l *ctc.Line) bool { return l.At > held[address] } // it may be somebody else's
		for _, v := range records {
			if !slices.ContainsFunc(v.Conversations, isLater) {
				all = append(all, v)
			}
		}
	}
	found := map[id.ID]bool{}
	for _, v := range all {
		found[id.FromBytes(v.Id)] = !bytes.Equal(v.Id, customer.Id)
	}
	return slices.DeleteFunc(all, func(v *ctc.View) bool {
		return !found[id.FromBytes(v.Id)] || v.Into != nil && !found[id.FromBytes(v.Into.Into)]
	}), nil
}

// mailAddresses returns the addresses whose e-mails reach one of a customer's records, those that
// the site has signed, and those with entered tickets from which the customer has answered. One that
// was only typed may be somebody else's.
func (e *Env) mailAddresses(ctx context.Context, customer *ctc.View) ([]string, *protocol.Error) {
	records := []*ctc.View{customer}
	for _, m := range customer.Merged {
		v, err := e.LoadRecord(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(m.Contact)})
		if err != nil {
			return nil, err
		}
		records = append(records, v)
	}
	var addresses []string
	for _, v := range records {
		address, err := DerivedFrom(ctx, e.Backend, id.FromBytes(v.Id), v)
		if err != nil {
			return nil, err
		}
		if address != "" {
			addresses = append(addresses, address)
		}
		if v.EmailProven {
			addresses = append(addresses, v.Email)
		}
		for _, a := range v.Addresses {
			if a.Channel == conv.Channel_EMAIL {
				addresses = append(addresses, a.Id)
			}
		}
	}
	for _, v := range records {
		if v.Email == "" || slices.Contains(addresses, v.Email) {
			continue
		}
		proven, err := e.ownsEnteredAddress(ctx, customer, v.Email)
		if err != nil {
			return nil, err
		}
		if proven {
			addresses = append(addresses, v.Email)
		}
	}
	return addresses, nil
}

// ownsEnteredAddress is OwnsAddress for an address for which tickets may have been entered. It
// returns false for any other address, so that most cards need not read their conversations.
func (e *Env) ownsEnteredAddress(ctx context.Context, customer *ctc.View, address string) (bool, *protocol.Error) {
	claims, err := ViewOf[*idn.View](ctx, e.Backend, contact.Claimed(e.Backend.Derive, address))
	if err != nil {
		return false, err
	}
	if len(claims.GetEntered()) == 0 {
		created, err := e.recordOfCreatedTickets(ctx, address, customer)
		if created == nil {
			return false, err
		}
	}
	return e.OwnsAddress(ctx, customer, address)
}

// earlierAddresses returns the addresses that the site has signed for a customer, and that were
// replaced since.
func (e *Env) earlierAddresses(ctx context.Context, customer *ctc.View) (heldAddresses, *protocol.Error) {
	earlier := heldAddresses{}
	for _, record := range RecordsOf(customer) {
		var signed string
		ref := id.Ref{Kind: id.Contact, ID: id.FromBytes(record)}
		failed := backend.EachEventOf(ctx, e.Backend, ref, func(e *event.Event) bool {
			body, _ := e.Body.(*ctc.Event)
			next := body.GetSignedIn().GetEmail()
			if cmp.Or(next, body.GetUpdated().GetEmail(), body.GetStarting().GetEmail()) == "" {
				return true
			}
			if signed != "" {
				earlier[signed] = max(earlier[signed], e.At.UnixMilli())
			}
			signed = next
			return true
		})
		if failed != nil {
			return nil, Fault(failed)
		}
	}
	return earlier, nil
}

// recordOfCreatedTickets returns the record of an address if it has nothing but tickets that others
// have created, and nil otherwise. A caller with access to all queues creates such a record for
// the address of a customer who has only signed in.
func (e *Env) recordOfCreatedTickets(
	ctx context.Context, address string, customer *ctc.View,
) (*ctc.View, *protocol.Error) {
	record := contact.ByEmail(e.Backend.Derive, address)
	if record == id.FromBytes(customer.Id) {
		return nil, nil
	}
	v, err := ViewOf[*ctc.View](ctx, e.Backend, id.Ref{Kind: id.Contact, ID: record})
	if v == nil || v.Email != address || v.Into != nil || len(v.Merged) > 0 || predatesItsLines(v) {
		return nil, err
	}
	origins := e.Origins()
	for _, line := range v.Conversations {
		o, err := origins.read(ctx, id.FromBytes(line.Conversation))
		if err != nil || o == byCustomer {
			return nil, err
		}
	}
	return v, nil
}

// EnteredFor returns the newest entered records that have an address, oldest first.
func (e *Env) EnteredFor(ctx context.Context, address string) ([]*ctc.View, *protocol.Error) {
	claims, err := ViewOf[*idn.View](ctx, e.Backend, contact.Claimed(e.Backend.Derive, address))
	if err != nil {
		return nil, err
	}
	return e.withAddress(ctx, id.ListFromBytes(claims.GetEntered()), address)
}

func (e *Env) allEnteredFor(ctx context.Context, address string) ([]*ctc.View, *protocol.Error) {
	ref := contact.Claimed(e.Backend.Derive, address)
	claims, err := ViewOf[*idn.View](ctx, e.Backend, ref)
	if len(claims.GetEntered()) == 0 {
		return nil, err
	}
	var records []id.ID
	listed := map[id.ID]bool{{}: true}
	failed := backend.EachEventOf(ctx, e.Backend, ref, func(e *event.Event) bool {
		body, _ := e.Body.(*idn.Event)
		record := id.FromBytes(body.GetEntered().GetContact())
		if !listed[record] {
			listed[record] = true
			records = append(records, record)
		}
		return true
	})
	if failed != nil {
		return nil, Fault(failed)
	}
	return e.withAddress(ctx, records, address)
}

// withAddress reads records, and leaves out those whose address was corrected or erased.
func (e *Env) withAddress(ctx context.Context, records []id.ID, address string) ([]*ctc.View, *protocol.Error) {
	var found []*ctc.View
	for _, record := range records {
		v, err := ViewOf[*ctc.View](ctx, e.Backend, id.Ref{Kind: id.Contact, ID: record})
		if err != nil {
			return nil, err
		}
		if v.GetEmail() == address {
			found = append(found, v)
		}
	}
	return found, nil
}
