package replica

import (
	"fmt"
	"math"
	"reflect"
	"slices"

	"parley/cluster/journal"
	"parley/engine/id"
)

// calm tells why the cluster has not come to rest, "" when it has: everybody is up, everything asked is answered, the
// members are the wanted ones, all replicas of a shard stand at the same index, and every group is quiet under a leader.
func (w *world) calm() string {
	for _, n := range w.nodes {
		if !n.up || n.frozen {
			return fmt.Sprintf("node %d is down", n.n)
		}
	}
	for _, o := range w.load.ops {
		if !o.acked && !o.rogue {
			return o.String() + " is not acknowledged"
		}
	}
	for f := range w.load.open {
		return fmt.Sprintf("%v, proposed at node %d, has no end", f.op, f.node.n)
	}
	for shard, want := range w.plan.wants {
		if why := w.resting(shard, want); why != "" {
			return why
		}
	}
	if quiet := w.quietGroups(); quiet != simShards {
		return fmt.Sprintf("%d groups have a quiet leader", quiet)
	}
	return ""
}

func (w *world) resting(shard uint16, want []id.ID) string {
	first := w.node(want[0]).store.Group(shard)
	for _, n := range w.nodes {
		g := n.store.Group(shard)
		if !slices.Contains(want, n.id) {
			if g.State == journal.Held || g.State == journal.Waiting {
				return fmt.Sprintf("node %d still has a replica of shard %d", n.n, shard)
			}
			continue
		}
		if g.State != journal.Held {
			return fmt.Sprintf("node %d has no replica of shard %d", n.n, shard)
		}
		if g.Applied != first.Applied || g.Applied != g.Last {
			return fmt.Sprintf("node %d stands at %d of %d in shard %d, another at %d", n.n, g.Applied, g.Last, shard, first.Applied)
		}
		m, err := n.host.Members(shard)
		if err != nil || len(m) != len(want) || slices.ContainsFunc(m, func(m Member) bool { return m.Learner }) {
			return fmt.Sprintf("node %d counts members %v of shard %d", n.n, m, shard)
		}
	}
	return ""
}

// safe checks what must hold of a cluster at rest: every acknowledged op is on every replica exactly once, any other at
// most once, in one order, and all replicas have the same state and the same hash.
func (w *world) safe() {
	for shard := range uint16(simShards) {
		shard += firstShard
		want := w.plan.wants[shard]
		first := w.node(want[0])
		for i := range simEnts {
			ref := id.Ref{Kind: id.Conversation, ID: id.ID{15: byte(1 + i)}}
			l := must(first.store.Load(shard, ref, func([]journal.Row) uint64 { return 0 }))
			w.once(shard, ref, l)
			w.load.history.read(entKey{shard, ref}, w.load.history.tick(), l)
			w.linear(shard, ref)
			for _, other := range want[1:] {
				n := w.node(other)
				if l2 := must(n.store.Load(shard, ref, func([]journal.Row) uint64 { return 0 })); !reflect.DeepEqual(l, l2) {
					w.bad("shard %d, %v: nodes %d and %d differ: %d and %d events, %d and %d keys", shard, ref, first.n, n.n,
						len(l.Events), len(l2.Events), len(l.Keys), len(l2.Keys))
				}
			}
		}
		w.sameFeed(shard, want)
		for _, other := range want[1:] {
			a, b := first.store.Group(shard), w.node(other).store.Group(shard)
			if a.Hash != b.Hash || a.AppliedTerm != b.AppliedTerm {
				w.bad("shard %d: at %d the hash is %x on node %d and %x on node %d", shard, a.Applied, a.Hash, first.n, b.Hash, w.node(other).n)
			}
		}
	}
}

// sameFeed checks that the feed of a shard is the same on all replicas, and has each entry behind its floor that changed an
// entity.
func (w *world) sameFeed(shard uint16, want []id.ID) {
	var first []journal.FeedEntry
	for i, node := range want {
		n := w.node(node)
		floor := n.store.Feed(shard).Floor
		if floor == 0 {
			return // it has not begun
		}
		changes, _, err := n.store.Changes(shard, floor, math.MaxInt)
		if err != nil {
			w.bad("shard %d: feed of node %d: %v", shard, n.n, err)
			return
		}
		if i == 0 {
			first = changes
			ops := map[uint64]uint64{}
			for _, c := range changes {
				ops[c.Index] = opOf(c.Events[0])
			}
			for k, o := range w.load.stream {
				if k[0] == uint64(shard) && k[1] > floor && ops[k[1]] != o {
					w.bad("shard %d: entry %d is %d, and %d in the feed", shard, k[1], o, ops[k[1]])
				}
			}
		} else if !reflect.DeepEqual(changes, first) {
			w.bad("shard %d: the feeds of nodes %d and %d differ: %d and %d entries", shard, w.node(want[0]).n, n.n, len(first), len(changes))
		}
	}
}

func (w *world) once(shard uint16, ref id.Ref, l journal.Loaded) {
	count := map[uint64]int{}
	for i, e := range l.Events {
		count[opOf(e)]++
		if e.Seq != uint64(i+1) {
			w.bad("shard %d, %v: event %d stands at %d", shard, ref, e.Seq, i+1)
		}
	}
	if l.Version != uint64(len(l.Events)) {
		w.bad("shard %d, %v: version %d, %d events", shard, ref, l.Version, len(l.Events))
	}
	for _, o := range w.load.byEnt[entKey{shard, ref}] {
		switch n := count[o.n]; {
		case n > 1:
			w.bad("%v was applied %d times", o, n)
		case n == 0 && o.acked:
			w.bad("%v was acknowledged and is lost", o)
		}
	}
}
