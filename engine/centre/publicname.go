package centre

import "cmp"

// PublicName returns the name under which the centre appears to the customers of an inbox, which may be nil. It is empty if neither has one.
func (c *Config) PublicName(inbox *Inbox) string {
	return cmp.Or(inbox.GetPublicName(), c.Settings.GetName())
}

// BrandName is PublicName for places that need a name: it falls back to the name of the inbox.
func (c *Config) BrandName(inbox *Inbox) string { return cmp.Or(c.PublicName(inbox), inbox.GetName()) }
