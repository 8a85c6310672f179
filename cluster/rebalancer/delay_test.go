package rebalancer_test

import (
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/memnet"
)

// Status, readiness and drain work at round trips of half a second.
func TestSlowLinks(t *testing.T) {
	const roundTrip = 500 * time.Millisecond
	for _, c := range []struct {
		name            string
		out, in, others time.Duration // delays from and to the slow node, and between the others
	}{
		{"one node", roundTrip / 2, roundTrip / 2, time.Millisecond},
		{"one direction", roundTrip, 0, time.Millisecond},
		{"all nodes", roundTrip / 2, roundTrip / 2, roundTrip / 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			inBubble(t, func(w *world) {
				a, b, slow := w.add("a"), w.add("b"), w.add("c")
				settled := func() bool { return w.settled(a, b, slow) }
				w.until("on three nodes", time.Minute, settled)
				for from, to := range map[*node]*node{a: b, b: a} {
					w.net.Set(from.id, to.id, memnet.Shape{Delay: c.others})
					w.net.Set(from.id, slow.id, memnet.Shape{Delay: c.in})
					w.net.Set(slow.id, from.id, memnet.Shape{Delay: c.out})
				}
				w.pass(5 * time.Second) // the sudden silence may cause elections
				// The round trip is as long as the election timeout, so a new leader may lose
				// its shard at once, and get it again later.
				unsettledAt := time.Now()
				w.until("as planned for 5 s", 2*time.Minute, func() bool {
					if !settled() {
						unsettledAt = time.Now()
					}
					return time.Since(unsettledAt) >= 5*time.Second
				})

				for _, n := range w.nodes {
					s := n.rebalancer.Status(w.t.Context(), n.asks)
					if !s.Safe || s.Nodes[2].Leads == 0 || s.Shard0Leader == "" {
						w.t.Errorf("the status of %s: %+v", n.name, s)
					}
					if behind, unknown := n.rebalancer.Behind(w.t.Context(), n.asks); behind+unknown > 0 {
						w.t.Errorf("%s is not ready: %d shards behind, %d unknown", n.name, behind, unknown)
					}
				}

				w.tell(slow, func(m *member.Member) { m.State = member.Draining })
				w.until("drained", 30*time.Second, func() bool {
					s := a.rebalancer.Status(w.t.Context(), a.asks)
					return s.Led == s.Shards && s.Nodes[2].Leads == 0 && !s.Nodes[2].Silent
				})
				w.tell(slow, func(m *member.Member) { m.State = member.Serving })
				w.until("it leads again", 2*time.Minute, settled)
			})
		})
	}
}
