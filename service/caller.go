// Package service has what all commands share: callers, permissions, scope, and the rows of the table. It knows no transport: WebSocket,
// REST and the channels call it, so the same checks apply to all. The commands are in the packages below it.
package service

import (
	"net/netip"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/service/wire"
)

// Role is the role of a caller. The roles of agents are ordered: each may do what those before it may do.
type Role uint8

// The roles. Nobody has not signed in.
const (
	Nobody Role = iota
	Customer
	Agent
	Supervisor
	Administrator
)

var roleWords = []string{"nobody", "customer", "agent", "supervisor", "administrator"}

// String is the role's word in the protocol.
func (r Role) String() string { return roleWords[r] }

// RoleOf reads a role's word; Nobody for any other.
func RoleOf(word string) Role { return Role(max(0, slices.Index(roleWords, word))) }

// Caller is the authenticated sender of a command: a customer, an agent or a program.
type Caller struct {
	Role      Role
	ID        id.ID          // contact, agent or API key
	Key       *centre.APIKey // of a program; nil for a person
	Inbox     id.ID          // of a customer
	Session   id.ID          // live session, zero over REST
	TokenHash []byte         // of an agent's session token
	Since     int64          // when the agent has signed in with it, unix ms; 0 = not known
	Until     int64          // when that token ends unless it is used, unix ms; 0 = never (customers)
	Address   netip.Addr     // as limits count it
	Device    id.ID          // of a customer: derived from the browser's secret, and the same in every inbox
	Network   id.ID          // of a customer: derived from the address, which is not stored
	Version   uint64         // of the agent in which the token was found; an older view does not show whether the token has ended

	CustomRole    *centre.CustomRole // of an agent who has one
	Deactivations uint32             // of an agent, when the token was checked
}

// Author is the caller as the engine sees it.
func (c *Caller) Author() event.Author {
	switch {
	case c.Role == Customer:
		return event.Customer(c.ID)
	case c.IsBot():
		return event.Bot(c.ID)
	case c.Key != nil:
		return event.Program(c.ID)
	}
	return event.Agent(c.ID)
}

// Ended reports whether the caller's token has expired.
func (c *Caller) Ended(now time.Time) bool { return c.Until > 0 && now.UnixMilli() >= c.Until }

// Revoked reports whether the caller's key was revoked, or the agent was deactivated since the token was checked.
// A later reactivation does not change the answer. The caller must be an agent or a program.
func (c *Caller) Revoked(config *centre.Config) bool {
	a := config.Principal(c.ID)
	return a == nil || a.Deactivated || a.Deactivations > c.Deactivations
}

// Kind is the kind of the caller's entity.
func (c *Caller) Kind() id.Kind {
	if c.Role == Customer {
		return id.Contact
	}
	return id.Agent
}

// Own is the caller's own entity.
func (c *Caller) Own() id.Ref { return id.Ref{Kind: c.Kind(), ID: c.ID} }

// FollowedConversation is a conversation that the caller follows. Volatile commands use it to check permissions and to
// translate positions without a request to the backend.
type FollowedConversation interface {
	// Peek reports whether the inbox allows agents to see text while it is typed.
	Peek() bool
	// Inbox returns the inbox of the conversation, or zero while that is not known.
	Inbox() id.ID
	// Viewing tells the other agents that the caller has the conversation on the screen, until the caller ends it or goes.
	Viewing(on bool, session id.ID)
	// Seq and Pub translate a position to the numbering of the other audience: the last event that is not after it. They return
	// false if the position has to be read from the log.
	Seq(pub uint64) (uint64, bool)
	Pub(seq uint64) (uint64, bool)
}

// StaffRoles are the built-in roles of agents by their words in the protocol.
var StaffRoles = map[string]centre.Role{"agent": centre.Role_AGENT, "supervisor": centre.Role_SUPERVISOR, "administrator": centre.Role_ADMINISTRATOR}

// IsBot reports whether the caller is a bot. The caller's id is then that of the bot.
func (c *Caller) IsBot() bool { return c.Key.OfBot() }

// IsChannel reports whether the caller is the connector of a messaging channel. The caller's id is then that of the channel.
func (c *Caller) IsChannel() bool { return c.Key.GetUse() == centre.KeyUse_OF_CHANNEL }

// ProgramOf returns the caller who uses an API key.
func ProgramOf(k *centre.APIKey) Caller {
	return Caller{Role: RoleOf(wire.RoleWord(k.Role)), ID: id.FromBytes(k.Id), Key: k}
}

// Masked reports whether the contact details of customers are hidden from the caller, who may be nil.
func (c *Caller) Masked() bool { return c != nil && c.CustomRole.GetMaskContacts() }

// Reader returns the reader for which wire.Project renders what the caller gets. A caller who is nil
// or has not signed in gets no more than a customer.
func (c *Caller) Reader() centre.Reader {
	switch {
	case c == nil:
		return centre.CustomerReader
	case c.Key != nil:
		return centre.ProgramReader
	case c.Role < Agent:
		return centre.CustomerReader
	case c.Masked():
		return centre.MaskedReader
	}
	return centre.AgentReader
}
