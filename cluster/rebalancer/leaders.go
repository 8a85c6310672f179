package rebalancer

import (
	"slices"

	"parley/cluster/placement"
	"parley/cluster/replica"
	"parley/engine/id"
)

// handOver transfers the leadership of a shard to the node that should have it, if that node is currently able to lead.
func (s *Rebalancer) handOver(g *observation, plan *placement.Plan, shard uint16) bool {
	leaves := !plan.Leads(s.self) // this node is being drained, or its clock is wrong
	if !leaves && g.now.Sub(s.ledFrom[shard]) < steady {
		return false
	}
	p, looked := s.opts.Host.Progress(shard)
	if !looked {
		return false
	}
	fit := func(node id.ID) bool {
		m, known := g.members[node]
		if !known || !m.Alive || g.now.Sub(m.Since) < steady || !plan.Leads(node) {
			return false
		}
		if m.Newest < s.opts.Newest && !leaves {
			return false // another node may have transferred the shard to this one because it could not read an entity; see pass
		}
		return follows(&p, node)
	}
	to := plan.Leader(shard)
	if to == s.self {
		return false
	}
	if !fit(to) {
		if !leaves {
			return false
		}
		// Every other node is better than this one. The shard's preferred node comes first.
		others := append(slices.Clone(plan.Holders(shard)), g.shards[shard].voters...)
		i := slices.IndexFunc(others, fit)
		if i < 0 {
			return false
		}
		to = others[i]
	}
	return s.transfer(shard, to)
}

func (s *Rebalancer) transfer(shard uint16, to id.ID) bool {
	if err := s.opts.Host.Transfer(shard, to); err != nil {
		return false // this node does not lead the shard any more
	}
	s.opts.Logger.Debug("leader handed over", "shard", shard, "node", to.String())
	return true
}

// follows reports whether a node has a vote in a shard and is close behind its leader.
func follows(p *replica.Progress, node id.ID) bool {
	for _, r := range p.Replicas {
		if r.Node == node {
			return !r.Learner && r.Active && r.Lag <= closeBy
		}
	}
	return false
}
