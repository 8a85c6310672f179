package rebalancer

import (
	"fmt"
	"slices"

	"parley/cluster/feed"
	"parley/cluster/member"
	"parley/engine/id"
)

// rebuilds reports whether the node rebuilds an index.
func (r *Report) rebuilds() bool {
	return slices.ContainsFunc(r.Consumers, func(c feed.Consumer) bool { return c.Rebuild != nil })
}

// indexRisks counts the shards whose lists and searches are incomplete, or would be after the loss of a node.
type indexRisks struct {
	unindexed map[id.ID]member.ShardSet
	none      int            // shards of which no up-to-date replica is indexed
	only      map[string]int // by name, the shards of which only that node is
}

// countIndexes adds a shard with these up-to-date replicas.
func (b *statusBuilder) countIndexes(l reportedLeader, keep []id.ID) {
	lacks := func(node id.ID) bool { return b.indexes.unindexed[node].Has(l.Shard) }
	if lacks(l.by) {
		b.node(l.by).LeadsUnindexed++
	}
	switch indexed := slices.DeleteFunc(slices.Clone(keep), lacks); {
	case len(indexed) == len(keep):
	case len(indexed) == 0:
		b.indexes.none++
	case len(indexed) == 1:
		b.indexes.only[b.names[indexed[0]]]++
	}
}

// tellIndexes adds the reasons for which the indexes do not allow the loss of a node.
func (b *statusBuilder) tellIndexes() {
	s := &b.s
	if shards := b.indexes.none; shards > 0 {
		s.Stands = append(s.Stands, fmt.Sprintf("%d shards have complete indexes on no node yet", shards))
	}
	for _, n := range s.Nodes {
		if shards := b.indexes.only[n.Name]; shards > 0 {
			s.Stands = append(s.Stands, fmt.Sprintf("%d shards would have incomplete lists and searches without %s", shards, n.Name))
		}
	}
}
