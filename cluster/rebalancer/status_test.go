package rebalancer_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/cluster/feed"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/engine/id"
)

var statusNow = time.Date(2026, 11, 24, 12, 0, 0, 0, time.UTC)

func nodeID(n byte) id.ID { return id.ID{15: n} }

// three returns the nodes a, b and c, of which c was lost a moment ago, and d, which is new.
func three() member.View {
	m := func(n byte, name string, s member.State, alive bool) member.Member {
		return member.Member{ID: nodeID(n), Name: name, State: s, Link: name + ":7947", Client: "http://" + name,
			Alive: alive, Since: statusNow.Add(-90 * time.Second)}
	}
	return member.View{Members: []member.Member{m(1, "a", member.Serving, true), m(2, "b", member.Draining, true), m(3, "c", member.Serving, false), m(4, "d", member.Serving, true)}}
}

func reportedLeader(shard uint16, term uint64, copies ...rebalancer.ReplicaReport) rebalancer.LedShard {
	return rebalancer.LedShard{Shard: shard, Term: term, Replicas: copies}
}

func TestStatus(t *testing.T) {
	good := func(n byte) rebalancer.ReplicaReport {
		return rebalancer.ReplicaReport{Node: nodeID(n), Active: true, Lag: 2}
	}
	dead := rebalancer.ReplicaReport{Node: nodeID(3), Lag: 700}
	a := rebalancer.Report{Node: nodeID(1), Shards: []rebalancer.LedShard{
		reportedLeader(0, 7, good(1), good(2), dead, rebalancer.ReplicaReport{Node: nodeID(4), Learner: true, Lag: 1234, Active: true}), reportedLeader(1, 7, good(1), good(2), dead),
	}, Moves: []rebalancer.Move{{Shard: 0, Add: []id.ID{nodeID(4)}, Remove: []id.ID{nodeID(3)}, Begun: true}, {Shard: 1, Add: []id.ID{nodeID(4)}, Remove: []id.ID{nodeID(3)}}}}
	b := rebalancer.Report{Node: nodeID(2), Shards: []rebalancer.LedShard{reportedLeader(1, 6, good(1), good(2)), reportedLeader(2, 9, good(1), good(2), good(9))}}
	a.Release, a.Version = "1.4.0", 1
	b.Unsupported = []rebalancer.UnsupportedEntity{{Shard: 2, Entity: "cnv_7", What: "event 9 of kind 99"}, {Shard: 1, Entity: "cnv_8", What: "led by another by now"}}
	view := three()
	view.Members[0].Newest, view.Members[1].Newest, view.Members[3].Newest = 2, 1, 2
	s := rebalancer.Combine(id.MaxShards, view, []rebalancer.Report{a, b}, statusNow)
	var text strings.Builder
	if err := s.Text(&text); err != nil {
		t.Fatal(err)
	}
	const want = `NODE        STATE          SINCE  LEADS  HOLDS  LAG   VERSION  LINK    GATEWAY
(00000000)  gone           0s     0      1      2     ?
a           serving        1m30s  2      3      2     2 (1.4.0) a:7947  http://a
b           draining       1m30s  1      3      2     1 b:7947  http://b
c           gone           1m30s  0      2      700   ? c:7947  http://c
d           serving, does not answer  1m30s  ?      1      1234  2 d:7947  http://d

3 of 128 shards are led; 2 with 2 up-to-date replicas
shard 0 is led by a
shard 0 moves from c to d, 1234 entries to go
shard 1 moves from c to d, waiting
cluster version 1; the newer parley is not yet installed on b; until the version is raised, each node can go back to the old one
closed: cnv_7 in shard 2, led by b: event 9 of kind 99 was written by a newer parley: upgrade b
the cluster cannot lose a node now: 125 of 128 shards have no leader that answered
the cluster cannot lose a node now: 2 shards would stop without a
the cluster cannot lose a node now: 2 shards would stop without b
the cluster cannot lose a node now: d did not answer, so it is not known which shards it leads
`
	words := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	if words(text.String()) != words(want) {
		t.Errorf("got\n%s\nwant\n%s", text.String(), want)
	}
}

func TestStatusOfAHealthyCluster(t *testing.T) {
	v := member.View{}
	for n := byte(1); n <= 3; n++ {
		v.Members = append(v.Members, member.Member{ID: nodeID(n), Name: string('a' - 1 + rune(n)),
			State: member.Serving, Alive: true, Since: statusNow})
	}
	one := rebalancer.Report{Node: nodeID(1)}
	for shard := range uint16(id.MaxShards) {
		one.Shards = append(one.Shards, reportedLeader(shard, 6, rebalancer.ReplicaReport{Node: nodeID(1), Active: true}, rebalancer.ReplicaReport{Node: nodeID(2), Active: true}, rebalancer.ReplicaReport{Node: nodeID(3), Active: true}))
	}
	s := rebalancer.Combine(id.MaxShards, v, []rebalancer.Report{one, {Node: nodeID(2)}, {Node: nodeID(3)}}, statusNow)
	if !s.Safe || len(s.Stands) > 0 || s.Nodes[0].Leads != id.MaxShards || s.Nodes[2].Held != id.MaxShards {
		t.Errorf("got %+v", s)
	}
	alone := rebalancer.Combine(id.MaxShards, member.View{Members: v.Members[:1]}, []rebalancer.Report{{Node: nodeID(1), Shards: []rebalancer.LedShard{reportedLeader(0, 6, rebalancer.ReplicaReport{Node: nodeID(1), Active: true})}}}, statusNow)
	if alone.Safe || !strings.Contains(strings.Join(alone.Stands, "; "), "the cluster has 1 nodes") {
		t.Errorf("alone: %q", alone.Stands)
	}
}

// The status names two nodes that cannot reach each other, and says that their shards depend on the third.
func TestStatusOfTwoNodesOutOfSight(t *testing.T) {
	v := member.View{}
	reports := make([]rebalancer.Report, 3)
	for n := range byte(3) {
		v.Members = append(v.Members, member.Member{ID: nodeID(n + 1), Name: string('a' + rune(n)),
			State: member.Serving, Alive: true, Since: statusNow})
		reports[n].Node = nodeID(n + 1)
	}
	for shard := range uint16(id.MaxShards) { // all led by c, which reaches both
		reports[2].Shards = append(reports[2].Shards, reportedLeader(shard, 6, rebalancer.ReplicaReport{Node: nodeID(1), Active: true}, rebalancer.ReplicaReport{Node: nodeID(2), Active: true}, rebalancer.ReplicaReport{Node: nodeID(3), Active: true}))
	}
	reports[0].Detours = []rebalancer.Detour{{Node: nodeID(2), By: nodeID(3)}}
	reports[1].Detours = []rebalancer.Detour{{Node: nodeID(1), By: nodeID(3)}}
	s := rebalancer.Combine(id.MaxShards, v, reports, statusNow)
	got, err := json.Marshal(map[string]any{"detours": s.Detours, "stands": s.Stands, "safe": s.Safe})
	if want := `{"detours":[{"nodes":["a","b"],"by":["c"]}],"safe":false,"stands":["128 shards would stop without c"]}`; err != nil || string(got) != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	var text strings.Builder
	if err := s.Text(&text); err != nil || !strings.Contains(text.String(), "\na and b reach each other only by c: look for the firewall or the cable") {
		t.Errorf("got\n%s", text.String())
	}
}

func TestStatusOfConsumers(t *testing.T) {
	reports := []rebalancer.Report{
		{Node: nodeID(2), Consumers: []feed.Consumer{{Name: "search", Kind: "index", Behind: 3}, {Name: "list", Kind: "index"}}},
		{Node: nodeID(1), Consumers: []feed.Consumer{{Name: "list", Kind: "index", Behind: 120, Error: "no room"}}},
	}
	s := rebalancer.Combine(id.MaxShards, three(), reports, statusNow)
	got, err := json.Marshal(s.Consumers)
	const want = `[{"name":"list","kind":"index","behind":120,"error":"no room","node":"a"},{"name":"list","kind":"index","behind":0,"node":"b"},` +
		`{"name":"search","kind":"index","behind":3,"node":"b"}]`
	if err != nil || string(got) != want {
		t.Errorf("%v\ngot  %s\nwant %s", err, got, want)
	}
	var text strings.Builder
	if err := s.Text(&text); err != nil {
		t.Fatal(err)
	}
	const table = `
CONSUMER  NODE  BEHIND  ERROR
list      a     120     no room
list      b     0       -
search    b     3       -
`
	if !strings.HasSuffix(text.String(), table) {
		t.Errorf("got\n%s\nwant at its end\n%s", text.String(), table)
	}
}

// The status of any node includes relays that only other nodes use.
func TestDetoursOfOthers(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.add("a"), w.add("b"), w.add("c")
		w.pass(5 * time.Second)
		b.detours = map[id.ID]id.ID{a.id: c.id}
		if s := c.rebalancer.Status(context.Background(), c.asks); len(s.Detours) != 1 || s.Detours[0].Nodes != [2]string{"a", "b"} || !slices.Equal(s.Detours[0].By, []string{"c"}) {
			t.Errorf("got %+v", s.Detours)
		}
	})
}

func TestStatusOfADegradedNode(t *testing.T) {
	for _, tt := range []struct {
		name   string
		health member.Health
		want   string
	}{
		{"full", member.Health{Degraded: member.DiskFull}, `b is degraded: disk full. Free space on its disk, or enlarge it
the cluster cannot lose a node now: 1 shards would depend on a degraded node without a
the cluster cannot lose a node now: 1 shards would depend on a degraded node without d
`},
		{"recovering", member.Health{Degraded: member.CPUStarved, Recovering: true},
			`b is recovering (CPU starved). It returns after a calm period, or at once with parley cluster drain --undo b
the cluster can lose any one node now
`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			view := three()
			view.Members[1].Health, view.Members[2].Health = tt.health, tt.health // c is gone, so its report is outdated
			good := func(n byte) rebalancer.ReplicaReport { return rebalancer.ReplicaReport{Node: nodeID(n), Active: true} }
			led := []rebalancer.LedShard{reportedLeader(0, 1, good(1), good(2), good(4))}
			s := rebalancer.Combine(1, view, []rebalancer.Report{{Node: nodeID(1), Shards: led}, {Node: nodeID(2)}, {Node: nodeID(4)}}, statusNow)
			var text strings.Builder
			if err := s.Text(&text); err != nil {
				t.Fatal(err)
			}
			if got := text.String(); !strings.HasSuffix(got, tt.want) || !strings.Contains(got, "draining, "+tt.health.Describe()) {
				t.Errorf("got\n%s\nwant at its end\n%s", got, tt.want)
			}
		})
	}
}

// With c dead, the shard commits only through b, although b lags.
func TestALaggingReplicaMayBeNeeded(t *testing.T) {
	shard := reportedLeader(0, 1,
		rebalancer.ReplicaReport{Node: nodeID(1), Active: true},
		rebalancer.ReplicaReport{Node: nodeID(2), Active: true, Lag: 5000},
		rebalancer.ReplicaReport{Node: nodeID(3)})
	reports := []rebalancer.Report{{Node: nodeID(1), Shards: []rebalancer.LedShard{shard}}}
	if s := rebalancer.Combine(1, three(), reports, statusNow); !slices.Contains(s.Stands, "1 shards would stop without b") {
		t.Errorf("the reasons are %q", s.Stands)
	}
}

func TestReplacedNodesLeaveTheListWithTheirLastReplica(t *testing.T) {
	view := three()
	view.Members[2].Replaced, view.Members[3].Replaced = true, true
	var replicas []rebalancer.ReplicaReport
	for n := range byte(3) {
		replicas = append(replicas, rebalancer.ReplicaReport{Node: nodeID(n + 1), Active: n < 2})
	}
	reports := []rebalancer.Report{{Node: nodeID(1), Shards: []rebalancer.LedShard{reportedLeader(0, 1, replicas...)}}}
	s := rebalancer.Combine(1, view, reports, statusNow)
	if len(s.Nodes) != 3 || s.Nodes[2].Name != "c" || s.Removed != 2 {
		t.Errorf("%d nodes were removed, and the list is %+v", s.Removed, s.Nodes)
	}
	if !strings.Contains(strings.Join(s.Stands, "; "), "the cluster has 2 nodes") {
		t.Errorf("the reasons are %q", s.Stands)
	}
}

func TestStatusShowsRebalancingThatHasNotBegun(t *testing.T) {
	inBubble(t, func(w *world) {
		a, b, c := w.add("a"), w.add("b"), w.add("c")
		balanced := func(on ...*node) {
			w.t.Helper()
			w.until("settled", 2*time.Minute, func() bool { return w.settled(on...) })
			w.pass(2 * time.Second)
			if s := a.rebalancer.Status(w.t.Context(), a.asks); s.Rebalancing != (rebalancer.Pending{}) {
				w.t.Errorf("on %d nodes, %+v is pending", len(on), s.Rebalancing)
			}
		}
		balanced(a, b, c)
		d := w.add("d")
		w.pass(10 * time.Second)
		s := a.rebalancer.Status(w.t.Context(), a.asks)
		var text strings.Builder
		err := s.Text(&text)
		balanced(a, b, c, d)
		moved := a.rebalancer.Status(w.t.Context(), a.asks).Nodes[3].Held
		want := fmt.Sprintf("rebalancing is not complete: the replicas of %d shards and the leaders of", moved)
		if err != nil || len(s.Moves) > 0 || !strings.Contains(text.String(), want) {
			w.t.Errorf("while d waits for its %d replicas:\n%s", moved, &text)
		}
	})
}
