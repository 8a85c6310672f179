package main

import (
	"cmp"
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
	drainedIn := func(zone string) rebalancer.NodeStatus {
		return rebalancer.NodeStatus{Name: "c", Zone: zone, State: "draining", Held: 10}
	}
	for _, tt := range []struct {
		name    string
		undo    bool
		leads   int // one less with each status
		health  member.Health
		reasons []string // each status has the next one as its reason why no node can be lost
		other   rebalancer.NodeStatus
		unled   int
		state   string // of b; empty: draining
		want    string
		code    int
	}{
		{name: "healthy", leads: 1, want: "b leads 1 shards\nb leads 0 shards\nit can be stopped now"},
		{name: "needed", reasons: []string{needed, needed}, want: "it is not safe to stop it: " + needed, code: 3},
		{name: "needed for a moment", reasons: []string{needed}, want: "it can be stopped now"},
		{name: "another node is needed", reasons: []string{needed + "2", needed + "2"}, want: "it can be stopped now"},
		{name: "a shard has no leader", unled: 1, want: "some shards have no leader", code: 3},
		{name: "restarted meanwhile", state: "serving", want: "b is not drained any more", code: 3},
		{name: "a silent node", other: rebalancer.NodeStatus{Name: "c", Silent: true}, want: "c does not answer", code: 3},
		{name: "two at once", other: drainedIn("y"), want: "c is drained too", code: 3},
		{name: "a whole zone", other: drainedIn("x"), want: "it can be stopped now"},
		{name: "undo", undo: true, want: "b is no longer drained\n"},
		{name: "undo while full", undo: true, health: member.Health{Degraded: member.DiskFull}, want: "disk full", code: 3},
		{name: "undo while slow", undo: true, health: member.Health{Degraded: member.DiskSlow}, want: "if its fault lasts: disk slow"},
		{name: "undo while recovering", undo: true, health: member.Health{Degraded: member.DiskFull, Recovering: true}, want: "b is no longer drained\n"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			ordered := tt.undo
			ops := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Method != http.MethodGet {
					ordered = true
					return
				}
				if !ordered {
					_ = writeJSON(w, rebalancer.Status{Nodes: []rebalancer.NodeStatus{{Name: "a"}, {Name: "b"}}})
					return
				}
				status := rebalancer.Status{Safe: len(tt.reasons) == 0, Nodes: []rebalancer.NodeStatus{
					{Name: "b", State: "replaced"}, tt.other,
					{Name: "b", Zone: "x", State: cmp.Or(tt.state, "draining"), Leads: max(tt.leads, 0), Health: tt.health},
				}}
				status.Shards, status.Led, status.Zones = 10, 10-tt.unled, []rebalancer.ZoneStatus{{Name: "x", Safe: true}}
				tt.leads--
				if !status.Safe {
					status.Stands, tt.reasons = tt.reasons[:1], tt.reasons[1:]
				}
				_ = writeJSON(w, status)
			}))
			defer ops.Close()
			var out strings.Builder
			drain := drainCmd{Ops: ops.Listener.Addr().String(), Node: "b", Undo: tt.undo, Within: time.Minute}
			code := exitCode(drain.Run(t.Context(), streams{Out: &out}), &out)
			if code != tt.code || !strings.Contains(out.String(), tt.want) {
				t.Errorf("output %q, exit code %d; want %q, %d", &out, code, tt.want, tt.code)
			}
			if tt.leads >= 0 {
				t.Error("the command has ended while the node led a shard")
			}
		})
	}
}
