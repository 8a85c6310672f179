package shardactor

import (
	"iter"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
)

// Change describes the difference between two configurations for the actors.
type Change struct {
	agents []id.ID // agents who are new, or whose view, state for a distributor or work may be affected
	known  []id.ID // those of them that existed before
	routes bool    // waiting conversations may be served by other queues

	integrations []id.Ref // those that existed before and have changed
}

// Compare compares two configurations. It is called once for the whole node. If every shard compared all agents, creating a
// thousand agents one after the other would be slow.
func Compare(old, now *centre.Config) *Change {
	diff := centre.Diff(old, now)
	x := &Change{routes: diff.Serving || len(diff.Queues)+len(diff.Inboxes) > 0}
	for a := range affectedAgents(old, now, diff) {
		x.agents = append(x.agents, a)
		if old.Agents[a] != nil {
			x.known = append(x.known, a)
		}
	}
	for i, before := range old.Integrations {
		if now.Integrations[i] != before {
			x.integrations = append(x.integrations, before.Ref())
		}
	}
	return x
}

// affectedAgents returns the agents whose account, capacity or order in a queue has changed.
func affectedAgents(old, now *centre.Config, diff centre.Changes) map[id.ID]bool {
	affected := map[id.ID]bool{}
	add := func(agents ...id.ID) {
		for _, a := range agents {
			affected[a] = true
		}
	}
	add(diff.Agents...)
	for _, q := range diff.Queues {
		if old.QueueLimit(q) != now.QueueLimit(q) || old.Queue(q).GetStrategy() != now.Queue(q).GetStrategy() {
			add(now.Members(q)...)
			if old.Queue(q) != nil && !now.Served(q) {
				add(now.Supervisors()...) // they take its conversations
			}
		}
	}
	if diff.Settings || diff.Roles {
		for a := range now.Agents {
			if old.Limit(a) != now.Limit(a) || old.TicketLimit(a) != now.TicketLimit(a) || old.MayReply(a) != now.MayReply(a) {
				add(a)
			}
		}
	}
	return affected
}

// configured applies a new configuration to the distributors of this shard's pools, to agents that may have work that they should
// not have, and to views that depend on the configuration. If x is nil, anything may have changed; this is the case when a shard
// starts, and for the first configuration.
func (s *shardActor) configured(x *Change) {
	if !s.ready {
		if s.blank {
			s.start()
		}
		return
	}
	c := s.lease.host.ShardNode.Config()
	for p := range c.Pools {
		if id.ShardOf(id.Pool, p, s.lease.host.Shards) != s.lease.Shard {
			continue
		}
		if s.pools[p] == nil {
			s.pools[p] = newDistributor(s, p)
		}
		s.pools[p].configure(c, x)
	}
	if x == nil { // the configuration may have changed while the shard had no leader
		s.refreshAgents(maps.Keys(c.Agents))
		return
	}
	s.refreshAgents(slices.Values(x.known))
	if x.integrations != nil {
		s.outbox.retryOn(x.integrations)
	}
}

// refreshAgents wakes those of the agents who belong to this shard, and publishes their views, which contain their limits. Agents who were
// deactivated or removed from a queue release their work. With a higher limit, customers who wait for an agent may return.
func (s *shardActor) refreshAgents(agents iter.Seq[id.ID]) {
	for a := range agents {
		if id.ShardOf(id.Agent, a, s.lease.host.Shards) != s.lease.Shard {
			continue
		}
		ref := id.Ref{Kind: id.Agent, ID: a}
		s.wakes.wakeOutOfTurn(ref)
		if t := s.publisher.topics[ref]; t != nil {
			s.publisher.scheduleView(t)
		}
	}
}
