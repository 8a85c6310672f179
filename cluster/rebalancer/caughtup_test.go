package rebalancer_test

import (
	"slices"
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/cluster/replica"
)

// As soon as a node with an empty disk is not behind, it must be able to stand in for another one.
func TestANewDiskIsBehindUntilItVotes(t *testing.T) {
	t.Run("old name", func(t *testing.T) { newDiskIsBehind(t, "c") })
	t.Run("new name", func(t *testing.T) { newDiskIsBehind(t, "x") })
}

func newDiskIsBehind(t *testing.T, name string) {
	inBubble(t, func(w *world) {
		a, b, lost := w.add("a"), w.add("b"), w.add("c")
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, lost) })
		lost.kill()
		w.tell(lost, func(m *member.Member) { m.Replaced = name == lost.name })
		w.pass(5 * time.Second)
		c := w.add(name)
		behind := func(n *node) int {
			count, _ := n.rebalancer.Behind(w.t.Context(), n.asks)
			return count
		}
		w.pass(time.Second)
		if old, fresh := behind(a), behind(c); old != 0 || fresh != held {
			w.t.Fatalf("a is behind in %d shards and c in %d, want 0 and %d", old, fresh, held)
		}
		w.until("caught up", 2*time.Minute, func() bool { return behind(c) == 0 })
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

// Gossip says that c is alive, but it follows no leader.
func TestANewLeaderDoesNotHideAReplicaThatIsBehind(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.add("a"), w.add("b"), w.add("c")
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
		c.stop()
		w.pass(5 * time.Second)
		from, to := a, b
		if b.host.Term(1) != 0 {
			from, to = b, a
		}
		if err := from.host.Transfer(1, to.id); err != nil {
			w.t.Fatal(err)
		}
		w.until("transferred", time.Second, func() bool { return to.host.Term(1) != 0 })
		if got := to.rebalancer.Status(w.t.Context(), to.asks).Fewer; !slices.Equal(got, []rebalancer.ReplicaCount{{Replicas: 2, Shards: held}}) {
			w.t.Errorf("shards with too few replicas: %+v, want all", got)
		}
	})
}

func TestSurvivorsOfAPartialOutageAreNotBehind(t *testing.T) {
	inBubble(t, func(w *world) {
		all := []*node{w.add("a"), w.add("b"), w.add("c"), w.add("d"), w.add("e")}
		w.until("on five nodes", 2*time.Minute, func() bool { return w.settled(all...) })
		w.pass(30 * time.Second)
		var survivors []*node
		lost := 0
		for _, n := range all {
			if _, err := n.host.Members(1); err == nil && lost < 2 {
				n.kill()
				lost++
			} else {
				survivors = append(survivors, n)
			}
		}
		survivors[0].kill()
		survivors[0].start()
		w.pass(10 * time.Second)
		for _, n := range survivors {
			if behind, unknown := n.rebalancer.Behind(w.t.Context(), n.asks); behind != 0 || unknown == 0 || unknown == held {
				w.t.Errorf("%s is behind in %d shards, and %d have no leader", n.name, behind, unknown)
			}
		}
	})
}
