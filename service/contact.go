package service

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
)

// HasDetails reports whether a card, which may be nil, says anything about a customer, and no other card has taken it over.
func HasDetails(v *ctc.View) bool {
	return v != nil && len(v.Joined) == 0 && len(v.Name)+len(v.Email)+len(v.SiteId)+len(v.Labels)+len(v.Attributes) > 0
}

// WithoutConversation reports whether a card has details and no conversation, as after an import.
func WithoutConversation(v *ctc.View) bool { return HasDetails(v) && len(v.Conversations) == 0 }

// ReadsWithoutConversation reports whether a customer has no conversation, as after an import, and the caller may read the card anyway.
// Such a customer belongs to no queue, so that takes access to all of them, or a key that has the customer's inbox.
func (x *Exec) ReadsWithoutConversation(v *ctc.View) bool {
	return WithoutConversation(v) && (x.NeedsAllQueues() == nil || x.keyHasUser(v))
}

// MaxCardLooks is how many of a customer's newest conversations are checked for those that the caller may read. Each check may read
// the conversation's log.
const MaxCardLooks = 50

// LoadContact reads a customer as agents see them: the record into which this one was merged, if there is one, with the conversations of all
// that were merged into it.
func (e *Env) LoadContact(ctx context.Context, ref id.Ref) (*ctc.View, *protocol.Error) {
	v, err := e.LoadRecord(ctx, ref)
	if into := v.GetInto().GetInto(); len(into) > 0 {
		v, err = e.LoadRecord(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(into)})
	}
	if err != nil || len(v.Merged) == 0 {
		return v, err
	}
	v = proto.CloneOf(v)
	for _, m := range v.Merged {
		other, err := e.LoadRecord(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(m.Contact)})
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

// LoadRecord reads a contact as it is stored.
func (e *Env) LoadRecord(ctx context.Context, ref id.Ref) (*ctc.View, *protocol.Error) {
	return Load[*ctc.View](ctx, e.Backend, ref)
}

// MaybeSame returns the other records that have given the address of a card. It may block. Errors: those of the backend.
func (e *Env) MaybeSame(ctx context.Context, card *ctc.View) ([]id.ID, *protocol.Error) {
	var claims *idn.View
	if card.Email != "" {
		var err *protocol.Error
		claims, err = ViewOf[*idn.View](ctx, e.Backend, contact.Claimed(e.Backend.Derive, card.Email))
		if err != nil {
			return nil, err
		}
	}
	var others []id.ID
	for _, other := range id.ListFromBytes(slices.Concat(card.MaybeSame, claims.GetContacts(), claims.GetEntered())) {
		if other != id.FromBytes(card.Id) && !slices.Contains(others, other) {
			others = append(others, other)
		}
	}
	return others, nil
}

// OtherCustomers returns the other customers who have given the address of a card, without the card's own
// entered records. It may block. Errors: those of the backend.
func (e *Env) OtherCustomers(ctx context.Context, card *ctc.View, entered []*ctc.View) ([]*ctc.View, *protocol.Error) {
	others, err := e.MaybeSame(ctx, card)
	listed := append([]*ctc.View{card}, entered...)
	for _, other := range others {
		v, err := e.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: other})
		if err == nil && !slices.ContainsFunc(listed, func(l *ctc.View) bool { return bytes.Equal(l.Id, v.Id) }) {
			listed = append(listed, v)
		}
	}
	return listed[1+len(entered):], err
}

// ContactRows checks the newest looks conversations of a contact and returns those that the caller may read, newest first and not more
// than most. Conversations that cannot be read are left out. If this leaves none, it returns the first error that may go away when
// the client tries again.
func (x *Exec) ContactRows(ctx context.Context, v *ctc.View, most, looks int) ([]protocol.Row, *protocol.Error) {
	out, failed := []protocol.Row{}, (*protocol.Error)(nil)
	mayRead := x.readerOf(ctx, v)
	for i := len(v.Conversations) - 1; i >= max(0, len(v.Conversations)-looks) && len(out) < most; i-- {
		c, err := x.LoadConversation(ctx, id.FromBytes(v.Conversations[i].Conversation))
		if c.GetDeletedAt() != 0 {
			continue // also for supervisors, who find it among the deleted ones
		}
		if err == nil {
			err = mayRead(c)
		}
		if err == nil {
			out = append(out, x.RowOf(ctx, c))
		} else if failed == nil {
			failed = Passing(err)
		}
	}
	if len(out) > 0 {
		failed = nil
	}
	return out, failed
}
