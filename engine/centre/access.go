package centre

import (
	"slices"

	"parley/engine/id"
)

// Values of an agent's access. Programs and data folders that do not know the setting leave it empty, which means all queues, so
// that supervisors and administrators keep the access that they had before the setting existed.
const (
	allQueues = "all_queues"
	ownQueues = "own_queues"
)

// Sees reports whether a person may read the conversations of a queue without taking part in them (docs/internals/rules.md 2.5). This is
// the case for members, for supervisors with access to all queues, and for everybody if the centre opens its conversations to all
// agents. A program sees the queues of its key. For a person with a custom role only its scope counts.
func (c *Config) Sees(agent, queue id.ID) bool {
	a := c.Agents[agent]
	if a == nil {
		return c.APIKeys[agent].Covers(queue)
	}
	if a.Deactivated {
		return false
	}
	if r := c.CustomRoleOf(a); r != nil {
		_, member := c.Serves(agent, queue)
		return r.Scope == ScopeAll || r.Scope == ScopeQueues && member
	}
	if c.Settings.GetOpenConversations() {
		return true
	}
	if _, member := c.Serves(agent, queue); member {
		return true
	}
	return c.SeesAll(a)
}

// SeesEveryQueue reports whether a person or a program sees all queues, also those that are created later.
func (c *Config) SeesEveryQueue(agent id.ID) bool {
	return c.Sees(agent, id.ID{}) // nobody is a member of the zero id
}

// UnseenQueues returns the queues that nobody serves and no person sees, in no order.
func (c *Config) UnseenQueues() (unseen []id.ID) {
	if slices.ContainsFunc(c.Supervisors(), c.SeesEveryQueue) {
		return nil // the usual case, in which the other agents need not be read
	}
	for agent := range c.Agents {
		if c.SeesEveryQueue(agent) {
			return nil
		}
	}
	for queue := range c.Queues {
		sees := func(agent id.ID) bool { return c.Sees(agent, queue) }
		if !c.Served(queue) && !slices.ContainsFunc(c.Members(queue), sees) {
			unseen = append(unseen, queue)
		}
	}
	return unseen
}

// Manages reports whether a person or a program may change what the agents of a queue share. Supervisors of the queue and administrators may
// do so.
func (c *Config) Manages(agent, queue id.ID) bool {
	a := c.Principal(agent)
	if a == nil || a.Deactivated || !a.Leads() || c.Queues[queue] == nil || c.CustomRoleOf(a).HidesQueues() {
		return false
	}
	_, member := c.Serves(agent, queue)
	return member || c.APIKeys[agent].Covers(queue) || c.SeesAll(a) || a.Role == Role_ADMINISTRATOR
}

// ManagesAll reports whether a person or a program manages every queue, also those that are created later.
func (c *Config) ManagesAll(agent id.ID) bool {
	a := c.Principal(agent)
	return a.Leads() && !a.Deactivated && (c.SeesAll(a) || a.Role == Role_ADMINISTRATOR)
}

// Supervises reports whether a person or a program may act for another agent: an administrator, a supervisor of one of the agent's teams, or
// a supervisor with access to all queues or to one that the agent serves.
func (c *Config) Supervises(by, agent id.ID) bool {
	return c.ManagesAll(by) || c.SupervisesMember(by, agent) ||
		slices.ContainsFunc(c.Agent(agent).GetQueues(), func(m *Member) bool { return c.Manages(by, id.FromBytes(m.Queue)) })
}

// Takes reports whether a person who sees a queue may take its conversations. Members may do so, and supervisors with access
// to all queues while the queue has no members.
func (c *Config) Takes(agent, queue id.ID) bool {
	_, member := c.Serves(agent, queue)
	a := c.Agent(agent)
	return (member || a.Leads() && c.SeesAll(a) && !c.Served(queue)) && c.CustomRoleOf(a).Replies()
}

// SeesAll reports whether a principal has access to all queues: as a supervisor or administrator, or by a custom role.
func (c *Config) SeesAll(a *Agent) bool {
	if r := c.CustomRoleOf(a); r != nil {
		return r.Scope == ScopeAll
	}
	return a.Leads() && a.Access != ownQueues
}

// Leads reports whether a person is a supervisor or an administrator.
func (a *Agent) Leads() bool { return a.GetRole() >= Role_SUPERVISOR }
