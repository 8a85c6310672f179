package centre

import (
	"cmp"

	"parley/engine/id"
)

// Reader is the kind of recipient for which something is rendered. The zero value gets the least.
type Reader uint8

// The readers.
const (
	CustomerReader Reader = iota // gets aliases and public names
	MaskedReader                 // an agent whose role hides the contact details of customers
	AgentReader
	ProgramReader // an API key, a bot, a webhook or a panel
	Readers       // the number of readers
)

// StaffReader returns the reader that an agent is.
func (c *Config) StaffReader(agent id.ID) Reader {
	if c.MasksContacts(agent) {
		return MaskedReader
	}
	return AgentReader
}

// AgentName returns the name of an agent, who may be nil. Customers get the alias if there is one.
func (r Reader) AgentName(a *Agent) string {
	if r == CustomerReader {
		return cmp.Or(a.GetAlias(), a.GetName())
	}
	return a.GetName()
}

// InboxName returns the name of an inbox, which may be nil. Customers get the public name if there
// is one.
func (r Reader) InboxName(b *Inbox) string {
	if r == CustomerReader {
		return cmp.Or(b.GetPublicName(), b.GetName())
	}
	return b.GetName()
}
