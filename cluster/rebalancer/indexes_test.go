package rebalancer_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/replica"
	"parley/engine/id"
)

// indexed stands for the feed: a node has the indexes of the shards that it holds, unless it is rebuilding.
func (n *node) indexed(shard uint16) bool {
	_, err := n.host.Members(shard)
	return err == nil && !n.rebuilding.Load()
}

// SetUnindexed works as if gossip took no time.
func (o ownView) SetUnindexed(shards member.ShardSet) {
	if o.member(o.self.id).Unindexed != shards {
		o.tell(o.self, func(m *member.Member) { m.Unindexed = shards })
	}
}

func (w *world) member(node id.ID) member.Member {
	v, _ := w.View()
	for _, m := range v.Members {
		if m.ID == node {
			return m
		}
	}
	return member.Member{}
}

// addRebuilding starts a node whose indexes stay incomplete until the test ends that.
func (w *world) addRebuilding(name string) *node {
	n := w.add(name)
	n.rebuilding.Store(true)
	return n
}

// voters returns the nodes that vote in a shard according to its leader; none if it has no leader.
func (w *world) voters(shard uint16) (all []*node) {
	for _, leader := range w.nodes {
		if leader.links == nil || leader.host.Term(shard) == 0 {
			continue
		}
		members, _ := leader.host.Members(shard)
		return slices.DeleteFunc(slices.Clone(w.nodes), func(n *node) bool {
			return !slices.ContainsFunc(members, func(m replica.Member) bool { return m.Node == n.id && !m.Learner })
		})
	}
	return nil
}

// always checks a condition again and again for some time.
func (w *world) always(what string, during time.Duration, ok func() bool) {
	w.t.Helper()
	for end := time.Now().Add(during); time.Now().Before(end); w.pass(20 * time.Millisecond) {
		if !ok() {
			w.t.Fatalf("not always: %s", what)
		}
	}
}

func (n *node) stands() string {
	return strings.Join(n.rebalancer.Status(n.w.t.Context(), n.asks).Stands, "; ")
}

func TestAReplacementVotesAtOnceAndLeadsOnlyWithItsIndexes(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, lost := w.add("a"), w.add("b"), w.add("c")
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, lost) })
		lost.kill()
		w.tell(lost, func(m *member.Member) { m.Replaced = true })
		c := w.addRebuilding("c")
		w.always("c leads nothing", time.Minute, func() bool { return c.leads() == 0 })
		if behind, _ := c.rebalancer.Behind(w.t.Context(), c.asks); behind != 0 || a.stands() != "" {
			t.Errorf("two nodes have all indexes, but c is behind in %d shards, and %q", behind, a.stands())
		}
		b.kill()
		w.always("c wins no election", 10*time.Second, func() bool { return c.leads() == 0 })
		b.rebuilding.Store(true)
		b.start()
		w.always("a leads all", 20*time.Second, func() bool { return a.leads() == held })
		if want := "8 shards would have incomplete lists and searches without a"; a.stands() != want {
			t.Errorf("status %q, want %q", a.stands(), want)
		}
		if behind, _ := b.rebalancer.Behind(w.t.Context(), b.asks); behind != held {
			t.Errorf("b is behind in %d shards, so a rolling restart would go on to a", behind)
		}
		b.rebuilding.Store(false)
		c.rebuilding.Store(false)
		w.until("all lead their share", time.Minute, func() bool { return w.settled(a, b, c) })
	})
}

func TestALeaderWithoutIndexesYields(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.add("a"), w.add("b"), w.add("c")
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
		w.pass(time.Minute)
		c.rebuilding.Store(true)
		w.until("c leads nothing", 2*time.Second, func() bool { return a.leads()+b.leads() == held })
		w.always("it stays so", 20*time.Second, func() bool { return c.leads() == 0 })
		a.rebuilding.Store(true)
		b.rebuilding.Store(true)
		w.until("equals lead their share", time.Minute, func() bool { return w.settled(a, b, c) })
		if want := "8 shards have complete indexes on no node yet"; a.stands() != want {
			t.Errorf("status %q, want %q", a.stands(), want)
		}
	})
}

func TestGrowingKeepsTheReplicasWithIndexes(t *testing.T) {
	for _, before := range []int{1, 3} {
		inBubble(t, func(w *world) {
			names := []string{"a", "b", "c", "d", "e", "f"}
			for _, name := range names[:before] {
				w.add(name)
			}
			old := slices.Clone(w.nodes)
			w.until("settled", time.Minute, func() bool { return w.settled(old...) })
			for _, name := range names[before:] {
				w.addRebuilding(name)
			}
			w.always("the new nodes lead nothing", 2*time.Minute, func() bool {
				return !slices.ContainsFunc(w.nodes[before:], func(n *node) bool { return n.leads() > 0 })
			})
			for shard := range uint16(held) {
				voters := w.voters(shard)
				if len(voters) < 3 || !slices.Equal(voters[:before], old) {
					t.Errorf("from %d nodes: shard %d has %d voters, or has lost one with indexes", before, shard, len(voters))
				}
			}
			for _, n := range w.nodes {
				n.rebuilding.Store(false)
			}
			w.until("on six nodes", 2*time.Minute, func() bool { return w.settled(w.nodes...) })
		})
	}
}
