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
// current before the customer has a conversation.
func (x *Exec) keyHasUser(card *ctc.View) bool {
	return x.Caller.Key != nil && slices.ContainsFunc(x.SitesOf(card, card.SiteId), x.keyHasInbox)
}

// SitesOf returns the inboxes whose sites have a customer as a user. A card does not store its inbox,
// but its id is derived from it, or an import has given it an address there. Such an address counts
// only if it has the user id importedAs; the empty text stands for any.
func (x *Exec) SitesOf(card *ctc.View, importedAs string) (inboxes []id.ID) {
	if card.SiteId == "" {
		return nil
	}
	for inbox := range x.Backend.Config().Inboxes {
		address := &ctc.Address{Channel: conv.Channel_WEB, Inbox: inbox.Bytes(), Id: importedAs}
		imported := slices.ContainsFunc(card.Addresses, func(a *ctc.Address) bool {
			return contact.SameAddress(a, address)
		})
		if imported || contact.BySiteID(x.Backend.Derive, inbox, card.SiteId) == id.FromBytes(card.Id) {
			inboxes = append(inboxes, inbox)
		}
	}
	return inboxes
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
