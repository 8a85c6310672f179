package rebalancer_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/engine/id"
)

var sixNodes = []string{"a1", "b1", "c1", "a2", "b2", "c2"}

// inZones starts nodes whose names begin with their zone. They support versions up to newest.
func (w *world) inZones(newest int, names ...string) []*node {
	for _, name := range names {
		n := &node{w: w, name: name, zone: name[:1], fs: vfs.NewMem(), newest: newest}
		w.nodes = append(w.nodes, n)
		n.start()
	}
	w.pass(35 * time.Second)
	w.until("on all nodes", time.Minute, func() bool { return w.settled(w.nodes...) })
	return w.nodes
}

func (n *node) status() rebalancer.Status { return n.rebalancer.Status(context.Background(), n.asks) }

// leader returns the running node that leads a shard, or nil.
func (w *world) leader(shard uint16) *node {
	if i := slices.IndexFunc(w.nodes, func(n *node) bool { return n.links != nil && n.host.Term(shard) != 0 }); i >= 0 {
		return w.nodes[i]
	}
	return nil
}

// replicas describes the members of all shards. The ids of replicas are never reused, so every move changes the result.
func (w *world) replicas() (all string) {
	for shard := range uint16(held) {
		w.until("led", 10*time.Second, func() bool { return w.leader(shard) != nil })
		members, _ := w.leader(shard).host.Members(shard)
		all += fmt.Sprintln(members)
	}
	return all
}

// attach stores an attachment in a shard. It returns a function that lists the zones of the running nodes that have it.
func (w *world) attach(shard uint16) func() string {
	host, conv := w.leader(shard).host, id.Ref{Kind: id.Conversation, ID: id.ID{15: 1}}
	hash, _, err := host.PutFile(shard, conv.ID, strings.NewReader("invoice"), 100)
	if err != nil {
		w.t.Fatal(err)
	}
	done := make(chan journal.Outcome, 1)
	b := &journal.Batch{Shard: shard, Entity: conv, Epoch: host.Term(shard), Events: []journal.Event{{Seq: 1, Data: []byte("x")}}, Files: []journal.FileMark{{Hash: hash}}}
	if err := host.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { done <- r.Outcome }}); err != nil || <-done != journal.Applied {
		w.t.Fatal("the attachment was not named: ", err)
	}
	return func() string {
		var zones []string
		for _, n := range w.nodes {
			if n.links != nil {
				if has, _ := n.host.HasFile(shard, journal.FileRef{Conv: conv.ID, Hash: hash}); has {
					zones = append(zones, n.zone)
				}
			}
		}
		slices.Sort(zones)
		return strings.Join(slices.Compact(zones), "")
	}
}

func TestAZoneIsLostAndComesBack(t *testing.T) {
	inBubble(t, func(w *world) {
		all := w.inZones(5, sixNodes...)
		a1, b1, c1, a2, b2, c2 := all[0], all[1], all[2], all[3], all[4], all[5]
		if s := a1.status(); !s.ZoneSafe {
			t.Errorf("with three zones: %q", s.ZoneReasons)
		}
		before := w.replicas()
		c1.kill()
		c2.kill()
		w.pass(10 * time.Second)
		attachment := w.attach(1)

		// The node of zone a that does not hold shard 0 starts again, and has no record of the zone that is gone.
		restarted := a1
		if members, _ := a1.host.Members(0); len(members) > 0 {
			restarted = a2
		}
		restarted.unheard = []id.ID{c1.id, c2.id}
		restarted.upgrade(5)
		w.pass(40 * time.Second)
		if now := w.replicas(); now != before || restarted.leads() == 0 {
			t.Errorf("%s leads %d shards, and the replicas were\n%sand are\n%s", restarted.name, restarted.leads(), before, now)
		}
		s := restarted.status()
		if want := []rebalancer.ZoneStatus{{Name: "a"}, {Name: "b"}, {Name: "c", Safe: true}}; s.Led != held || !slices.Equal(s.Zones, want) || s.Nodes[5].Name != "c2" {
			t.Errorf("without zone c: %+v", s)
		}

		w.until("in two zones", 2*time.Minute, func() bool { return w.settled(a1, b1, a2, b2) })
		if s := b1.status(); !s.Safe || s.ZoneSafe || !strings.HasPrefix(s.ZoneRemedy, "bring back zone c") {
			t.Errorf("with the replicas replaced: %+v", s)
		}
		c1.start()
		c2.start()
		w.until("in three zones again", 2*time.Minute, func() bool { return w.settled(all...) })
		if s := c1.status(); !s.ZoneSafe || attachment() != "abc" {
			t.Errorf("the attachment is in the zones %s; %q", attachment(), s.ZoneReasons)
		}
	})
}

// A planner that took c2 for a zone of its own would give some shards to c1 and c2 together.
func TestAPlannerThatLacksAZoneMovesNothing(t *testing.T) {
	inBubble(t, func(w *world) {
		all := w.inZones(5, "a1", "b1", "c1", "c2")
		before := w.replicas()
		all[3].kill()
		for _, n := range all[:3] {
			n.unheard = []id.ID{all[3].id}
			n.upgrade(5)
		}
		w.pass(50 * time.Second)
		if now := w.replicas(); now != before {
			t.Errorf("the replicas were\n%sand are\n%s", before, now)
		}
		w.until("c2 is replaced", time.Minute, func() bool { return w.settled(all[:3]...) })
	})
}

func TestNodesChangeWithinZones(t *testing.T) {
	inBubble(t, func(w *world) {
		all := w.inZones(5, sixNodes...)
		a1, b1, c1, a2, b2, c2 := all[0], all[1], all[2], all[3], all[4], all[5]
		before := w.replicas()
		w.tell(b1, func(m *member.Member) { m.State = member.Draining })
		w.until("b1 is drained", time.Minute, func() bool { return w.settled(all...) })
		if w.replicas() != before {
			t.Error("a drain has moved replicas")
		}
		w.tell(b1, func(m *member.Member) { m.State = member.Serving })

		c2.kill()
		w.pass(5 * time.Second)
		r, err := a1.rebalancer.Replace(context.Background(), a1.asks, "c2", true)
		if err != nil || len(r.Shards) == 0 || slices.ContainsFunc(r.Shards, func(s rebalancer.ReplacedShard) bool { return s.Takes != "c1" }) {
			t.Errorf("the replacement of c2: %+v, %v", r.Shards, err)
		}
		w.tell(c2, func(m *member.Member) { m.Replaced = true })
		w.until("c1 has replaced c2", 30*time.Second, func() bool { return w.settled(a1, b1, c1, a2, b2) })

		b2.zone = "c"
		b2.upgrade(5)
		w.until("b2 is in zone c", time.Minute, func() bool { return w.settled(a1, b1, c1, a2, b2) && w.recordedZone(b2) == "c" })

		w.tell(a2, func(m *member.Member) { m.State = member.Leaving })
		w.until("a2 has left", time.Minute, func() bool { return w.settled(a1, b1, c1, b2) })
		if s := a1.status(); !s.ZoneSafe {
			t.Errorf("at the end: %q", s.ZoneReasons)
		}
	})
}

func (w *world) recordedZone(n *node) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.recorded[slices.IndexFunc(w.recorded, func(k member.Record) bool { return k.ID == n.id })].Zone
}

// Nodes of version 4 plan without zones, and so do all others until the version is raised.
func TestZonesWaitForTheClusterVersion(t *testing.T) {
	inBubble(t, func(w *world) {
		old := w.inZones(4, sixNodes...)[0]
		before := w.replicas()
		for _, n := range w.nodes {
			n.upgrade(5)
			w.pass(10 * time.Second)
		}
		w.until("led as before", time.Minute, func() bool { return w.settled(w.nodes...) })
		if w.replicas() != before || w.recordedZone(old) != "" {
			t.Errorf("the upgrade has moved replicas, or recorded the zone %q", w.recordedZone(old))
		}
		if _, err := w.leader(0).raise(rebalancer.VersionRaise{}); err != nil {
			t.Fatal(err)
		}
		w.until("placed by zone", time.Minute, func() bool { return w.settled(w.nodes...) && w.recordedZone(old) == "a" })
	})
}

func TestStatusOfZones(t *testing.T) {
	const cannot, remedy = "the cluster cannot lose a zone now: ", "to tolerate the loss of a zone, "
	for _, tt := range []struct {
		name   string
		zones  string // of the nodes a, b, c and d; the first three have the shard
		change func(all []member.Member, r *rebalancer.Report)
		want   []string // beginnings of the lines about zones
	}{
		{"no zones", "----", nil, nil},
		{"three zones", "xyz-", nil, []string{"the cluster can lose any one zone now"}},
		{"one zone", "xxxx", nil, []string{cannot + "1 shards would stop without zone x", remedy + "run nodes in at least three zones"}},
		{"two zones", "xxyy", nil, []string{cannot + "1 shards would stop without zone x", remedy + "run nodes in at least three zones. With fewer it cannot be safe"}},
		{"a replaced node is no third zone", "xxyz", func(all []member.Member, _ *rebalancer.Report) { all[3].Replaced = true },
			[]string{cannot + "1 shards would stop without zone x", remedy + "run nodes in at least three zones"}},
		{"a node without a zone", "xy-z", nil, []string{cannot + "nodes without a zone have replicas, and may fail with any zone: c", remedy + "restart c with the setting zone"}},
		{"not moved yet", "xxyz", func(_ []member.Member, r *rebalancer.Report) { r.Moves = []rebalancer.Move{{}} },
			[]string{cannot + "1 shards would stop without zone x", remedy + "wait until the shards have moved"}},
		{"an older cluster", "xxyz", func(_ []member.Member, r *rebalancer.Report) { r.Version = 4 },
			[]string{cannot + "1 shards would stop without zone x", remedy + "complete the upgrade"}},
		{"a node is gone", "xyzz", func(all []member.Member, r *rebalancer.Report) {
			all[2].Alive, r.Shards[0].Replicas[2].Active = false, false
		}, []string{cannot + "1 shards would stop without zone x", cannot + "1 shards would stop without zone y", remedy + "start c again"}},
		{"a node is degraded", "xyzz", func(all []member.Member, _ *rebalancer.Report) { all[0].Degraded = member.DiskSlow },
			[]string{cannot + "1 shards would depend on a degraded node without zone y", cannot + "1 shards would depend on a degraded node without zone z", remedy + "correct"}},
		{"no leader", "xyzz", func(_ []member.Member, r *rebalancer.Report) { r.Shards = nil }, []string{cannot + "some shards have no leader", remedy + "correct"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			view := three()
			for i := range view.Members {
				view.Members[i].Alive, view.Members[i].Zone = true, strings.Trim(tt.zones[i:i+1], "-")
			}
			good := func(n byte) rebalancer.ReplicaReport { return rebalancer.ReplicaReport{Node: nodeID(n), Active: true} }
			r := rebalancer.Report{Node: nodeID(1), Version: 5, Shards: []rebalancer.LedShard{reportedLeader(0, 1, good(1), good(2), good(3))}}
			if tt.change != nil {
				tt.change(view.Members, &r)
			}
			s := rebalancer.Combine(1, view, []rebalancer.Report{r, {Node: nodeID(2)}, {Node: nodeID(3)}, {Node: nodeID(4)}}, statusNow)
			var text strings.Builder
			if err := s.Text(&text); err != nil {
				t.Fatal(err)
			}
			got := slices.DeleteFunc(strings.Split(text.String(), "\n"), func(line string) bool { return !strings.Contains(line, "zone") })
			if !slices.EqualFunc(got, tt.want, strings.HasPrefix) || s.ZoneSafe != (len(tt.want) == 1) || strings.Contains(text.String(), "ZONE") != (tt.want != nil) {
				t.Errorf("got\n%s", text.String())
			}
		})
	}
}
