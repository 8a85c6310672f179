package service

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/engine/contact"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service/backend"
	"parley/service/wire"
)

// readers are the commands that only read.
var readers = []*Command{
	read[protocol.History, protocol.HistoryOK](Command{Name: "history", Customers: true, Needs: conversationRead, Summary: "Return a page of a conversation's events in ascending order."}, history),
	read[protocol.OfConv, protocol.RowOK](Command{Name: "view", Needs: conversationRead, Summary: "Return the current state of a conversation."}, view),
	read[protocol.Find, protocol.RowOK](Command{Name: "find", Needs: conversationRead, Summary: "Return a conversation by its number, as people see it."}, find),
	query(read[protocol.List, protocol.ListOK](Command{Name: "list", Needs: conversationRead, Summary: "List the conversations of one's queues and those in which one took part."}, list)),
	query(read[protocol.Search, protocol.SearchOK](Command{Name: "search", Needs: conversationRead, Summary: "Find the conversations that one may read by their messages, notes, names, addresses, numbers, labels and files."}, search)),
	read[protocol.OfContact, protocol.CardOK](Command{Name: "card", Needs: contactRead, Summary: "Return a customer's contact details and conversations."}, card),
	query(read[protocol.Report, protocol.ReportOK](Command{Name: "report", Needs: reportRead, Summary: "Count a figure over time, or by queue, agent, team, topic, label or style."}, reportOn)),
	query(read[protocol.States, protocol.StatesOK](Command{Name: "states", Needs: reportRead, Summary: "Return when agents accepted conversations, were on a break, on a call or offline."}, states)),
	query(read[protocol.Offers, protocol.OffersOK](Command{Name: "offers", Needs: reportRead, Summary: "Return the offers that an agent got in a period with their outcomes, and why the agent was passed over for others."}, offersOfAgent)),
	read[protocol.Empty, protocol.MailboxesOK](Command{Name: "mailboxes", Needs: queueManage, Summary: "Return which e-mail accounts cannot send or be read, and their messages that are held or were left out."}, mailboxes),
}

// Pages of history and of lists.
const (
	pageDefault = 50
	maxPage     = 200
	pageBytes   = 64 << 10
)

func history(ctx context.Context, x *Exec, b *protocol.History) (*protocol.HistoryOK, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	limit := r.pageLimit(b.Limit)
	if b.Before > 0 && b.After != nil && *b.After > 0 {
		r.fail("after")
	}
	if r.err != nil {
		return nil, r.err
	}
	v, bad := x.view(ctx, target.ID)
	if bad != nil {
		return nil, bad
	}
	customer := x.Caller.Role == Customer
	h := actors.History{Target: target, Public: customer, Before: b.Before, Limit: limit + 1}
	switch {
	case b.After != nil:
		h.After = *b.After
	case b.Before == 0:
		h.Before = 1 << 62 // the newest events
	}
	events, err := x.Backend.History(ctx, h)
	if err != nil {
		return nil, Fault(err)
	}
	more := len(events) > limit
	switch {
	case more && h.Before > 0:
		events = events[len(events)-limit:]
	case more:
		events = events[:limit]
	}
	scope := wire.ScopeOf(v, x.Backend.Config())
	scope.Original, scope.Reader = x.Caller.Role >= Supervisor, x.Caller.ID
	page, cut := fitting(encodeEvents(scope, events, customer), h.Before > 0)
	return &protocol.HistoryOK{Events: page, More: more || cut}, nil
}

// fitting shortens a page to pageBytes and reports whether it removed anything. It keeps the newest events if the page was
// requested backwards, otherwise the oldest, and always at least one. Without this limit a page of the longest texts would be
// larger than the buffer of a session, which is for several answers.
func fitting[T any](page []T, backwards bool) (kept []T, cut bool) {
	size := 0
	for n := range page {
		i := n
		if backwards {
			i = len(page) - 1 - n
		}
		b, err := json.Marshal(page[i])
		if size += len(b); n == 0 || err == nil && size <= pageBytes {
			continue
		}
		if backwards {
			return page[i+1:], true
		}
		return page[:i], true
	}
	return page, false
}

// encodeEvents converts events to the protocol of an audience.
func encodeEvents(s *wire.Scope, events []event.Event, customer bool) []any {
	out := make([]any, 0, len(events))
	for i := range events {
		if !customer {
			out = append(out, wire.Event(s, &events[i]))
		} else if e, ok := wire.Public(s, &events[i]); ok {
			out = append(out, e)
		}
	}
	return out
}

func view(ctx context.Context, x *Exec, b *protocol.OfConv) (*protocol.RowOK, *protocol.Error) {
	var r reader
	target := r.conv(b.Conv)
	if r.err != nil {
		return nil, r.err
	}
	row, err := x.Row(ctx, target.ID)
	if err != nil {
		return nil, err
	}
	return &protocol.RowOK{Row: row}, nil
}

func find(ctx context.Context, x *Exec, b *protocol.Find) (*protocol.RowOK, *protocol.Error) {
	if b.Number == 0 {
		return nil, invalid("number")
	}
	target, err := x.Backend.Find(ctx, b.Number)
	switch {
	case err != nil:
		return nil, Fault(err)
	case target.Kind != id.Conversation:
		return nil, protocol.NewError(protocol.NotFound)
	}
	row, bad := x.Row(ctx, target.ID)
	if bad != nil {
		return nil, bad
	}
	return &protocol.RowOK{Row: row}, nil
}

// Row reads a conversation for an agent.
func (x *Exec) Row(ctx context.Context, c id.ID) (protocol.Row, *protocol.Error) {
	v, err := x.view(ctx, c)
	if err != nil {
		return protocol.Row{}, err
	}
	return x.row(ctx, v), nil
}

func (x *Exec) row(ctx context.Context, v *conv.View) protocol.Row {
	n := backend.Numbers{Backend: x.Backend, View: v}
	return wire.Row(v, x.Backend.Config(), x.Caller.ID, func(pub uint64) uint64 { return n.Seq(ctx, pub) })
}

// maxCardConversations is how many conversations a card shows.
const maxCardConversations = 20

// How many of the newest conversations a card checks for those that the caller may read: of the customer, and of each contact
// who may be the same person. Each check may read the conversation's log.
const (
	maxCardLooks = 50
	maxSameLooks = 5
)

// card returns a customer if the caller may read one of the newest conversations, with all of these that the caller may read.
func card(ctx context.Context, x *Exec, b *protocol.OfContact) (*protocol.CardOK, *protocol.Error) {
	var r reader
	target := id.Ref{Kind: id.Contact, ID: r.id(id.Contact, "contact", b.Contact)}
	if r.err != nil {
		return nil, r.err
	}
	v, err := x.contact(ctx, target)
	if err != nil {
		return nil, err
	}
	rows, err := x.rows(ctx, v, maxCardConversations, maxCardLooks)
	switch {
	case err != nil:
		return nil, err
	case len(rows) == 0 && !x.readsWithoutConversation(v):
		return nil, protocol.NewError(protocol.NotFound)
	}
	if len(rows) > 0 {
		if v, err = x.shownCard(ctx, v, rows[0].Name, rows[0].Email, rows[len(rows)-1].StartedAt); err != nil {
			return nil, err
		}
	}
	ok := &protocol.CardOK{Contact: wire.Contact(v), Conversations: []protocol.Row{}, MaybeSame: []protocol.Row{}, Merged: x.merged(ctx, v)}
	if !x.Caller.can(conversationRead) { // a row has the subject and the last message
		return ok, nil
	}
	ok.Conversations = append(ok.Conversations, rows...)
	others := v.MaybeSame[:min(maxCardConversations, len(v.MaybeSame))]
	for _, other := range others {
		if o, err := x.contact(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(other)}); err == nil && !bytes.Equal(o.Id, v.Id) {
			newest, _ := x.rows(ctx, o, max(1, maxCardConversations/len(others)), max(maxSameLooks, maxCardLooks/len(others)))
			ok.MaybeSame = append(ok.MaybeSame, newest...)
		}
	}
	slices.SortStableFunc(ok.MaybeSame, func(a, b protocol.Row) int { return cmp.Compare(b.StartedAt, a.StartedAt) })
	return ok, nil
}

// contact reads a customer as agents see them: the record into which this one was merged, if there is one, with the conversations of all
// that were merged into it.
func (e *Env) contact(ctx context.Context, ref id.Ref) (*ctc.View, *protocol.Error) {
	v, err := e.record(ctx, ref)
	if into := v.GetInto().GetInto(); len(into) > 0 {
		v, err = e.record(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(into)})
	}
	if err != nil || len(v.Merged) == 0 {
		return v, err
	}
	v = proto.CloneOf(v)
	for _, m := range v.Merged {
		other, err := e.record(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(m.Contact)})
		if err != nil {
			return nil, err
		}
		if len(other.Joined) == 0 { // otherwise the conversations belong to whom the customer has signed in as
			v.Conversations = append(v.Conversations, other.Conversations...)
		}
	}
	slices.SortStableFunc(v.Conversations, func(a, b *ctc.Line) int { return cmp.Compare(a.At, b.At) })
	return v, nil
}

// merged returns the records that were merged into a customer's.
func (x *Exec) merged(ctx context.Context, v *ctc.View) []protocol.MergedContact {
	var out []protocol.MergedContact
	for _, m := range v.Merged {
		other, _ := x.record(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(m.Contact)})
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

// record reads a contact as it is stored.
func (e *Env) record(ctx context.Context, ref id.Ref) (*ctc.View, *protocol.Error) {
	m, err := e.Backend.View(ctx, ref)
	if err != nil {
		return nil, Fault(err)
	}
	v, ok := m.(*ctc.View)
	if !ok {
		return nil, protocol.NewError(protocol.Internal)
	}
	return v, nil
}

// rows checks the newest looks conversations of a contact and returns those that the caller may read, newest first and not more
// than most. Conversations that cannot be read are left out. If this leaves none, rows returns the first error that may go away when
// the client tries again.
func (x *Exec) rows(ctx context.Context, v *ctc.View, most, looks int) ([]protocol.Row, *protocol.Error) {
	out, failed := []protocol.Row{}, (*protocol.Error)(nil)
	mayRead := x.readerOf(ctx, v)
	for i := len(v.Conversations) - 1; i >= max(0, len(v.Conversations)-looks) && len(out) < most; i-- {
		c, err := x.conversation(ctx, id.FromBytes(v.Conversations[i].Conversation))
		if c.GetDeletedAt() != 0 {
			continue // also for supervisors, who find it among the deleted ones
		}
		if err == nil {
			err = mayRead(c)
		}
		if err == nil {
			out = append(out, x.row(ctx, c))
		} else if failed == nil {
			failed = passing(err)
		}
	}
	if len(out) > 0 {
		failed = nil
	}
	return out, failed
}
