package runner

import (
	"context"
	"net/http"
	"time"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/cluster/rebalancer"
	"parley/node/admin"
)

// LoadTest plays a scenario on a new server or cluster. It goes on if a node dies.
func (r Runner) LoadTest(ctx context.Context, s *loadgen.Scenario, o loadgen.Options) (result *loadgen.Result, err error) {
	err = r.onNodes(ctx, measure.MaxConnections(), o.Progress, func(nodes []*child) error {
		o.API = &fixture.API{}
		var ops []admin.Client
		for _, n := range nodes {
			o.API.Gateways = append(o.API.Gateways, n.URL)
			ops = append(ops, admin.Client{Addr: n.OpsURL})
		}
		o.Status = StatusFrom(ops)
		if o.API.Token, err = fixture.Administrator(ctx, nodes[0].URL, nodes[0].AdminURL); err != nil {
			return err
		}
		result, err = loadgen.Run(ctx, s, o)
		return err
	})
	return result, err
}

// StatusFrom returns a function that reads the status of a cluster from the first of some nodes that answers.
func StatusFrom(nodes []admin.Client) func(context.Context) (*rebalancer.Status, error) {
	current := 0
	return func(ctx context.Context) (status *rebalancer.Status, err error) {
		for range nodes {
			due, cancel := context.WithTimeout(ctx, 5*time.Second)
			err = nodes[current].Call(due, http.MethodGet, "/cluster", nil, &status)
			cancel()
			if err == nil {
				break
			}
			current = (current + 1) % len(nodes)
		}
		return status, err
	}
}
