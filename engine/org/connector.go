package org

import (
	"bytes"
	"time"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/id"
)

// maxReplyWindow is the longest reply window that a channel can declare.
const maxReplyWindow = 365 * 24 * time.Hour

// validConnector checks a messaging channel. An inbox has at most one, and its inbox and kind never change, because the identifiers of its
// customers would mean other people.
//
// Errors: entity.ErrInvalid with the field, ErrInboxArchived.
func (m *Machine) validConnector(i *centre.Integration) error {
	c, config := i.GetConnector(), m.Config()
	inbox, limits := id.FromBytes(c.Inbox), c.Capabilities
	old, present := config.Channel(i.Id).GetConnector(), config.ChannelOf(inbox)
	switch {
	case config.Inbox(inbox) == nil, present != nil && !bytes.Equal(present.Id, i.Id), old != nil && present == nil:
		return entity.Invalid("inbox")
	case config.Inbox(inbox).Archived:
		return ErrInboxArchived
	case !channel.Of(c.Kind).Messaging, old != nil && old.Kind != c.Kind:
		return entity.Invalid("kind")
	case c.Kind == channel.API.Via && i.Url == "":
		return entity.Invalid("url")
	case (c.Kind == channel.WhatsApp.Via) != (c.Whatsapp != nil):
		return entity.Invalid("whatsapp")
	case c.Whatsapp != nil && config.WhatsAppChannel(c.Whatsapp.PhoneNumberId) != nil && config.WhatsAppChannel(c.Whatsapp.PhoneNumberId) != present:
		return entity.Invalid("phone_number_id")
	case limits == nil:
	case limits.MaxLength != nil && *limits.MaxLength == 0:
		return entity.Invalid("max_length")
	case limits.GetMaxFileBytes() < 0:
		return entity.Invalid("max_file_bytes")
	case limits.WindowMs < 0 || limits.WindowMs > maxReplyWindow.Milliseconds():
		return entity.Invalid("window_ms")
	}
	return nil
}
