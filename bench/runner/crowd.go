package runner

import (
	"context"
	"strconv"

	"golang.org/x/sync/errgroup"

	"parley/bench/measure"
	"parley/bench/scenario"
)

// Crowd measures idle customers. A storm of reconnections is also measured on the reference relay.
func (r Runner) Crowd(ctx context.Context, run scenario.Crowd) (*scenario.CrowdReport, error) {
	var floor func() (*scenario.CrowdReport, error)
	if relay := run; run.Storm {
		use := func(ctx context.Context) (*scenario.CrowdReport, error) { return relay.Run(ctx) }
		floor = func() (*scenario.CrowdReport, error) { return onRelay(ctx, r, &relay.Preset, use) }
	}
	use := func(ctx context.Context, nodes []*child) (*scenario.CrowdReport, error) {
		run.Profiles = r.profilesOf(run.Ops[:1])
		if len(nodes) > 1 {
			return r.measureSpread(ctx, nodes, scenario.Spread{Crowd: run})
		}
		return run.Run(ctx)
	}
	return measure.Interleave(r.Rounds, announce(r, run.Progress, func() (*scenario.CrowdReport, error) {
		return onCluster(ctx, r, &run.Preset, need{connections: Share(run.Connections, max(1, r.Nodes), 0)}, use)
	}), floor)
}

// Share returns how many of the connections the node with that index has. None has more than the first.
func Share(connections, nodes, index int) int { return (connections + nodes - 1 - index) / nodes }

// measureSpread measures a cluster, with one process of customers for each node.
func (r Runner) measureSpread(ctx context.Context, nodes []*child, run scenario.Spread) (*scenario.CrowdReport, error) {
	customers := make([]*child, len(nodes))
	defer func() {
		for _, p := range customers {
			if p != nil {
				p.Kill()
				p.stop()
			}
		}
	}()
	run.Connect = func(inbox string) error {
		run.Progress("connecting customers", 0, 0)
		var all errgroup.Group
		for i, n := range nodes {
			all.Go(func() (err error) {
				args := []string{"bench", "hold", n.URL, inbox, strconv.Itoa(Share(run.Connections, len(nodes), i))}
				customers[i], err = r.startSelf("a process of customers", nil, args)
				return err
			})
		}
		return all.Wait()
	}
	return run.Run(ctx)
}
