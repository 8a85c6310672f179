package conversations

import (
	"cmp"
	"context"
	"slices"

	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service"
)

// maxSearched is how many conversations one search reads. Next continues it, also if nobody was found.
const maxSearched = 2_000

// findContacts takes the customers from the list of conversations, which every agent sees in part only. An index of customers would need
// the same permissions for each of them.
func findContacts(ctx context.Context, x *service.Exec, b *protocol.FindContacts) (*protocol.ContactsOK, *protocol.Error) {
	var r service.Reader
	limit := r.PageLimit(b.Limit)
	r.LimitText("query", b.Query, maxListText)
	if r.Err != nil {
		return nil, r.Err
	}
	query := parseContactQuery(b.Query)
	ok, seen := &protocol.ContactsOK{Contacts: []protocol.ContactRow{}}, map[string]bool{}
	after, most := b.After, listing.MaxLimit
	for range maxSearched / listing.MaxLimit {
		page, indexed, err := listPage(ctx, x, &protocol.List{Text: query.text, After: after, Limit: &most, CountLimit: 1})
		if err != nil {
			return nil, err
		}
		ok.Partial = ok.Partial || page.Partial
		for i, r := range page.Rows {
			after = r.Cursor
			if seen[r.Contact] || !query.matches(searchedDetails(x, indexed[i].View)) {
				continue
			}
			seen[r.Contact] = true
			ok.Contacts = append(ok.Contacts, protocol.ContactRow{Contact: r.Contact, Name: r.Name, Email: r.Email, ActiveAt: r.ActiveAt, Cursor: r.Cursor})
			if len(ok.Contacts) == limit {
				ok.More, ok.Next = true, after
				return ok, nil
			}
		}
		if !page.More || len(page.Rows) == 0 {
			if addWithoutConversation(ctx, x, ok, b.Query, limit) != nil {
				ok.Partial = true
			}
			return ok, nil
		}
	}
	ok.More, ok.Next = len(ok.Contacts) > 0, after
	return ok, nil
}

func editContact(_ context.Context, x *service.Exec, b *protocol.EditContact) (service.Plan, *protocol.Error) {
	return service.Plan{Target: x.Target, Body: &ctc.Command{Body: &ctc.Command_Update{Update: &ctc.Update{Name: b.Name, Email: b.Email}}}}, nil
}

// mergeContacts takes from the other record what the remaining one does not have, and the fields that the agent has chosen.
func mergeContacts(ctx context.Context, x *service.Exec, b *protocol.MergeContacts) (service.Plan, *protocol.Error) {
	var r service.Reader
	with := id.Ref{Kind: id.Contact, ID: r.ID(id.Contact, "with", b.With)}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	v, err := x.LoadContact(ctx, x.Target)
	if err != nil {
		return service.Plan{}, err
	}
	other, err := x.LoadRecord(ctx, with)
	if err == nil {
		err = x.MayReadOf(ctx, other)
	}
	if err != nil {
		return service.Plan{}, err
	}
	if err := cmp.Or(x.CheckAddress(ctx, v), x.CheckAddress(ctx, other)); err != nil { // a ban of one record extends to the other
		return service.Plan{}, err
	}
	m := &ctc.Merge{Contact: other.Id, Labels: &centre.LabelChange{Add: other.Labels}, Attributes: &centre.ValueChange{}}
	if v.Name == "" || b.Name {
		m.Name = other.Name
	}
	if v.Email == "" || b.Email {
		m.Email = other.Email
	}
	for _, a := range other.Attributes {
		if centre.ValueOf(v.Attributes, a.Key) == nil || slices.Contains(b.Attributes, a.Key) {
			m.Attributes.Values = append(m.Attributes.Values, a)
		}
	}
	return service.Plan{Target: id.Ref{Kind: id.Contact, ID: id.FromBytes(v.Id)}, Body: &ctc.Command{Body: &ctc.Command_Merge{Merge: m}}}, nil
}

func separateContacts(_ context.Context, x *service.Exec, b *protocol.SeparateContacts) (service.Plan, *protocol.Error) {
	var r service.Reader
	c := &ctc.Separate{Contact: r.IDBytes(id.Contact, "from", b.From)}
	return service.Plan{Target: x.Target, Body: &ctc.Command{Body: &ctc.Command_Separate{Separate: c}}}, r.Err
}

// addWithoutConversation fills the last page of a search with customers who have a record without a conversation, also a merged one.
// No index has such a record, so the query must be its e-mail address.
func addWithoutConversation(ctx context.Context, x *service.Exec, ok *protocol.ContactsOK, query string, limit int) *protocol.Error {
	address, _ := contact.NormaliseEmail(query)
	if address == "" || x.Caller.Masked() || x.NeedsAllQueues() != nil {
		return nil
	}
	claims, err := service.ViewOf[*idn.View](ctx, x.Backend, contact.Claimed(x.Backend.Derive, address))
	for _, i := range id.ListFromBytes(claims.GetContacts()) {
		ref := id.Ref{Kind: id.Contact, ID: i}
		v, err := service.ViewOf[*ctc.View](ctx, x.Backend, ref)
		if err != nil || len(ok.Contacts) == limit {
			return err
		}
		if !x.ReadsWithoutConversation(v) || v.Email != address {
			continue
		}
		if v.Into != nil {
			v, err = x.LoadContact(ctx, ref)
		}
		if err == nil {
			err = x.MayReadOf(ctx, v)
		}
		if service.Passing(err) != nil {
			return err
		}
		customer := id.Format(id.Contact, id.FromBytes(v.GetId()))
		listed := slices.ContainsFunc(ok.Contacts, func(r protocol.ContactRow) bool { return r.Contact == customer })
		if err == nil && !listed {
			ok.Contacts = append(ok.Contacts, protocol.ContactRow{Contact: customer, Name: v.Name, Email: v.Email, ActiveAt: v.Since})
		}
	}
	return err
}
