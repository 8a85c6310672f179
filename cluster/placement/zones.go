package placement

import "slices"

// zones limits how many replicas of a shard are in one zone. The zero value has no limit.
type zones struct {
	of   []int // by node: its zone, as the position of the zone's first node
	size []int // by zone: the number of its nodes
	most int   // replicas of a shard in one zone
}

// newZones returns the lowest limit with which a shard finds nodes for all of its copies: one replica in each of three or more
// zones, and two in each of two. names are the zones of the nodes. A node without a zone is alone in one.
func newZones(names []string, copies int) zones {
	z := zones{of: everybody(len(names)), size: make([]int, len(names))}
	for n, name := range names {
		if name != "" {
			z.of[n] = slices.Index(names, name)
		}
		z.size[z.of[n]]++
	}
	for places := 0; places < copies; {
		z.most++
		for _, size := range z.size {
			if size >= z.most {
				places++
			}
		}
	}
	return z
}

// admits reports whether a shard on these nodes may have one more, after it has left the node from; -1: none.
func (z zones) admits(has []int, from, to int) bool {
	if z.most == 0 {
		return true
	}
	there := 0
	for _, n := range has {
		if n != from && z.of[n] == z.of[to] {
			there++
		}
	}
	return there < z.most
}

// share says that a number of nodes divide a number of each shard's copies among themselves.
type share struct{ copies, nodes int }

// shares returns the share of each of the columns of a match. All nodes get equal parts of all, except in a zone that would exceed
// its limit that way: its nodes divide the limit, and the others divide the rest.
func (z zones) shares(columns int, all share) []share {
	sizes := slices.Sorted(slices.Values(z.size))
	limited := columns + 1 // zones of at least this size
	for _, size := range slices.Backward(sizes) {
		if size*all.copies > z.most*all.nodes {
			limited, all = size, share{all.copies - z.most, all.nodes - size}
		}
	}
	each := slices.Repeat([]share{all}, columns)
	for n, zone := range z.of {
		if z.size[zone] >= limited {
			each[n] = share{z.most, z.size[zone]}
		}
	}
	return each
}
