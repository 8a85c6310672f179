package rebalancer_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/cluster/replica"
)

// leads counts the shards that a node leads.
func (n *node) leads() (count int) {
	for shard := range uint16(held) {
		if n.host.Term(shard) != 0 {
			count++
		}
	}
	return count
}

// status asks one node for the status of all, and checks that it includes every shard of the test.
func (w *world) status(by *node, safe bool, stands string) {
	w.t.Helper()
	s := by.rebalancer.Status(context.Background(), by.asks)
	if s.Led != held {
		w.t.Errorf("%d shards are led", s.Led)
	}
	s.Stands = slices.DeleteFunc(s.Stands, func(why string) bool { return strings.Contains(why, "have no leader") }) // the shards that the test does not use
	if len(s.Stands) == 0 != safe || !strings.Contains(strings.Join(s.Stands, "; "), stands) {
		w.t.Errorf("in the way stands %q", s.Stands)
	}
}

func TestGrowsReplacesAndDrains(t *testing.T) {
	inBubble(t, func(w *world) {
		a := w.add("a")
		w.until("led by the first", 5*time.Second, func() bool { return a.leads() == held })
		b, c := w.add("b"), w.add("c")
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })

		w.status(a, true, "")

		// A restart moves no replicas.
		c.kill()
		w.pass(40 * time.Second)
		w.status(a, false, "shards would stop without b")
		c.start()
		w.until("as before", time.Minute, func() bool { return w.settled(a, b, c) })

		d := w.add("d")
		w.pass(20 * time.Second)
		if !w.settled(a, b, c) {
			t.Error("a fourth node was not seen for 30 s and has moved something")
		}
		w.until("on four nodes", time.Minute, func() bool { return w.settled(a, b, c, d) })

		b.kill()
		w.pass(50 * time.Second)
		for _, n := range []*node{a, c, d} {
			for shard := range uint16(held) {
				if n.host.Term(shard) != 0 {
					if m, err := n.host.Members(shard); err != nil || len(m) != 3 {
						t.Errorf("shard %d has %d replicas, %v", shard, len(m), err)
					}
				}
			}
		}
		w.until("without the dead one", time.Minute, func() bool { return w.settled(a, c, d) })

		w.tell(d, func(m *member.Member) { m.State = member.Draining })
		w.until("drained", 15*time.Second, func() bool { return d.leads() == 0 && w.settled(a, c, d) })
		w.tell(d, func(m *member.Member) { m.State = member.Serving })
		w.until("no longer drained", time.Minute, func() bool { return w.settled(a, c, d) })
	})
}

// whole reports whether every shard has its three replicas, on any nodes.
func (w *world) whole() bool {
	n := 0
	for shard := range uint16(held) {
		for _, m := range w.nodes {
			if m.host.Term(shard) == 0 {
				continue
			}
			all, err := m.host.Members(shard)
			if err == nil && len(all) == placement.Copies && !slices.ContainsFunc(all, func(r replica.Member) bool { return r.Learner }) {
				n++
			}
		}
	}
	return n == held
}

// The steps in which a shard gets its replicas follow each other without waiting for a timer.
func TestReplicasComeQuickly(t *testing.T) {
	inBubble(t, func(w *world) {
		a := w.add("a")
		w.until("led by the first", 5*time.Second, func() bool { return a.leads() == held })
		w.add("b")
		w.add("c")
		var l placement.Limits
		l.EnsureDefaults()
		w.pass(l.Hurry)
		w.until("three replicas of each shard", 1500*time.Millisecond, w.whole)
	})
}
