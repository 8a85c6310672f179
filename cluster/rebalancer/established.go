package rebalancer

import (
	"slices"
	"time"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// established remembers the nodes that are part of the plan, so that their restart does not change it. The voters of the local replicas
// show only some of them: of 20 nodes, one in seven shares no shard with this one.
type established struct {
	nodes map[id.ID]bool
	// Until this time every node that appears is taken to be established. A rebalancer that starts beside replicas of an existing cluster sees all
	// nodes for the first time, and must not wait for them as for new ones.
	trustUntil time.Time
}

// look updates the nodes.
func (e *established) look(g *observation, l placement.Limits) {
	if e.nodes == nil {
		e.nodes = map[id.ID]bool{}
		if slices.ContainsFunc(g.shards[:], func(sh shard) bool { return len(sh.voters) > 1 }) {
			e.trustUntil = g.now.Add(steady)
		}
	}
	for node, m := range g.members {
		switch seen := g.now.Sub(m.Since); {
		case m.Alive && m.State != member.Joining && (seen >= l.Settled || g.now.Before(e.trustUntil)):
			e.nodes[node] = true
		case !m.Alive && seen >= l.Gone: // its replicas are replaced, so it is new when it comes back
			delete(e.nodes, node)
		}
	}
}
