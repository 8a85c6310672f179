// Package placement decides which nodes should hold and lead which shard. All functions are pure: every node gets the same
// result from the same members, without asking others.
package placement

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"parley/engine/id"
)

// Copies is the number of replicas of a shard when there are enough nodes.
const Copies = 3

// Node is a node that may hold shards.
type Node struct {
	ID    id.ID
	Zone  string // empty: it is alone in a zone
	Leads bool   // false: it is being drained or its clock is off, so it holds and leads only shards that no other node can
}

// Plan says which nodes should hold and lead each shard.
type Plan struct {
	holders [id.MaxShards][]id.ID // the shard's nodes, the preferred one first
	leads   [id.MaxShards]id.ID
	able    map[id.ID]bool // nodes that may lead
}

// Make returns the plan for a cluster with this many shards and these nodes, in any order. Without nodes, no shard has a holder.
//
// Each shard has its own order of the nodes (rendezvous hashing) and takes the first min(Copies, nodes) of them. A node
// holds no more than Cap shards: a full node keeps those that rank it highest, and the others take their next node.
//
// A shard passes over the nodes of a zone in which it has as many replicas as it must. So the nodes of a small zone may hold
// more than Cap shards.
func Make(shards uint16, nodes []Node) Plan {
	p := Plan{able: map[id.ID]bool{}}
	ids := make([]id.ID, 0, len(nodes))
	zoneOf := map[id.ID]string{}
	for _, n := range nodes {
		if _, twice := p.able[n.ID]; !twice {
			ids = append(ids, n.ID)
		}
		p.able[n.ID], zoneOf[n.ID] = n.Leads, n.Zone
	}
	if len(ids) == 0 {
		return p
	}
	slices.SortFunc(ids, compare)
	copies := min(Copies, len(ids))
	scores := score(shards, ids)
	names := make([]string, len(ids))
	for n, node := range ids {
		names[n] = zoneOf[node]
	}
	held := assign(scores, func(int) []int { return everybody(len(ids)) }, newZones(names, copies), len(ids), copies)
	for shard := range held {
		for _, n := range held[shard] {
			p.holders[shard] = append(p.holders[shard], ids[n])
		}
	}
	p.lead(ids, scores, held)
	return p
}

// assign gives each shard want of its candidates, the preferred one first. The shards are shared by this many nodes.
//
// With few shards, one more is a large part of a node's load. So they are spread as evenly as possible, and shard 0, which has
// almost no load, is not counted. Without zones the plan must not change, because nodes of the previous release compute it too.
func assign(scores [][]uint64, candidates func(shard int) []int, z zones, nodes, want int) (taken [][]int) {
	shards, columns := len(scores), len(scores[0])
	run := func(from, to int, grows bool, most func(share) int) {
		m := &match{zones: z, grows: grows, load: make([][]int, columns)}
		for _, s := range z.shares(columns, share{want, nodes}) {
			m.most = append(m.most, most(s))
		}
		for shard := from; shard < to; shard++ {
			m.add(scores[shard], candidates(shard))
		}
		m.run(want)
		for row := range to - from {
			taken = append(taken, m.taken(row))
		}
	}
	if shards == id.MaxShards {
		run(0, shards, false, func(s share) int { return Cap(id.MaxShards, s.nodes, s.copies) })
		return taken
	}
	run(0, 1, false, func(share) int { return 1 })
	run(1, shards, true, func(s share) int { return (shards - 1) * s.copies / s.nodes })
	return taken
}

// Cap returns the most shards that one of n nodes holds when each shard has this many copies. With id.MaxShards it is 1.1 times
// the mean, rounded up. With fewer it is the mean of the shards of entities, rounded up, and shard 0.
func Cap(shards uint16, n, copies int) int {
	if shards == id.MaxShards {
		return min(id.MaxShards, (11*id.MaxShards*copies+10*n-1)/(10*n))
	}
	return 1 + (int(shards-1)*copies+n-1)/n
}

// lead gives each shard to one of its holders, and no node more than the cap if possible.
func (p *Plan) lead(ids []id.ID, scores [][]uint64, held [][]int) {
	able := 0
	for _, n := range ids {
		if p.able[n] {
			able++
		}
	}
	among := func(shard int) []int {
		return slices.DeleteFunc(slices.Clone(held[shard]), func(n int) bool { return !p.able[ids[n]] })
	}
	for shard, taken := range assign(scores, among, zones{}, max(able, 1), 1) {
		if len(taken) > 0 {
			p.leads[shard] = ids[taken[0]]
		} else {
			p.leads[shard] = p.holders[shard][0] // none of its holders is able to lead
		}
	}
}

// Holders returns the nodes that should hold a shard.
func (p *Plan) Holders(shard uint16) []id.ID { return p.holders[shard] }

// Leader returns the node that should lead a shard; the zero ID when it has no holder.
func (p *Plan) Leader(shard uint16) id.ID { return p.leads[shard] }

// Leads reports whether a node is in the plan and able to lead.
func (p *Plan) Leads(node id.ID) bool { return p.able[node] }

// score ranks the nodes for each shard; a shard prefers nodes with a higher score.
func score(shards uint16, ids []id.ID) [][]uint64 {
	all := make([][]uint64, shards)
	var b [18]byte
	for shard := range all {
		all[shard] = make([]uint64, len(ids))
		for n, node := range ids {
			binary.BigEndian.PutUint16(b[:2], uint16(shard))
			copy(b[2:], node[:])
			sum := sha256.Sum256(b[:])
			all[shard][n] = binary.BigEndian.Uint64(sum[:8])
		}
	}
	return all
}

func everybody(n int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	return all
}

func compare(a, b id.ID) int { return slices.Compare(a[:], b[:]) }
