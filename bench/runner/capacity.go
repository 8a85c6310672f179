package runner

import (
	"context"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/scenario"
)

// Capacity searches for the limit of a new server or cluster. All steps use the same one.
func (r Runner) Capacity(ctx context.Context, search scenario.Capacity) (report *scenario.CapacityReport, err error) {
	connections := measure.MaxConnections()
	err = r.onNodes(ctx, connections, search.Progress, func(nodes []*child) error {
		return whileRunning(ctx, nodes, func(ctx context.Context) error {
			search.Chats = across(nodes, search.Chats)
			if search.Token, err = fixture.Administrator(ctx, nodes[0].URL, nodes[0].AdminURL); err != nil {
				return err
			}
			report, err = search.Run(ctx, connections, func(ctx context.Context, run scenario.Chats) (*scenario.Report, error) {
				return r.profiled(ctx, nodes, run)
			})
			return err
		})
	})
	return report, err
}

// RemoteCapacity is like Capacity, on the running cluster whose gateways are search.URL and search.Others.
func RemoteCapacity(ctx context.Context, search scenario.Capacity) (*scenario.CapacityReport, error) {
	step := func(ctx context.Context, run scenario.Chats) (*scenario.Report, error) { return run.Run(ctx) }
	return onRemote(ctx, search.Chats, func(ctx context.Context) (*scenario.CapacityReport, error) {
		return search.Run(ctx, measure.MaxConnections(), step)
	})
}
