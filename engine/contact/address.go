package contact

import (
	"slices"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// BySiteID returns the contact of the user id that the site of an inbox has signed. derive is the cluster's keyed hash.
func BySiteID(derive func(purpose string, value []byte) id.ID, inbox id.ID, siteID string) id.ID {
	return derive("customer", append(inbox.Bytes(), siteID...)) // must never change
}

// ByAddress returns the contact that is derived from an address, without its alias. An import may have made that card lead to another
// one (ctc.View.Joined). That of a messaging channel has no other purpose: unlike ByExternalID, it needs no channel to be connected.
func ByAddress(derive func(purpose string, value []byte) id.ID, a *ctc.Address) id.ID {
	inbox := id.FromBytes(a.Inbox)
	switch a.Channel {
	case conv.Channel_WEB:
		return BySiteID(derive, inbox, a.Id)
	case conv.Channel_EMAIL:
		return ByEmail(derive, a.Id)
	}
	return derive("contact by imported address", slices.Concat([]byte{byte(a.Channel)}, inbox[:], []byte(a.Id))) // must never change
}

// SameAddress reports whether b says nothing that a does not.
func SameAddress(a, b *ctc.Address) bool {
	has := func(external string) bool { return external == "" || external == a.Id || external == a.Alias }
	return a.Channel == b.Channel && id.FromBytes(a.Inbox) == id.FromBytes(b.Inbox) && has(b.Id) && has(b.Alias)
}
