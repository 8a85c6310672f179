package service

import (
	"cmp"
	"context"
	"slices"

	"parley/engine/channel"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// OwnsAddress reports whether an e-mail address is proven to be that of a record. Anybody can type an address
// into a form (F5). It is proven if the site has signed it, or if a message from there has joined a
// conversation of the record, or began it. It may block. Errors: those of the backend.
func (e *Env) OwnsAddress(ctx context.Context, v *ctc.View, address string) (bool, *protocol.Error) {
	if v.EmailProven && v.Email == address {
		return true, nil
	}
	origins := e.Origins()
	for _, l := range slices.Backward(v.Conversations) {
		ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(l.Conversation)}
		c, err := ViewOf[*conv.View](ctx, e.Backend, ref)
		if err != nil {
			return false, err
		}
		if c.GetEmail() != address {
			continue
		}
		origin, err := origins.Of(ctx, c)
		if err != nil {
			return false, err
		}
		if origin == Entered { // its creator could otherwise claim any address that answers
			continue
		}
		proven, err := e.hasMessageFrom(ctx, ref.ID, address)
		if proven || err != nil {
			return proven, err
		}
	}
	return false, nil
}

// hasMessageFrom reports whether the customer of a conversation has written to it from an address.
func (e *Env) hasMessageFrom(ctx context.Context, c id.ID, address string) (found bool, _ *protocol.Error) {
	current := "" // the address of the conversation when the event was written; agents can change it
	failed := backend.EachEvent(ctx, e.Backend, c, false, func(e *event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		p := body.GetPosted()
		current = cmp.Or(
			body.GetStarted().GetEmail(), body.GetKindSet().GetEmail(), body.GetContactSet().GetEmail(), current,
		)
		found = current == address && channel.Of(p.GetVia()).ProvesAddress && p.GetDoubt() == "" &&
			!p.GetNote() && !p.GetPeople().GetInCopy() && !p.GetPeople().Forwarded() &&
			p.GetMergedFrom() == nil // that came from the address of another conversation
		return !found
	})
	if failed != nil {
		return false, Fault(failed)
	}
	return found, nil
}
