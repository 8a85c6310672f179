package runner

import (
	"context"
	"net/http"
	"time"

	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/scenario"
	"parley/cluster/rebalancer"
	"parley/node/admin"
)

// LoadTest plays a scenario on a new server or cluster. It goes on if a node dies.
func (r Runner) LoadTest(ctx context.Context, s *loadgen.Scenario, o loadgen.Options) (*loadgen.Result, error) {
	p, room := scenario.Preset{Progress: o.Progress}, need{connections: measure.MaxConnections(), mortal: r.Nodes}
	return onCluster(ctx, r, &p, room, func(ctx context.Context, _ []*child) (*loadgen.Result, error) {
		o.Target, o.Status = p.Target, StatusFrom(p.Ops, "")
		return loadgen.Run(ctx, s, o)
	})
}

// StatusFrom returns a function that reads the status of a cluster from the first operations address that answers.
func StatusFrom(nodes []string, token string) func(context.Context) (*rebalancer.Status, error) {
	current := 0
	return func(ctx context.Context) (status *rebalancer.Status, err error) {
		for range nodes {
			due, cancel := context.WithTimeout(ctx, 5*time.Second)
			err = admin.Client{Addr: nodes[current], Token: token}.Call(due, http.MethodGet, "/cluster", nil, &status)
			cancel()
			if err == nil {
				break
			}
			current = (current + 1) % len(nodes)
		}
		return status, err
	}
}
