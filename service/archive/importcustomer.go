package archive

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"parley/engine/bans"
	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func (svc *Service) importCustomers(ctx context.Context, x *service.Exec, b *protocol.ImportCustomers) (*protocol.ImportOK, *protocol.Error) {
	return svc.importEach(x, "customers", len(b.Customers), b.Version, func(i int, names *wire.ArchiveNames, result *protocol.ImportResult) *protocol.Error {
		c, err := readCustomer(x, names, "id", &b.Customers[i], "")
		if err == nil {
			err = c.check(ctx, id.ID{})
		}
		switch {
		case err != nil:
			return err
		case c.erasedAt != 0:
			result.Outcome = protocol.ImportErased
			return nil
		case c.card.GetSince() != 0 && !c.lacks():
			result.Outcome, result.Problems = protocol.ImportUnchanged, c.refused
			return nil
		case c.card.GetSince() != 0:
			result.Outcome = protocol.ImportUpdated
		case c.foreign && c.Card.Email == "" && c.Card.Identified.GetSiteId() == "" && c.Ban == nil:
			return protocol.NewError(protocol.Invalid).Say("nobody could find a customer who has neither a conversation, a user id nor a valid e-mail address")
		default:
			result.Outcome = protocol.ImportCreated
		}
		if !b.Check { // in a check, its labels and attributes may not exist yet
			err = c.write(ctx)
			result.Problems = c.problems()
		}
		return err
	})
}

// customerImport is the import of one customer.
type customerImport struct {
	*service.Exec
	*wire.UnarchivedCustomer
	foreign bool // the customer is from another product

	record   id.Ref
	card     *ctc.View // before the import; nil = it is new
	erasedAt int64     // when the record, or that of the e-mail address, was erased; 0 = never
	refused  []string  // what cannot identify the record, as sentences
}

// readCustomer converts a customer whose id is in a field. inbox is that of the conversation, or "".
func readCustomer(x *service.Exec, names *wire.ArchiveNames, field string, from *protocol.ArchivedCustomer, inbox string) (*customerImport, *protocol.Error) {
	var r service.Reader
	c := &customerImport{Exec: x, UnarchivedCustomer: names.ReadCustomer(from, inbox), record: importedRef(x, &r, id.Contact, field, from.ID)}
	c.foreign = from.ID != c.record.String()
	if c.Ban.GetUntil() != 0 && c.Ban.Until <= x.Now().UnixMilli() {
		c.Ban = nil
	}
	return c, r.Err
}

func (c *customerImport) problems() []string { return slices.Concat(c.LeftOut, c.refused) }

// lacks reports whether a write would add something to the record.
func (c *customerImport) lacks() bool { return contact.Missing(c.card, c.Card) != nil }

// check finds the record, unless a conversation has one already, and keeps only what may identify it.
func (c *customerImport) check(ctx context.Context, known id.ID) (err *protocol.Error) {
	i := cmp.Or(c.Card.Identified, &ctc.Identified{})
	// In other products the address alone says who writes an e-mail.
	if email := (&ctc.Address{Channel: conv.Channel_EMAIL, Id: c.Card.Email}); c.foreign && email.Id != "" && !hasAddress(i.Addresses, email) &&
		(i.SiteId == "" || i.EmailProven) && !i.Entered {
		i.Addresses = append(i.Addresses, email)
	}
	slices.SortStableFunc(i.Addresses, func(a, b *ctc.Address) int { return cmp.Compare(a.Channel, b.Channel) }) // the site, e-mail, the others
	c.record.ID = cmp.Or(known, c.record.ID)
	if c.card, err = service.ViewOf[*ctc.View](ctx, c.Backend, c.record); err == nil && known.IsZero() && c.card.GetSince() == 0 {
		err = c.findRecord(ctx, i.Addresses)
	}
	if c.erasedAt = max(c.erasedAt, c.card.GetErasedAt()); err == nil && known.IsZero() && c.foreign && c.Card.Email != "" {
		var byEmail *ctc.View // its erasure holds, whatever else identifies the customer by now
		_, byEmail, err = service.RecordOf(ctx, c.Backend, contact.ByEmail(c.Backend.Derive, c.Card.Email))
		c.erasedAt = max(c.erasedAt, byEmail.GetErasedAt())
	}
	if c.Card.Identified = nil; err != nil || c.Backend.ClusterVersion() < contact.IdentifiedSince {
		return err
	}
	c.Card.Identified, i.Banned = i, c.Ban != nil
	return c.restrict(ctx, i)
}

// findRecord chooses the record of a customer who has not been imported under this id. It is the one that their first address leads to, so
// that what they have written here is not parted from their history. Only the site's user id leads to a record that somebody signs in to.
func (c *customerImport) findRecord(ctx context.Context, addresses []*ctc.Address) *protocol.Error {
	if len(addresses) == 0 {
		return nil
	}
	first := addresses[0]
	switch h, err := holderOf(ctx, c.Backend, first); {
	case err != nil:
		return err
	case h.IsZero() && c.foreign && first.Channel == conv.Channel_EMAIL:
		c.record.ID = contact.ByEmail(c.Backend.Derive, first.Id)
	case h.IsZero():
	case first.Channel != conv.Channel_WEB && h.imported && h.card.GetErasedAt() != 0: // a user id may still lead there
		c.erasedAt = h.card.ErasedAt
	case first.Channel == conv.Channel_WEB, h.card != nil && h.card.SiteId == "" && !h.card.Verified && (c.foreign || !h.imported):
		c.record.ID, c.card = h.ID, h.card
	}
	return nil
}

// restrict removes the addresses that the record has, those that lead to another record, and those that would give somebody access. Whoever
// signs in reads all conversations of a record, so it gets the e-mails of an address only if that is proven to be theirs.
func (c *customerImport) restrict(ctx context.Context, i *ctc.Identified) *protocol.Error {
	present, err := addressesOf(ctx, c.Backend, c.record.ID, c.card)
	if err != nil {
		return err
	}
	if email := (&ctc.Address{Channel: conv.Channel_EMAIL, Id: c.Card.Email}); contact.ByAddress(c.Backend.Derive, email) == c.record.ID {
		present = append(present, email)
	}
	unproven := func(a *ctc.Address) bool {
		return a.Channel == conv.Channel_EMAIL && !(i.EmailProven && a.Id == c.Card.Email)
	}
	if own := c.card.GetSiteId(); i.SiteId != "" && i.SiteId != own && (own != "" || slices.ContainsFunc(present, unproven)) {
		c.refused = append(c.refused, "the customer's user id is left out, because the record has another one, or gets e-mails from an address that is not verified")
		i.SiteId, i.Verified = "", false
	}
	var kept []*ctc.Address
	for _, a := range i.Addresses {
		if hasAddress(present, a) || a.Channel == conv.Channel_WEB && i.SiteId == "" {
			continue
		}
		switch h, err := holderOf(ctx, c.Backend, a); {
		case err != nil:
			return err
		case !h.IsZero() && h.ID != c.record.ID:
			c.refuse(a, "it belongs to the customer "+id.Format(id.Contact, h.ID))
		case unproven(a) && cmp.Or(i.SiteId, c.card.GetSiteId()) != "":
			c.refuse(a, "it is not verified, and the customer can sign in")
		default:
			kept = append(kept, a)
		}
	}
	i.Addresses = kept
	return nil
}

func (c *customerImport) refuse(a *ctc.Address, why string) {
	c.refused = append(c.refused, fmt.Sprintf("the customer's address in the channel %s does not lead to this history, because %s", channel.Name(a.Channel), why))
}

// write writes the card last, so that the next import repeats all that a failure has kept from being written.
//
// Errors: not_found if the customer was erased after the conversation began, and those of the backend.
func (c *customerImport) write(ctx context.Context) *protocol.Error {
	missing := contact.Missing(c.card, c.Card).GetIdentified()
	for _, a := range missing.GetAddresses() {
		if err := c.link(ctx, a); err != nil {
			return err
		}
	}
	if missing.GetBanned() {
		c.Ban.Contact = c.record.ID.Bytes()
		_, err := c.AskAs(ctx, c.Caller.Author(), bans.All, id.ID{}, &ban.Command{Body: &ban.Command_Import{Import: c.Ban}})
		if err != nil && service.Passing(err) != nil {
			return err
		} else if err != nil {
			c.refused, c.Card.Identified.Banned = append(c.refused, "the customer's ban is left out: "+importProblem(err)), false
		}
	}
	_, err := c.AskAsSystem(ctx, c.record, id.ID{}, &ctc.Command{Body: &ctc.Command_Import{Import: c.Card}})
	return err
}

// link makes an address lead to the record, unless another record has got it since the check.
func (c *customerImport) link(ctx context.Context, a *ctc.Address) *protocol.Error {
	for _, key := range service.AddressKeys(a) {
		derived := id.Ref{Kind: id.Contact, ID: contact.ByAddress(c.Backend.Derive, key)}
		if derived == c.record {
			continue
		}
		if _, err := c.AskAsSystem(ctx, derived, id.ID{}, &ctc.Command{Body: &ctc.Command_Import{Import: &ctc.Import{Into: c.record.ID.Bytes()}}}); err != nil {
			return err
		}
	}
	h, err := holderOf(ctx, c.Backend, a)
	if err == nil && !h.IsZero() && h.ID != c.record.ID {
		c.refuse(a, "it belongs to the customer "+id.Format(id.Contact, h.ID))
		c.Card.Identified.Addresses = slices.DeleteFunc(c.Card.Identified.Addresses, func(o *ctc.Address) bool { return o == a })
	}
	return err
}
