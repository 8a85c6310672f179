// Package centre defines the configuration of a contact centre. Each version is one immutable copy.
package centre

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"parley/engine/id"
	"parley/engine/redact"
	"parley/engine/rules"
	"parley/engine/spelling"
)

// Config is one version of the configuration. It must not be changed. The zero value is an empty centre.
type Config struct {
	Version    uint64 // seq of the org entity's last event
	Settings   *Settings
	Inboxes    map[id.ID]*Inbox
	Queues     map[id.ID]*Queue
	Pools      map[id.ID]*Pool
	Agents     map[id.ID]*Agent
	Teams      map[id.ID]*Team
	Roles      map[id.ID]*CustomRole
	Labels     map[id.ID]*Label
	Attributes map[id.ID]*Attribute
	Identities map[id.ID]*IdentityKey // by inbox; secret
	Mailboxes  map[id.ID]*Mailbox     // by inbox; with secrets
	APIKeys    map[id.ID]*APIKey      // also the revoked ones
	Rules      map[id.ID]*rules.Rule  // and policies; also the deleted ones

	Integrations map[id.ID]*Integration // also the deleted ones; with secrets
	Embeddings   *Embeddings            // with a secret; nil = there is no such server

	SignIn   *SignIn                    // with a secret; nil = the defaults
	Accounts map[id.ID]*ExternalAccount // by agent
	Groups   map[id.ID]*Group           // also the deleted ones

	SecretKeys *SecretKeys // secret; nil = version 1

	logins   map[string]id.ID // by login and by its spelling.Login; nil = not indexed
	staff    staff
	lastDiff agentsDiff
	teamsOf  map[id.ID][]*Team // by member
	active   *rules.Set

	proactive    *rules.Set
	maskers      map[id.ID]*redact.Masker // by inbox
	integrations map[id.Kind][]*Integration

	lastAgentFirst bool // a queue has the setting last_agent_ms
}

// IsLarge reports whether there are too many agents to send all of them to each console.
func (c *Config) IsLarge() bool { return len(c.Agents) > 200 }

// Index prepares the copy for lookups by login name, by queue, by skill and by team, and for ActiveRules. It must be called before a version is shared.
func (c *Config) Index() *Config {
	return c.IndexAfter(&Config{active: c.active, proactive: c.proactive})
}

// IndexAfter is Index with what an earlier version, which may be nil, has prepared for the rules and agents that have not changed.
func (c *Config) IndexAfter(earlier *Config) *Config {
	if earlier == nil {
		earlier = &Config{}
	}
	c.active, c.proactive = rules.NewSet(c.Rules, earlier.active), rules.NewProactiveSet(c.Rules, earlier.proactive)
	c.integrations = indexIntegrations(c.Integrations)
	c.maskers = indexMaskers(c.Inboxes, earlier)
	changed := changedKeys(earlier.Agents, c.Agents)
	c.lastDiff = agentsDiff{earlier.lastDiff.to, new(byte), slices.Clip(changed)}
	c.staff = earlier.indexedStaff().updated(earlier.Agents, c.Agents, changed)
	c.teamsOf = indexTeams(c.Teams, earlier)
	c.logins = indexLogins(c.Agents, earlier, changed)
	c.lastAgentFirst = false
	for _, q := range c.Queues {
		c.lastAgentFirst = c.lastAgentFirst || q.LastAgentMs > 0
	}
	return c
}

// indexLogins returns the agents by login. It shares the index of an earlier version that has the same logins.
func indexLogins(agents map[id.ID]*Agent, earlier *Config, changed []id.ID) map[string]id.ID {
	added := slices.DeleteFunc(slices.Clone(changed), func(a id.ID) bool { return agents[a].GetLogin() == earlier.Agents[a].GetLogin() })
	logins := earlier.logins
	if logins == nil || slices.ContainsFunc(added, func(a id.ID) bool { return earlier.Agents[a] != nil }) {
		logins, added = make(map[string]id.ID, len(agents)), slices.Collect(maps.Keys(agents))
	} else if len(added) > 0 {
		logins = maps.Clone(logins)
	}
	for _, a := range added {
		login := agents[a].Login
		if login != "" {
			logins[login] = a
		}
		// Older releases allowed two logins that differ only in spelling. Each of them is found by its exact spelling.
		if key := spelling.Login(login); key != "" && logins[key].IsZero() {
			logins[key] = a
		}
	}
	return logins
}

// AsksLastAgent reports whether a queue offers new conversations to the customer's last agent first (F64). The copy must be indexed.
func (c *Config) AsksLastAgent() bool { return c.lastAgentFirst }

// fallbacks is the maximum number of queues without members that are followed in a chain of fallbacks.
const fallbacks = 8

// Serving returns the queue that serves the conversations of a queue: the queue itself if it has members, otherwise the queue
// of its overflow or its fallback, and so on. It returns zero if none of them has members.
func (c *Config) Serving(queue id.ID) id.ID {
	for range fallbacks {
		if c.Served(queue) && c.Queues[queue] != nil {
			return queue
		}
		queue = cmp.Or(c.OverflowWithoutMembers(queue), id.FromBytes(c.Queues[queue].GetFallback()))
	}
	return id.ID{}
}

// Inbox returns the inbox with the given id, or nil if there is none.
func (c *Config) Inbox(i id.ID) *Inbox { return c.Inboxes[i] }

// HasSeveralInboxes reports whether more than one inbox serves customers.
func (c *Config) HasSeveralInboxes() bool {
	serving := 0
	for _, inbox := range c.Inboxes {
		if inbox.ServesCustomers() {
			serving++
		}
		if serving > 1 {
			return true
		}
	}
	return false
}

// Queue returns the queue with the given id, or nil if there is none.
func (c *Config) Queue(i id.ID) *Queue { return c.Queues[i] }

// Agent returns the agent with the given id, or nil if there is none.
func (c *Config) Agent(i id.ID) *Agent { return c.Agents[i] }

// ByLogin returns the agent with the given login name, or nil if there is none. Different spellings that look the same to people
// are treated as equal.
func (c *Config) ByLogin(login string) *Agent {
	if c.logins == nil {
		c = (&Config{Agents: c.Agents}).Index()
	}
	for _, key := range [...]string{strings.ToLower(strings.TrimSpace(login)), spelling.Login(login)} {
		if a, found := c.logins[key]; found {
			return c.Agents[a]
		}
	}
	return nil
}

// PoolOf returns the pool of a queue, or zero if the queue is unknown.
func (c *Config) PoolOf(queue id.ID) id.ID {
	if q := c.Queues[queue]; q != nil {
		return id.FromBytes(q.Pool)
	}
	return id.ID{}
}

// Shard returns the shard of an entity in a cluster with this many shards. A queue is in the shard of its pool. The result is false for an unknown queue.
func (c *Config) Shard(r id.Ref, shards uint16) (uint16, bool) {
	if r.Kind != id.Queue {
		return id.ShardOf(r.Kind, r.ID, shards), true
	}
	p := c.PoolOf(r.ID)
	return id.ShardOf(id.Pool, p, shards), !p.IsZero()
}

// QueueLimit returns how many units of the queue one agent may hold at once, or NoLimit if the queue has no limit.
func (c *Config) QueueLimit(queue id.ID) int {
	if l := c.Queues[queue].GetLimit(); l > 0 {
		return int(l)
	}
	return NoLimit
}

// NoLimit is the result of QueueLimit for a queue without a limit.
const NoLimit = 1 << 30

// IsAdministrator reports whether an agent or a program may change the configuration.
func (c *Config) IsAdministrator(who id.ID) bool {
	a := c.Principal(who)
	return a != nil && !a.Deactivated && a.Role == Role_ADMINISTRATOR
}

// Serves reports whether the agent is a member of the queue, and returns the agent's rank in it (1 = first).
func (c *Config) Serves(agent, queue id.ID) (rank int, ok bool) {
	a := c.Agents[agent]
	if a == nil || a.Deactivated {
		return 0, false
	}
	for _, m := range a.Queues {
		if id.FromBytes(m.Queue) == queue {
			return max(1, int(m.Rank)), true
		}
	}
	return 0, false
}
