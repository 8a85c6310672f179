package rebalancer_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/engine/id"
)

// everyShard returns the report of a node that leads all shards with these replicas.
func everyShard(copies ...rebalancer.ReplicaReport) []rebalancer.Report {
	r := rebalancer.Report{Node: nodeID(1)}
	for shard := range uint16(id.MaxShards) {
		r.Shards = append(r.Shards, reportedLeader(shard, 7, copies...))
	}
	return []rebalancer.Report{r}
}

func TestPlanOfAReplacement(t *testing.T) {
	good := func(n byte) rebalancer.ReplicaReport {
		return rebalancer.ReplicaReport{Node: nodeID(n), Active: true, Lag: 2}
	}
	dead := rebalancer.ReplicaReport{Node: nodeID(3), Lag: 700}
	behind := rebalancer.ReplicaReport{Node: nodeID(2), Active: true, Lag: 5000}
	without := func(name string) member.View {
		v := three()
		v.Members = slices.DeleteFunc(v.Members, func(m member.Member) bool { return m.Name == name })
		return v
	}
	was := three()
	was.Members[2].Replaced = true
	tests := []struct {
		name    string
		view    member.View
		reports []rebalancer.Report
		node    string
		takes   string
		err     error
		stands  string
	}{
		{"a node is free", three(), everyShard(good(1), good(2), dead), "c", "d", nil, ""},
		{"nobody is free", without("d"), everyShard(good(1), good(2), dead), "c", "", nil, ""},
		{"unknown", three(), everyShard(good(1)), "x", "", rebalancer.ErrNoSuchNode, "the nodes are a, b, c, d"},
		{"replaced before", was, everyShard(good(1)), "c", "", rebalancer.ErrNoSuchNode, "has already been replaced"},
		{"alive", three(), everyShard(good(1), good(2), dead), "b", "", rebalancer.ErrStillAlive, "then stop it"},
		{"one copy keeps up", three(), everyShard(good(1), behind, dead), "c", "d", nil, "only a has all data of 128 shards"},
		{"no leader", three(), everyShard(good(1), good(2), dead)[:0], "c", "", nil, "128 of 128 shards have no leader"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			r, err := rebalancer.PlanReplacement(id.MaxShards, tt.view, tt.reports, tt.node)
			if !errors.Is(err, tt.err) {
				t.Fatalf("got %v, want %v", err, tt.err)
			}
			said := strings.Join(r.Stands, "; ")
			if err != nil {
				said = err.Error()
			}
			if !strings.Contains(said, tt.stands) || tt.stands == "" && said != "" {
				t.Errorf("said %q, want %q", said, tt.stands)
			}
			if err != nil || len(tt.reports) == 0 {
				return
			}
			if len(r.Shards) != id.MaxShards || r.Shards[0].Takes != tt.takes || r.Shards[0].Leader != "a" || r.Done {
				t.Errorf("%d shards, the first %+v", len(r.Shards), r.Shards[0])
			}
			var text strings.Builder
			if err := r.Text(&text); err != nil || !strings.Contains(text.String(), "SHARD") {
				t.Errorf("text %q, %v", text.String(), err)
			}
		})
	}
}
