package runner

import (
	"context"

	"parley/bench/fixture"
	"parley/bench/scenario"
)

// surgeConnections results in about the default of limits.connections, which a rush may fill.
const surgeConnections = 5000

// Surge measures a rush on a borrowed cluster, or on a new one. The capacity of a new one is measured on another, whose
// memory does not count.
func (r Runner) Surge(ctx context.Context, run scenario.Surge) (report *scenario.SurgeReport, err error) {
	onCluster := func(use func(context.Context, scenario.Surge) error) error {
		if run.Borrowed {
			return scenario.WhileReachable(ctx, run.Gateways(), func(ctx context.Context) error { return use(ctx, run) })
		}
		return r.onNodes(ctx, surgeConnections, run.Progress, func(nodes []*child) error {
			return whileRunning(ctx, nodes, func(ctx context.Context) (err error) {
				run := run
				run.Chats, run.Profiles = across(nodes, run.Chats), r.profilesOf(nodes...)
				if run.Token, err = fixture.Administrator(ctx, nodes[0].URL, nodes[0].AdminURL); err != nil {
					return err
				}
				return use(ctx, run)
			})
		})
	}
	if run.Capacity == 0 {
		if err := onCluster(func(ctx context.Context, s scenario.Surge) (err error) {
			run.Capacity, err = s.MeasureCapacity(ctx)
			return err
		}); err != nil {
			return nil, err
		}
	}
	err = onCluster(func(ctx context.Context, s scenario.Surge) (err error) {
		report, err = s.Run(ctx)
		return err
	})
	return report, err
}
