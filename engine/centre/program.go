package centre

import (
	"slices"

	"parley/engine/event"
	"parley/engine/id"
)

// APIKeys has no settings, because a key is created and revoked but never changed.
var APIKeys = Object{Kind: "api_key", ID: id.APIKey, Since: 4}

// Valid reports whether the key exists and is not revoked. The service checks its expiry.
func (k *APIKey) Valid() bool { return k != nil && k.RevokedAt == 0 }

// Covers reports whether the key is valid for the conversations of a queue. That of a bot is valid for none.
func (k *APIKey) Covers(queue id.ID) bool {
	return k.Valid() && !k.OfBot() && (len(k.Queues) == 0 || slices.ContainsFunc(k.Queues, func(q []byte) bool { return id.FromBytes(q) == queue }))
}

// Principal returns the name, role and access of an agent or of a program's API key, or nil if the id is neither. A program is a member
// of no queue, and a revoked key is deactivated.
func (c *Config) Principal(i id.ID) *Agent {
	if a := c.Agents[i]; a != nil {
		return a
	}
	k := c.APIKeys[i]
	if k == nil {
		return nil
	}
	a := &Agent{Id: k.Id, Name: k.Name, Role: k.Role, Deactivated: !k.Valid()}
	if len(k.Queues) > 0 {
		a.Access = ownQueues
	}
	return a
}

// Staff returns the principal of an active agent or of a program with a valid key, and nil for every other author.
func (c *Config) Staff(by event.Author) *Agent {
	if a := c.Principal(by.ID); by.IsStaff() && a != nil && !a.Deactivated {
		return a
	}
	return nil
}

// Author returns the agent, the program, the bot or the rule that an id belongs to. Events and commands name them by their id alone.
func (c *Config) Author(i id.ID) event.Author {
	switch {
	case c.APIKeys[i].OfBot():
		return event.Bot(i)
	case c.APIKeys[i] != nil:
		return event.Program(i)
	case c.Rules[i] != nil:
		return event.Rule(i)
	}
	return event.Agent(i)
}
