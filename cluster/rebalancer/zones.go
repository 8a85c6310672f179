package rebalancer

import (
	"slices"

	"parley/cluster/member"
	"parley/cluster/placement"
)

// zonesSince is the cluster version from which zones are recorded and planned with. Older nodes plan without them, and would move
// the replicas back.
const zonesSince = 5

// zoneAt returns the zone of a node for the plan and the records of a cluster with this version.
func zoneAt(version int, m member.Member) string {
	if version < zonesSince {
		return ""
	}
	return m.Zone
}

// unsure reports whether the other nodes may have another plan, because they know more about the zones. That happens to a node
// that starts while others are gone: it does not know the zone of a node that only its shards name, nor whether a recorded node
// counts that shares no shard with it. Either changes the shares of all nodes. The doubt ends when those nodes cease to count.
func (g *observation) unsure(places []placement.Member, l placement.Limits) bool {
	if !slices.ContainsFunc(places, func(p placement.Member) bool { return g.members[p.ID].Zone != "" }) {
		return false
	}
	if g.version < zonesSince {
		return g.version == 0
	}
	return slices.ContainsFunc(places, func(p placement.Member) bool {
		_, known := g.members[p.ID]
		return !p.Alive && !p.Out && g.now.Sub(p.Since) < l.Gone && !(known && p.Holds)
	})
}
