package conversations

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service"
)

// inboxFor returns the inbox from which a new ticket is answered if the command names none.
// Customers and conversations that the caller may not read have no influence. It may block.
//
// Errors: those that may go away when the client tries again.
func inboxFor(ctx context.Context, x *service.Exec, b *protocol.Ticket) (id.ID, *protocol.Error) {
	var r service.Reader // the caller reports fields that are not valid
	config := x.Backend.Config()
	choice := inboxChoice{config: config, caller: x.Caller.ID}
	choice.queue = id.FromBytes(r.OptionalID(id.Queue, "queue", b.Queue))
	if !config.HasSeveralInboxes() || b.Contact == "" && !x.Caller.Can(service.ContactRead) {
		return choice.best(), nil
	}
	records, err := recordsOfTicket(ctx, x, b)
	if err != nil {
		return id.ID{}, err
	}
	for i, record := range records {
		card, err := x.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: record})
		if err == nil && i > 0 && !usesAddress(card, b.Email) {
			continue
		}
		if err == nil {
			err = x.MayReadOf(ctx, card)
		}
		if err == nil {
			choice.sites = append(choice.sites, x.SitesOf(card, "")...)
		}
		if err == nil && i == 0 {
			choice.last, err = lastInbox(ctx, x, card)
		}
		if service.Passing(err) != nil {
			return id.ID{}, err
		}
	}
	return choice.best(), nil
}

// recordsOfTicket returns the record that a ticket names, followed by those of the customers
// who have given its address if it names only an address. The records need not exist.
func recordsOfTicket(ctx context.Context, x *service.Exec, b *protocol.Ticket) ([]id.ID, *protocol.Error) {
	if b.Contact != "" {
		var r service.Reader
		return []id.ID{r.ID(id.Contact, "contact", b.Contact)}, nil
	}
	address, _ := contact.NormaliseEmail(b.Email)
	own, _, err := service.RecordOf(ctx, x.Backend, contact.ByEmail(x.Backend.Derive, address))
	if service.Passing(err) != nil {
		return nil, err
	}
	claims, err := service.ViewOf[*idn.View](ctx, x.Backend, contact.Claimed(x.Backend.Derive, address))
	return append([]id.ID{own}, id.ListFromBytes(claims.GetContacts())...), service.Passing(err)
}

// usesAddress reports whether a card is that of a site's user who has an address today.
func usesAddress(card *ctc.View, email string) bool {
	address, _ := contact.NormaliseEmail(email)
	return card.SiteId != "" && card.Email == address
}

// lastInbox returns the inbox of a customer's newest conversation that the caller may read, or zero.
func lastInbox(ctx context.Context, x *service.Exec, card *ctc.View) (id.ID, *protocol.Error) {
	rows, err := x.ContactRows(ctx, card, 1, service.MaxCardLooks)
	if len(rows) == 0 {
		return id.ID{}, err
	}
	var r service.Reader
	return r.ID(id.Inbox, "inbox", rows[0].Inbox), nil
}

// inboxChoice has the facts by which the inbox of a ticket is chosen.
type inboxChoice struct {
	config *centre.Config
	caller id.ID   // an agent or an API key
	queue  id.ID   // the queue that the command names, or zero
	sites  []id.ID // the inboxes whose sites have the customer as a user
	last   id.ID   // the inbox of the customer's newest conversation, or zero
}

// best returns the inbox with the highest rank, and of several the oldest.
func (c *inboxChoice) best() (best id.ID) {
	byAge := func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }
	highest := -1
	for _, inbox := range slices.SortedFunc(maps.Keys(c.config.Inboxes), byAge) {
		rank := c.rank(inbox)
		if rank > highest {
			best, highest = inbox, rank
		}
	}
	return best
}

// rank weighs the reasons for an inbox. Each counts more than all later ones together.
func (c *inboxChoice) rank(inbox id.ID) (rank int) {
	config := c.config
	queue := id.FromBytes(config.Inbox(inbox).Queue)
	_, serves := config.Serves(c.caller, queue)
	sameBrand := func(site id.ID) bool {
		return config.PublicName(config.Inbox(site)) == config.PublicName(config.Inbox(inbox))
	}
	for _, reason := range []bool{
		config.Inbox(inbox).ServesCustomers(),
		// Without a queue the ticket waits in that of the inbox, so a program's key must have it.
		c.queue.IsZero() && config.APIKeys[c.caller].Covers(queue),
		// An inbox that cannot send e-mail passes its users only to one with the same public name.
		slices.ContainsFunc(c.sites, sameBrand),
		config.Mailboxes[inbox].GetSmtp() != nil,
		slices.Contains(c.sites, inbox),
		queue == c.queue || c.queue.IsZero() && serves,
		inbox == c.last,
	} {
		rank *= 2
		if reason {
			rank++
		}
	}
	return rank
}
