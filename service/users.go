package service

import (
	"context"
	"slices"

	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
)

// keyHasInbox reports whether the caller is a program whose key has the queue of an inbox.
func (x *Exec) keyHasInbox(inbox id.ID) bool {
	i := x.Backend.Config().Inbox(inbox)
	return i != nil && x.Caller.Key != nil && x.Caller.Key.Covers(id.FromBytes(i.Queue))
}

// keyHasUser reports whether a card is that of a user of the site of an inbox that the caller's key has. Such a key keeps the card
// current before the customer has a conversation. A card does not store its inbox, but its id is derived from it.
func (x *Exec) keyHasUser(card *ctc.View) bool {
	if x.Caller.Key == nil || card.SiteId == "" {
		return false
	}
	for inbox := range x.Backend.Config().Inboxes {
		imported := &ctc.Address{Channel: conv.Channel_WEB, Inbox: inbox.Bytes(), Id: card.SiteId}
		if x.keyHasInbox(inbox) && (contact.BySiteID(x.Backend.Derive, inbox, card.SiteId) == id.FromBytes(card.Id) ||
			slices.ContainsFunc(card.Addresses, func(a *ctc.Address) bool { return contact.SameAddress(a, imported) })) {
			return true
		}
	}
	return false
}

// MayPutUser decides whether the caller may create or change the card of a user of an inbox's site. card is nil for a new one. It may block.
// Errors: forbidden, and those of the backend.
func (x *Exec) MayPutUser(ctx context.Context, inbox id.ID, card *ctc.View) *protocol.Error {
	switch {
	case x.unscoped():
		return nil
	case !x.keyHasInbox(inbox):
		return protocol.NewError(protocol.Forbidden).Say("This command needs access to all queues, or an API key that has the queue of the inbox.")
	case !HasDetails(card) && len(card.GetConversations()) == 0:
		return nil
	}
	_, err := x.mayReadContact(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(card.Id)})
	if err != nil && err.Code == protocol.NotFound {
		return protocol.NewError(protocol.Forbidden).Say("The conversations of this customer are all deleted, or in queues that the key does not have.")
	}
	return err
}
