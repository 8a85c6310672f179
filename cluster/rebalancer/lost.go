package rebalancer

import (
	"slices"

	"parley/cluster/journal"
	"parley/cluster/member"
	"parley/engine/id"
)

// Lost returns the records of the other nodes in a stopped store, sorted by name, and the rows that mark all of them as replaced.
// A cluster that is recovered from this node needs both.
func Lost(load Loader, self id.ID) (nodes []member.Record, rows []journal.Row, err error) {
	known, err := readRecords(load)
	if err != nil {
		return nil, nil, err
	}
	for node, k := range known.nodes {
		if node == self || k.Replaced {
			continue
		}
		nodes = append(nodes, member.Record{ID: node, Name: k.Name, Link: k.Link, Gossip: k.Gossip, Newest: k.Newest})
		k.Replaced = true
		rows = append(rows, nodeIs(node, k))
	}
	slices.SortFunc(nodes, func(a, b member.Record) int { return slices.Compare([]byte(a.Name), []byte(b.Name)) })
	return nodes, rows, nil
}

// WithoutNodes returns the rows that delete the records of nodes from a store. A cluster that is created from a backup has none
// of these nodes.
func WithoutNodes(load Loader) (rows []journal.Row, err error) {
	known, err := readRecords(load)
	for node := range known.nodes {
		rows = append(rows, journal.Row{Sub: journal.SubRows, Rest: slices.Concat(nodeRow, node[:]), Delete: true})
	}
	return rows, err
}
