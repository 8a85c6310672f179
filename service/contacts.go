package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/ctc"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/internal/contactmask"
)

// contacts are the commands about customers' cards.
var contacts = []*Command{
	query(read[protocol.FindContacts, protocol.ContactsOK](Command{Name: "contacts", Needs: contactRead, Summary: "Search the customers whose conversations one may read, the most recent first."}, findContacts)),
	blocking(ask[protocol.EditContact, protocol.Empty](Command{Name: "edit_contact", Needs: contactEdit, Summary: "Change a customer's name and e-mail address."}, editContact)),
	blocking(ask[protocol.MergeContacts, protocol.Empty](Command{Name: "merge_contacts", Needs: contactEdit, Summary: "Merge two records of one customer, for agents only. It can be undone for 30 days."}, mergeContacts)),
	blocking(ask[protocol.SeparateContacts, protocol.Empty](Command{Name: "separate_contacts", Needs: contactEdit, Summary: "Undo a merge. Both records are as they were, and keep what was written to them since."}, separateContacts)),
}

// maxSearched is how many conversations one search reads. Next continues it, also if nobody was found.
const maxSearched = 2_000

// findContacts takes the customers from the list of conversations, which every agent sees in part only. An index of customers would need
// the same permissions for each of them.
func findContacts(ctx context.Context, x *Exec, b *protocol.FindContacts) (*protocol.ContactsOK, *protocol.Error) {
	var r reader
	limit := r.pageLimit(b.Limit)
	r.limitText("query", b.Query, maxListText)
	if r.err != nil {
		return nil, r.err
	}
	query := spelling.Search(strings.TrimSpace(b.Query))
	ok, seen := &protocol.ContactsOK{Contacts: []protocol.ContactRow{}}, map[string]bool{}
	after, most := b.After, listing.MaxLimit
	for range maxSearched / listing.MaxLimit {
		page, err := x.list(ctx, &protocol.List{Text: b.Query, After: after, Limit: &most, CountLimit: 1})
		if err != nil {
			return nil, err
		}
		ok.Partial = ok.Partial || page.Partial
		for _, r := range page.Rows {
			after = r.Cursor
			name, email := r.Name, r.Email
			if x.Caller.Masked() {
				name, email = contactmask.Text(name), ""
			}
			if seen[r.Contact] || !strings.Contains(spelling.Search(name), query) && !strings.Contains(spelling.Search(email), query) {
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
			if x.addWithoutConversation(ctx, ok, b.Query, limit) != nil {
				ok.Partial = true
			}
			return ok, nil
		}
	}
	ok.More, ok.Next = len(ok.Contacts) > 0, after
	return ok, nil
}

func editContact(ctx context.Context, x *Exec, b *protocol.EditContact) (plan, *protocol.Error) {
	var r reader
	target := id.Ref{Kind: id.Contact, ID: r.id(id.Contact, "contact", b.Contact)}
	if r.err != nil {
		return plan{}, r.err
	}
	target, err := x.mayReadContact(ctx, target)
	return plan{target: target, body: &ctc.Command{Body: &ctc.Command_Update{Update: &ctc.Update{Name: b.Name, Email: b.Email}}}}, err
}

// mergeContacts takes from the other record what the remaining one does not have, and the fields that the agent has chosen.
func mergeContacts(ctx context.Context, x *Exec, b *protocol.MergeContacts) (plan, *protocol.Error) {
	var r reader
	target, with := id.Ref{Kind: id.Contact, ID: r.id(id.Contact, "contact", b.Contact)}, id.Ref{Kind: id.Contact, ID: r.id(id.Contact, "with", b.With)}
	if r.err != nil {
		return plan{}, r.err
	}
	v, err := x.contact(ctx, target)
	if err == nil {
		err = x.mayReadOf(ctx, v)
	}
	if err != nil {
		return plan{}, err
	}
	other, err := x.record(ctx, with)
	if err == nil {
		err = x.mayReadOf(ctx, other)
	}
	if err != nil {
		return plan{}, err
	}
	if err := cmp.Or(x.checkAddress(ctx, v), x.checkAddress(ctx, other)); err != nil { // a ban of one record extends to the other
		return plan{}, err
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
	return plan{target: id.Ref{Kind: id.Contact, ID: id.FromBytes(v.Id)}, body: &ctc.Command{Body: &ctc.Command_Merge{Merge: m}}}, nil
}

func separateContacts(ctx context.Context, x *Exec, b *protocol.SeparateContacts) (plan, *protocol.Error) {
	var r reader
	target := id.Ref{Kind: id.Contact, ID: r.id(id.Contact, "contact", b.Contact)}
	c := &ctc.Separate{Contact: r.idBytes(id.Contact, "from", b.From)}
	if r.err != nil {
		return plan{}, r.err
	}
	target, err := x.mayReadContact(ctx, target)
	return plan{target: target, body: &ctc.Command{Body: &ctc.Command_Separate{Separate: c}}}, err
}
