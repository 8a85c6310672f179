package rebalancer

import (
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/engine/id"
)

// A node that shares no shard with this one stays in the plan when either of them restarts.
func TestWhoIsInThePlanWithoutASharedShard(t *testing.T) {
	type step struct {
		at, since time.Duration
		alive     bool
		want      bool
	}
	const s = time.Second
	tests := []struct {
		name   string
		voters []id.ID // of a local replica when the rebalancer starts
		steps  []step
	}{
		{"a new node settles", nil, []step{{0, 0, true, false}, {29 * s, 0, true, false}, {30 * s, 0, true, true}}},
		{"it restarts", nil, []step{{30 * s, 0, true, true}, {41 * s, 40 * s, false, true}, {46 * s, 45 * s, true, true}}},
		{"it comes back after it was replaced", nil, []step{{30 * s, 0, true, true}, {100 * s, 40 * s, false, false}, {111 * s, 110 * s, true, false}}},
		{"this node restarts", []id.ID{{1}, {2}, {3}}, []step{{0, 0, true, true}}},
		{"it joins long after that", []id.ID{{1}, {2}, {3}}, []step{{0, 0, false, false}, {41 * s, 40 * s, true, false}}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			began, other, rebalancer := time.Unix(1000, 0), id.ID{9}, &Rebalancer{}
			rebalancer.opts.Limits.EnsureDefaults()
			for _, step := range tt.steps {
				g := observation{now: began.Add(step.at), members: map[id.ID]member.Member{
					other: {Info: member.Info{ID: other, State: member.Serving}, Alive: step.alive, Since: began.Add(step.since)},
				}}
				g.shards = []shard{{}, {voters: tt.voters}}
				settled, _ := placement.Count(rebalancer.places(&g), g.now, rebalancer.opts.Limits)
				if got := len(settled) > 0 && settled[len(settled)-1].ID == other; got != step.want {
					t.Errorf("after %v: in the plan %v, want %v", step.at, got, step.want)
				}
			}
		})
	}
}
