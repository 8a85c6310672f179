package conversations

import (
	"cmp"
	"context"
	"slices"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
	"parley/service/wire"
)

func history(ctx context.Context, x *service.Exec, b *protocol.History) (*protocol.HistoryOK, *protocol.Error) {
	var r service.Reader
	limit := r.PageLimit(b.Limit)
	if b.Before > 0 && b.After != nil && *b.After > 0 {
		r.Fail("after")
	}
	if r.Err != nil {
		return nil, r.Err
	}
	target, v := x.Target, x.Conv
	customer := x.Caller.Role == service.Customer
	h := actors.History{Target: target, Public: customer, Before: b.Before, Limit: limit + 1}
	switch {
	case b.After != nil:
		h.After = *b.After
	case b.Before == 0:
		h.Before = 1 << 62 // the newest events
	}
	events, err := x.Backend.History(ctx, h)
	if err == nil {
		events, err = backend.FillReferences(ctx, x.Backend, x.Target.ID, events, x.AccessOf(x.Caller))
	}
	if err != nil {
		return nil, service.Fault(err)
	}
	more := len(events) > limit
	switch {
	case more && h.Before > 0:
		events = events[len(events)-limit:]
	case more:
		events = events[:limit]
	}
	scope := wire.ScopeOf(x.Caller.Reader(), v, x.Backend.Config())
	scope.Original, scope.Viewer = x.Has(service.ReadDeletedText), x.Caller.ID
	page, cut := service.Fitting(encodeEvents(scope, events), h.Before > 0)
	return &protocol.HistoryOK{Events: page, More: more || cut}, nil
}

// encodeEvents converts events to the protocol of the reader.
func encodeEvents(s *wire.Scope, events []event.Event) []any {
	out := make([]any, 0, len(events))
	for i := range events {
		if s.Reader != centre.CustomerReader {
			out = append(out, wire.Event(s, &events[i]))
		} else if e, ok := wire.Public(s, &events[i]); ok {
			out = append(out, e)
		}
	}
	return out
}

func view(ctx context.Context, x *service.Exec, _ *protocol.OfConv) (*protocol.RowOK, *protocol.Error) {
	return &protocol.RowOK{Row: x.RowOf(ctx, x.Conv)}, nil
}

func find(ctx context.Context, x *service.Exec, b *protocol.Find) (*protocol.RowOK, *protocol.Error) {
	if b.Number == 0 {
		return nil, service.Invalid("number")
	}
	target, err := x.Backend.Find(ctx, b.Number)
	switch {
	case err != nil:
		return nil, service.Fault(err)
	case target.Kind != id.Conversation:
		return nil, protocol.NewError(protocol.NotFound)
	}
	v, bad := x.View(ctx, target.ID)
	if bad != nil {
		return nil, bad
	}
	return &protocol.RowOK{Row: x.RowOf(ctx, v)}, nil
}

// maxCardConversations is how many conversations a card shows.
const maxCardConversations = 20

// maxSameLooks is how many conversations of each other record a card checks. It does not depend on the
// number of these records, which would show how many of them are hidden.
const maxSameLooks = 10

// card returns a customer if the caller may read one of the newest conversations, with all of these that the caller may read.
func card(ctx context.Context, x *service.Exec, b *protocol.OfContact) (*protocol.CardOK, *protocol.Error) {
	var r service.Reader
	target := id.Ref{Kind: id.Contact, ID: r.ID(id.Contact, "contact", b.Contact)}
	if r.Err != nil {
		return nil, r.Err
	}
	v, err := x.LoadContact(ctx, target)
	if err != nil {
		return nil, err
	}
	rows, err := x.ContactRows(ctx, v, maxCardConversations, service.MaxCardLooks)
	switch {
	case err != nil:
		return nil, err
	case len(rows) == 0 && !x.ReadsWithoutConversation(v):
		return nil, protocol.NewError(protocol.NotFound)
	}
	// Only tickets can be entered for a customer, so a live conversation saves the check of a single record.
	if len(rows) > 0 && (rows[0].Kind != "live" || len(v.Merged) > 0) {
		if v, err = x.ShownCard(ctx, v, rows[0].Name, rows[0].Email, rows[len(rows)-1].StartedAt); err != nil {
			return nil, err
		}
	}
	ok := &protocol.CardOK{Contact: wire.Contact(v), Conversations: []protocol.Row{}, MaybeSame: []protocol.Row{}, Merged: mergedContacts(ctx, x, v)}
	if !x.Caller.Can(service.ConversationRead) { // a row has the subject and the last message
		return ok, nil
	}
	entered, err := x.NewestEntered(ctx, v)
	if err != nil {
		return nil, err
	}
	same, err := x.OtherCustomers(ctx, v, entered)
	if err != nil {
		return nil, err
	}
	ok.Conversations = newestRows(ctx, x, append(ok.Conversations, rows...), entered)
	ok.MaybeSame = newestRows(ctx, x, ok.MaybeSame, same)
	return ok, nil
}

// newestRows adds the conversations of records that the caller may read to rows, and keeps as many as
// a card shows, newest first.
func newestRows(ctx context.Context, x *service.Exec, rows []protocol.Row, records []*ctc.View) []protocol.Row {
	for _, v := range records {
		newest, _ := x.ContactRows(ctx, v, maxSameLooks, maxSameLooks)
		rows = append(rows, newest...)
	}
	slices.SortStableFunc(rows, func(a, b protocol.Row) int { return cmp.Compare(b.StartedAt, a.StartedAt) })
	return rows[:min(len(rows), maxCardConversations)]
}

// mergedContacts returns the records that were merged into a customer's.
func mergedContacts(ctx context.Context, x *service.Exec, v *ctc.View) []protocol.MergedContact {
	var out []protocol.MergedContact
	for _, m := range v.Merged {
		other, _ := x.LoadRecord(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(m.Contact)})
		by := id.FromBytes(m.By)
		row := protocol.MergedContact{
			Contact: id.Format(id.Contact, id.FromBytes(m.Contact)), Name: other.GetName(), Email: other.GetEmail(), At: m.At,
			By: wire.Named(by, x.Backend.Config()),
		}
		if until := contact.UndoUntil(m); x.Now().UnixMilli() <= until {
			row.UndoUntil = until
		}
		out = append(out, row)
	}
	return out
}
