package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"parley/cluster/member"
	"parley/cluster/rebalancer"
)

func TestDrainReportsItsResult(t *testing.T) {
	t.Parallel()
	const needed = "10 shards would depend on a degraded node without b"
	for _, tt := range []struct {
		name    string
		undo    bool
		leads   int // one less with each status
		health  member.Health
		reasons []string // each status has the next one as its reason why no node can be lost
		want    string
	}{
		{name: "healthy", leads: 1, want: "b leads 1 shards\nb leads 0 shards\nit can be stopped now"},
		{name: "needed", reasons: []string{needed, needed}, want: "it is not safe to stop it: " + needed},
		{name: "needed for a moment", reasons: []string{needed}, want: "it can be stopped now"},
		{name: "another node is needed", reasons: []string{needed + "2", needed + "2"}, want: "it can be stopped now"},
		{name: "undo", undo: true, want: "b leads again\n"},
		{name: "undo while full", undo: true, health: member.Health{Degraded: member.DiskFull}, want: "b is still degraded: disk full"},
		{name: "undo while slow", undo: true, health: member.Health{Degraded: member.DiskSlow}, want: "if its fault lasts: disk slow"},
		{name: "undo while recovering", undo: true, health: member.Health{Degraded: member.DiskFull, Recovering: true}, want: "b leads again\n"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			ops := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Method != http.MethodGet {
					return
				}
				status := rebalancer.Status{Safe: len(tt.reasons) == 0, Nodes: []rebalancer.NodeStatus{
					{Name: "b", State: "draining", Leads: max(tt.leads, 0), Health: tt.health}, {Name: "b", State: "replaced"},
				}}
				tt.leads--
				if !status.Safe {
					status.Stands, tt.reasons = tt.reasons[:1], tt.reasons[1:]
				}
				_ = writeJSON(w, status)
			}))
			defer ops.Close()
			var out strings.Builder
			drain := drainCmd{Ops: ops.Listener.Addr().String(), Node: "b", Undo: tt.undo, Within: time.Minute}
			if err := drain.Run(t.Context(), streams{Out: &out}); err != nil || !strings.Contains(out.String(), tt.want) {
				t.Errorf("output %q, error %v; want %q", &out, err, tt.want)
			}
			if tt.leads >= 0 {
				t.Error("the command has ended while the node led a shard")
			}
		})
	}
}
