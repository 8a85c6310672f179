package rebalancer_test

import (
	"slices"
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/replica"
)

// As soon as a node with an empty disk is not behind, it must be able to stand in for another one.
func TestANewDiskIsBehindUntilItVotes(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, lost := w.add("a"), w.add("b"), w.add("c")
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, lost) })
		lost.kill()
		w.tell(lost, func(m *member.Member) { m.Alive, m.Replaced = false, true })
		w.pass(5 * time.Second)
		c := w.add("c")
		behind := func(n *node) int {
			count, _ := n.rebalancer.Behind(w.t.Context(), n.asks)
			return count
		}
		w.pass(time.Second)
		if old, fresh := behind(a), behind(c); old != 0 || fresh != held {
			w.t.Fatalf("a is behind in %d shards and c in %d, want 0 and %d", old, fresh, held)
		}
		w.until("caught up", time.Minute, func() bool { return behind(c) == 0 })
		w.pass(100 * time.Millisecond) // until it has applied what the leaders have
		for shard := range uint16(held) {
			if all, err := c.host.Members(shard); !slices.ContainsFunc(all, func(m replica.Member) bool { return m.Node == c.id && !m.Learner }) {
				w.t.Errorf("shard %d has %+v, %v", shard, all, err)
			}
		}
		d := w.add("d")
		if w.pass(time.Second); behind(d) != 0 {
			w.t.Error("a fourth node, which no shard needs, is behind")
		}
	})
}
