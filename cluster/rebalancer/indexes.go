package rebalancer

import (
	"slices"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// unindexed returns the shards about which this node could not answer a query.
func (s *Rebalancer) unindexed() (set member.ShardSet) {
	for shard := range s.opts.Host.Shards() {
		if !s.opts.Indexed(shard) {
			set.Add(shard)
		}
	}
	return set
}

// indexed reports whether the indexes of a node have caught up with a shard.
func (g *observation) indexed(shard uint16, node id.ID) bool {
	m, known := g.members[node]
	return known && !m.Unindexed.Has(shard)
}

// Indexed reports whether the indexes of a node had caught up with a shard at the last step.
func (s *Rebalancer) Indexed(shard uint16, node id.ID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.seen.indexed(shard, node)
}

// yield transfers a shard that this node leads without complete indexes to a replica that has them.
func (s *Rebalancer) yield(g *observation, plan *placement.Plan, shard uint16) bool {
	if g.indexed(shard, s.self) || g.now.Sub(s.began) < steady { // a node that starts needs a moment to open them
		return false
	}
	others := slices.DeleteFunc(slices.Clone(preference(g, plan, shard)), func(node id.ID) bool {
		// An older node would give the shard back, or may be unable to read it.
		return !g.indexed(shard, node) || g.members[node].Newest < s.opts.Newest
	})
	if len(others) == 0 {
		return false
	}
	p, looked := s.opts.Host.Progress(shard)
	i := slices.IndexFunc(others, func(node id.ID) bool { return g.mayLead(plan, &p, node) })
	if !looked || i < 0 {
		return false
	}
	s.busy = g.now
	return s.transfer(shard, others[i])
}

// reliesOnOne reports whether only one other voter of a shard has its indexes, so that a rolling restart must wait
// for those of this node. If that node is rebuilding too, as all are after a restore, nothing is gained by waiting.
func (s *Rebalancer) reliesOnOne(l reportedLeader, members map[id.ID]member.Member, reports []Report) bool {
	var indexed []id.ID
	for _, r := range l.Replicas {
		if m := members[r.Node]; r.Node != s.self && !r.Learner && m.Alive && !m.Unindexed.Has(l.Shard) {
			indexed = append(indexed, r.Node)
		}
	}
	if len(indexed) != 1 || s.opts.Indexed(l.Shard) {
		return false
	}
	return !slices.ContainsFunc(reports, func(r Report) bool { return r.Node == indexed[0] && r.rebuilds() })
}
