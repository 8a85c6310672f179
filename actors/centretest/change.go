// Package centretest draws changes of the configuration for property tests.
package centretest

import (
	"maps"

	"pgregory.net/rapid"

	"parley/engine/centre"
	"parley/engine/id"
)

// The objects of the centre.
var (
	Agents = []id.ID{{1, 1}, {1, 2}, {1, 3}, {1, 4}}
	Queues = []id.ID{{2, 1}, {2, 2}, {2, 3}}
	Team   = id.ID{3}
	Role   = id.ID{4}
	Inbox  = id.ID{5}
)

// Centre returns a configuration with all objects except the last agent and the last queue.
func Centre(t *rapid.T) *centre.Config {
	c := &centre.Config{}
	for _, q := range Queues[:len(Queues)-1] {
		putQueue(t, c, q)
	}
	for _, a := range Agents[:len(Agents)-1] {
		putAgent(t, c, a)
	}
	for _, put := range others {
		put(t, c)
	}
	return c.Index()
}

// Change returns the next version, in which one object is new or replaced.
func Change(t *rapid.T, old *centre.Config) *centre.Config {
	c := new(*old)
	switch OneOf(t, "agent", "queue", "other") {
	case "agent":
		putAgent(t, c, OneOf(t, Agents...))
	case "queue":
		putQueue(t, c, OneOf(t, Queues...))
	default:
		OneOf(t, others...)(t, c)
	}
	return c.IndexAfter(old)
}

// OneOf draws one of the values.
func OneOf[T any](t *rapid.T, values ...T) T { return rapid.SampledFrom(values).Draw(t, "") }

func with[T any](objects map[id.ID]*T, i id.ID, o *T) map[id.ID]*T {
	next := map[id.ID]*T{}
	maps.Copy(next, objects)
	next[i] = o
	return next
}

func putAgent(t *rapid.T, c *centre.Config, i id.ID) {
	a := &centre.Agent{Id: i.Bytes(), Name: OneOf(t, "Ana", "Bo"), Role: OneOf(t, centre.Role_AGENT, centre.Role_SUPERVISOR), Limit: OneOf[int32](t, -1, 0, 1),
		Access: OneOf(t, "own_queues", ""), CustomRole: OneOf(t, nil, nil, Role.Bytes()), Deactivated: OneOf(t, false, false, false, true)}
	for _, q := range Queues {
		if c.Queue(q) != nil && OneOf(t, false, true) {
			a.Queues = append(a.Queues, &centre.Member{Queue: q.Bytes()})
		}
	}
	c.Agents = with(c.Agents, i, a)
}

func putQueue(t *rapid.T, c *centre.Config, i id.ID) {
	c.Queues = with(c.Queues, i, &centre.Queue{Id: i.Bytes(), Name: OneOf(t, "Sales", "Support"), Limit: OneOf[int32](t, 0, 1), Misses: OneOf[int32](t, 0, 1),
		Strategy: OneOf(t, "", centre.MostRoom), Fallback: OneOf(t, nil, Queues[0].Bytes()), Archived: OneOf(t, false, false, true)})
}

var others = []func(*rapid.T, *centre.Config){
	func(t *rapid.T, c *centre.Config) {
		c.Settings = &centre.Settings{Limit: OneOf[int32](t, 0, 2), TicketLimit: OneOf[int32](t, 0, 2), OpenConversations: OneOf(t, false, false, true),
			Pause: OneOf(t, nil, &centre.Pause{})}
	},
	func(t *rapid.T, c *centre.Config) {
		c.Roles = with(c.Roles, Role, &centre.CustomRole{Scope: OneOf(t, centre.ScopeOwn, centre.ScopeTeam, centre.ScopeQueues, centre.ScopeAll),
			Permissions: OneOf(t, []string{centre.ReplyPermission}, nil)})
	},
	func(t *rapid.T, c *centre.Config) {
		c.Teams = with(c.Teams, Team, &centre.Team{Id: Team.Bytes(), Members: [][]byte{Agents[0].Bytes(), OneOf(t, Agents[1:3]...).Bytes()},
			Supervisors: [][]byte{OneOf(t, Agents[:3]...).Bytes()}, Archived: OneOf(t, false, false, true)})
	},
	func(t *rapid.T, c *centre.Config) {
		c.Inboxes = with(c.Inboxes, Inbox, &centre.Inbox{Queue: OneOf(t, Queues[:2]...).Bytes()})
	},
}
