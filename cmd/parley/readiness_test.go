package main

import (
	"encoding/hex"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"testing"

	"parley/cluster/placement"
	"parley/cluster/rebalancer"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// With two of five nodes lost, some shards have no majority. The survivors stay ready, and one that restarts becomes ready again.
func TestReadinessInAPartialOutage(t *testing.T) {
	testlevel.Proof(t)
	t.Parallel()
	dir, nodes := t.TempDir(), map[string]*program{}
	conf := configFile(t, "peers: {replace_in: 1h}")
	start := func(name string, args ...string) {
		nodes[name] = startProgram(t, "parley", filepath.Join(dir, name), append(args, "--name", name, "--config", conf)...)
	}
	start("a", "--join", "")
	for _, name := range []string{"b", "c", "d", "e"} {
		start(name, "--join", nodes["a"].at.Gossip, "--keys", filepath.Join(dir, "a", "keys"))
	}
	var s rebalancer.Status
	eventually(t, "the shards are on five nodes", func() bool {
		s = nodes["a"].status(t)
		return s.Safe && len(s.Nodes) == 5 && len(s.Moves) == 0 && asPlanned(t, &s)
	})
	for name, n := range nodes {
		eventually(t, name+" is ready", func() bool { return n.ready(t) })
	}

	lost, stopped := partialOutage(t, &s)
	for _, name := range lost {
		nodes[name].kill(t)
		delete(nodes, name)
	}
	survivors := slices.Sorted(maps.Keys(nodes))
	serveTheRest := func() {
		t.Helper()
		eventually(t, "the other shards have leaders", func() bool { return nodes[survivors[0]].status(t).Led == s.Shards-stopped })
		for name, n := range nodes {
			eventually(t, name+" is ready in the outage", func() bool { return n.ready(t) })
		}
	}
	serveTheRest()
	nodes[survivors[0]].kill(t)
	start(survivors[0])
	serveTheRest()
}

// plannedShards returns the shards that each node of a status should hold.
func plannedShards(t *testing.T, s *rebalancer.Status) [][]uint16 {
	var all []placement.Node
	for _, n := range s.Nodes {
		raw, err := hex.DecodeString(n.Node)
		do(t, err)
		all = append(all, placement.Node{ID: id.FromBytes(raw), Leads: true})
	}
	plan, held := placement.Make(uint16(s.Shards), all), make([][]uint16, len(all))
	for i, n := range all {
		for shard := range uint16(s.Shards) {
			if slices.Contains(plan.Holders(shard), n.ID) {
				held[i] = append(held[i], shard)
			}
		}
	}
	return held
}

func asPlanned(t *testing.T, s *rebalancer.Status) bool {
	return slices.EqualFunc(s.Nodes, plannedShards(t, s), func(n rebalancer.NodeStatus, held []uint16) bool { return n.Held == len(held) })
}

// partialOutage returns two nodes whose loss stops some shards, but not the one with the configuration.
func partialOutage(t *testing.T, s *rebalancer.Status) (names []string, stopped int) {
	held := plannedShards(t, s)
	for a := range held {
		for b := range a {
			both := slices.DeleteFunc(slices.Clone(held[a]), func(shard uint16) bool { return !slices.Contains(held[b], shard) })
			if len(both) > 0 && both[0] != 0 {
				return []string{s.Nodes[a].Name, s.Nodes[b].Name}, len(both)
			}
		}
	}
	t.Fatal("all shards are on the same nodes")
	return nil, 0
}

func (n *program) ready(t *testing.T) bool {
	answer, err := http.Get(n.at.URL + "/readyz")
	do(t, err)
	defer answer.Body.Close()
	return answer.StatusCode == http.StatusOK
}

func (n *program) status(t *testing.T) (s rebalancer.Status) {
	do(t, opsClient{Ops: n.ops()}.call(t.Context(), http.MethodGet, "/cluster", nil, &s))
	return s
}
