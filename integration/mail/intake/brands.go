package intake

import (
	"slices"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/integration/mail/text"
)

// tokens returns the conversations that the message names, each once: first those in the
// addresses to which it went, then those in the ids of the messages before it.
func (t *taken) tokens() (all []id.ID) {
	add := func(c id.ID, ok bool) {
		if ok && !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	derive := text.Derive(t.Service.Backend.Derive)
	for _, to := range t.mail.To {
		add(derive.FromAddress(to))
	}
	for _, earlier := range t.mail.References {
		add(derive.FromMessageIDs(earlier))
	}
	return all
}

// leaves reports whether the message is meant for this inbox although it answers a conversation
// of another one. Customers answer an old e-mail and change its recipient.
//
// One mailbox can also receive for several inboxes. So a message stays with the conversation if
// it went to an address of that inbox, and neither To nor Cc names this one.
func (t *taken) leaves(c *conv.View) bool {
	if t.inbox.IsZero() || t.inbox == id.FromBytes(c.Inbox) { // a bounce has no inbox
		return false
	}
	boxes, derive := t.Service.Backend.Config().Mailboxes, text.Derive(t.Service.Backend.Derive)
	box := boxes[id.FromBytes(c.Inbox)]
	isReplyAddress := func(address string) bool {
		of, _ := derive.FromAddress(address)
		return of == id.FromBytes(c.Id)
	}
	receives := box.GetImap() != nil || box.GetPush() != nil
	if !receives && slices.ContainsFunc(normal(t.mail.Addressees), isReplyAddress) {
		return false // no other delivery reaches the conversation
	}
	toConversation := func(address string) bool { return isReplyAddress(address) || box.Owns(address) }
	toThisInbox := func(address string) bool {
		return boxes[t.inbox].Owns(address) && !toConversation(address)
	}
	visible := normal(slices.Concat(t.mail.Addressees, t.mail.Cc))
	return slices.ContainsFunc(visible, toThisInbox) ||
		!slices.ContainsFunc(slices.Concat(visible, t.mail.To), toConversation)
}
