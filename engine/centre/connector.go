package centre

import "parley/engine/id"

// ChannelOf returns the messaging channel of an inbox, or nil. The copy must be indexed.
func (c *Config) ChannelOf(inbox id.ID) *Integration {
	for _, i := range c.IntegrationsOf(id.Channel) {
		if id.FromBytes(i.GetConnector().Inbox) == inbox {
			return i
		}
	}
	return nil
}

// Channel returns the messaging channel with an id, or nil if it is deleted.
func (c *Config) Channel(channel []byte) *Integration {
	return c.Integration(id.Ref{Kind: id.Channel, ID: id.FromBytes(channel)})
}

// WhatsAppChannel returns the channel of a business phone number, or nil. The copy must be indexed.
func (c *Config) WhatsAppChannel(phoneNumberID string) *Integration {
	for _, i := range c.IntegrationsOf(id.Channel) {
		if w := i.GetConnector().Whatsapp; w != nil && w.PhoneNumberId == phoneNumberID {
			return i
		}
	}
	return nil
}
