package rebalancer

import (
	"slices"

	"parley/cluster/member"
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
		if g.members[node].Newest < s.opts.Newest && !leaves {
			return false // another node may have transferred the shard to this one because it could not read an entity; see pass
		}
		return g.mayLead(plan, &p, node)
	}
	answers := func(node id.ID) bool { return fit(node) && (g.indexed(shard, node) || !g.indexed(shard, s.self)) }
	to := plan.Leader(shard)
	if to == s.self {
		return false
	}
	if !answers(to) {
		if !leaves {
			return false
		}
		others := preference(g, plan, shard)
		i := slices.IndexFunc(others, answers)
		if i < 0 && g.members[s.self].State != member.Leaving { // a node that is about to stop cannot wait for indexes
			i = slices.IndexFunc(others, fit)
		}
		if i < 0 {
			return false
		}
		to = others[i]
	}
	return s.transfer(shard, to)
}

// preference returns the nodes that might lead a shard, those of the plan first.
func preference(g *observation, plan *placement.Plan, shard uint16) []id.ID {
	return slices.Concat(plan.Holders(shard), g.shards[shard].voters)
}

// mayLead reports whether a node could take over the shard with this progress.
func (g *observation) mayLead(plan *placement.Plan, p *replica.Progress, node id.ID) bool {
	m := g.members[node]
	return m.Alive && g.now.Sub(m.Since) >= steady && plan.Leads(node) && follows(p, node)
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
