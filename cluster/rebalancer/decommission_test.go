package rebalancer_test

import (
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/engine/id"
)

// decommission takes one step at the first node.
func (w *world) decommission(name string) (rebalancer.Decommission, error) {
	first := w.nodes[0]
	return first.rebalancer.Decommission(w.t.Context(), first.asks, name, func(leaving id.ID, to member.State) error {
		n := w.nodes[slices.IndexFunc(w.nodes, func(n *node) bool { return n.id == leaving })]
		w.tell(n, func(m *member.Member) { m.State = to })
		return nil
	})
}

// step takes a step that must not fail, and checks that no shard has fewer than three voters.
func (w *world) step(name string) rebalancer.Decommission {
	d, err := w.decommission(name)
	if err != nil {
		w.t.Fatal(err)
	}
	for shard := range uint16(held) {
		if n := len(w.voters(shard)); n > 0 && n < 3 {
			w.t.Fatalf("shard %d has %d voters", shard, n)
		}
	}
	return d
}

func TestDecommission(t *testing.T) {
	tests := map[string]func(*node){
		"undisturbed": func(*node) {},
		"killed":      (*node).kill,
		"restarted": func(n *node) {
			n.kill()
			n.start()
			n.w.tell(n, func(m *member.Member) { m.State = member.Serving })
		},
	}
	for name, disturb := range tests {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(w *world) {
				a, b, c, d := w.add("a"), w.add("b"), w.add("c"), w.add("d")
				w.until("on four nodes", 2*time.Minute, func() bool { return w.settled(a, b, c, d) })
				if first := w.step("d"); first.Done || first.Held == 0 {
					t.Fatalf("the first step: %+v", first)
				}
				disturb(d)
				w.until("done", 45*time.Second, func() bool { return w.step("d").Done })
				w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
				w.until("recorded", time.Minute, func() bool {
					w.mu.Lock()
					defer w.mu.Unlock()
					return slices.Contains(w.recorded, member.Record{ID: d.id, Name: "d", Replaced: true})
				})
			})
		})
	}
}

func TestDecommissionMovesClientsBeforeReplicas(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c, d := w.add("a"), w.add("b"), w.add("c"), w.add("d")
		w.until("on four nodes", 2*time.Minute, func() bool { return w.settled(a, b, c, d) })
		d.clients.Store(5)
		first := w.step("d")
		w.pass(time.Minute)
		if later := w.step("d"); !d.draining() || later.Leads > 0 || later.Held != first.Held {
			t.Errorf("with clients it went from %+v to %+v", first, later)
		}
		d.clients.Store(0)
		w.until("done", 45*time.Second, func() bool { return w.step("d").Done })
	})
}

func TestADecommissionThatHasBegunWaitsForTheOtherNodes(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c, d := w.add("a"), w.add("b"), w.add("c"), w.add("d")
		w.until("on four nodes", 2*time.Minute, func() bool { return w.settled(a, b, c, d) })
		d.clients.Store(5)
		w.step("d")
		w.pass(time.Minute)
		leader := w.nodes[slices.IndexFunc(w.nodes, func(n *node) bool { return n.host.Term(0) != 0 })]
		before := leader.host.Store.Group(0).Last
		if w.step("d"); leader.host.Store.Group(0).Last != before {
			w.t.Error("a repeated step has written to the log")
		}

		d.clients.Store(0)
		c.stop()
		w.pass(10 * time.Second)
		if got := w.step("d"); !strings.Contains(got.Waits, "c does not answer") {
			w.t.Errorf("while c is silent: %+v", got)
		}
		b.stop() // shard 0 loses its majority, or other shards do
		w.pass(10 * time.Second)
		if got := w.step("d"); !strings.Contains(got.Waits, "no leader") {
			w.t.Errorf("while shards have no leader: %+v", got)
		}
		b.start()
		c.start()
		w.until("done", 2*time.Minute, func() bool { return w.step("d").Done })
	})
}

func TestDecommissionKeepsThreeCopies(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.add("a"), w.add("b"), w.add("c")
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
		if _, err := w.decommission("c"); !errors.Is(err, rebalancer.ErrStays) || c.draining() {
			t.Errorf("one of three: %v", err)
		}
		if _, err := w.decommission("x"); !errors.Is(err, rebalancer.ErrNoSuchNode) {
			t.Errorf("an unknown name: %v", err)
		}
		d := w.add("d")
		w.until("on four nodes", 2*time.Minute, func() bool { return w.settled(a, b, c, d) })
		w.step("d")
		if _, err := w.decommission("c"); !errors.Is(err, rebalancer.ErrStays) {
			t.Errorf("a second one of four: %v", err)
		}
		w.tell(c, func(m *member.Member) { m.State = member.Leaving }) // as a node of an earlier release could order
		w.pass(time.Minute)
		if one, other := w.step("c"), w.step("d"); one.Held+other.Held != held || one.Waits+other.Waits == "" {
			t.Errorf("they do not keep one copy and wait: %+v, %+v", one, other)
		}
	})
}

// The gossip tells no command of the other one here, because order changes nothing.
func TestOnlyOneOfTwoDecommissionsBegins(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c, d := w.add("a"), w.add("b"), w.add("c"), w.add("d")
		w.until("on four nodes", 2*time.Minute, func() bool { return w.settled(a, b, c, d) })
		var orders atomic.Int32
		begin := func(at *node, name string) error {
			_, err := at.rebalancer.Decommission(w.t.Context(), at.asks, name, func(id.ID, member.State) error {
				orders.Add(1)
				return nil
			})
			return err
		}
		var ofC, ofD error
		var both sync.WaitGroup
		both.Go(func() { ofC = begin(a, "c") })
		both.Go(func() { ofD = begin(b, "d") })
		both.Wait()
		if orders.Load() != 1 || !errors.Is(errors.Join(ofC, ofD), rebalancer.ErrStays) {
			w.t.Fatalf("%d nodes were told to leave: %v, %v", orders.Load(), ofC, ofD)
		}
		first, second := c, d
		if ofC != nil {
			first, second = d, c
		}

		leader := w.nodes[slices.IndexFunc(w.nodes, func(n *node) bool { return n.host.Term(0) != 0 })]
		leader.kill()
		w.pass(5 * time.Second)
		leader.start()
		w.until("on four nodes again", 2*time.Minute, func() bool { return w.settled(a, b, c, d) })
		if err := begin(a, second.name); err == nil || !strings.Contains(err.Error(), first.name+" is being decommissioned") {
			w.t.Fatalf("after a restart of the leader that has decided: %v", err)
		}
		for _, n := range a.rebalancer.Status(w.t.Context(), a.asks).Nodes {
			if n.Decommissioning != (n.Name == first.name) {
				w.t.Errorf("the status has %+v", n)
			}
		}

		if err := errors.Join(b.rebalancer.Keep(w.t.Context(), b.asks, first.id), begin(a, second.name)); err != nil {
			w.t.Errorf("after the first one was undone: %v", err)
		}
	})
}

func TestDecommissionNeedsThreeHealthyNodes(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c, d := w.add("a"), w.add("b"), w.add("c"), w.add("d")
		w.until("on four nodes", 2*time.Minute, func() bool { return w.settled(a, b, c, d) })
		refused := func(reason string) {
			w.t.Helper()
			_, err := w.decommission("d")
			if !errors.Is(err, rebalancer.ErrStays) || !strings.Contains(err.Error(), reason) || d.draining() {
				w.t.Fatalf("while %s: %v", reason, err)
			}
		}
		setHealth := func(n *node, state member.State, fault member.Fault) {
			w.tell(n, func(m *member.Member) { m.State, m.Degraded = state, fault })
			w.pass(10 * time.Second)
		}
		setHealth(c, member.Draining, member.DiskFull)
		refused("the disk of c is full")
		setHealth(c, member.Serving, member.DiskSlow)
		refused("c is degraded")
		setHealth(c, member.Draining, "")
		refused("c is draining")
		setHealth(c, member.Serving, "")
		c.stop()
		w.pass(10 * time.Second)
		refused("c does not answer")
		c.start()

		e := w.add("e")
		w.until("on five nodes", 2*time.Minute, func() bool { return w.settled(a, b, c, d, e) })
		setHealth(c, member.Draining, member.DiskFull)
		refused("the disk of c is full") // it would get more replicas
		w.until("the full node itself has left", time.Minute, func() bool { return w.step("c").Done })
	})
}
