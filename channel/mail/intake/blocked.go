package intake

import (
	"bytes"
	"context"
	"errors"
	"slices"

	"parley/actors"
	"parley/engine/bans"
	"parley/engine/contact"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ban"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
)

// blocked reports whether the sender is banned (F31), or the customer whose conversation the message answers. Otherwise it returns the
// sender's muted conversation in this inbox, if there is one: it takes what would begin another one (F30).
func (t *taken) blocked(ctx context.Context, answered *conv.View) (banned bool, muted *conv.View, err error) {
	found, err := t.Backend.View(ctx, bans.All)
	if err != nil {
		return false, nil, err
	}
	all := bans.Follow(found.(*ban.View))
	refused := func(c id.ID) bool { return all.Find(bans.Visitor{Contact: c}, t.Now()) != nil }
	own := contact.ByEmail(t.Backend.Derive, t.from.Address)
	if refused(own) || refused(id.FromBytes(answered.GetContact())) {
		return true, nil, nil
	}
	claimed, err := t.Backend.View(ctx, contact.Claimed(t.Backend.Derive, t.from.Address))
	switch {
	case errors.Is(err, entity.ErrUnknownEntity): // the first message from there
		return false, nil, nil
	case err != nil:
		return false, nil, err
	}
	claims, _ := claimed.(*idn.View) // nil from a node of the release before
	for _, record := range claims.GetContacts() {
		found, err := t.Backend.View(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(record)})
		if errors.Is(err, entity.ErrUnknownEntity) {
			continue
		}
		if err != nil {
			return false, nil, err
		}
		v := found.(*ctc.View)
		silenced, err := t.muted(ctx, v)
		if err != nil {
			return false, nil, err
		}
		banned := refused(id.FromBytes(record))
		if !banned && (silenced == nil || muted != nil) {
			continue
		}
		switch proven, err := t.proven(ctx, v); {
		case err != nil:
			return false, nil, err
		case proven && banned:
			return true, nil, nil
		case proven:
			muted = silenced
		}
	}
	return false, muted, nil
}

// muted returns the muted conversation of a customer in the inbox, or nil.
func (t *taken) muted(ctx context.Context, v *ctc.View) (*conv.View, error) {
	for _, l := range v.Conversations {
		if l.Ended || !bytes.Equal(l.Inbox, t.inbox.Bytes()) {
			continue
		}
		c, err := t.view(ctx, id.FromBytes(l.Conversation))
		if err != nil {
			return nil, err
		}
		if c.GetMuted() {
			return c, nil
		}
	}
	return nil, nil
}

// proven reports whether a record is that of the sender. Anybody can type an address into a form (F5). It is proven if the site has signed it, or
// if an e-mail from there has joined a conversation of the record, or began it.
func (t *taken) proven(ctx context.Context, v *ctc.View) (bool, error) {
	if v.EmailProven && v.Email == t.from.Address {
		return true, nil
	}
	for _, l := range slices.Backward(v.Conversations) {
		conversation := id.FromBytes(l.Conversation)
		c, err := t.view(ctx, conversation)
		if err != nil {
			return false, err
		}
		if c.GetEmail() != t.from.Address {
			continue
		}
		events, err := t.Backend.History(ctx, actors.History{Target: id.Ref{Kind: id.Conversation, ID: conversation}, Public: true, Limit: 1000})
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(events, byEmail) {
			return true, nil
		}
	}
	return false, nil
}

func byEmail(e event.Event) bool {
	body, _ := e.Body.(*conv.Event)
	p := body.GetPosted()
	return p.GetVia() == "email" && p.Doubt == ""
}
