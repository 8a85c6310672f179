package runner

import (
	"context"

	"parley/bench"
)

// Capacity searches for the limit of a new server or cluster. All steps use the same one.
func (r Runner) Capacity(ctx context.Context, search bench.Capacity) (report *bench.CapacityReport, err error) {
	connections := bench.MaxConnections()
	err = r.onNodes(ctx, connections, search.Progress, func(nodes []*child) error {
		return whileRunning(ctx, nodes, func(ctx context.Context) error {
			search.Chats = across(nodes, search.Chats)
			if search.Token, err = bench.Administrator(ctx, nodes[0].URL, nodes[0].AdminURL); err != nil {
				return err
			}
			report, err = search.Run(ctx, connections, func(ctx context.Context, run bench.Chats) (*bench.Report, error) {
				return r.profiled(ctx, nodes, run)
			})
			return err
		})
	})
	return report, err
}

// RemoteCapacity is like Capacity, on the running cluster whose gateways are search.URL and search.Others.
func RemoteCapacity(ctx context.Context, search bench.Capacity) (*bench.CapacityReport, error) {
	step := func(ctx context.Context, run bench.Chats) (*bench.Report, error) { return run.Run(ctx) }
	return OnRemote(ctx, search.Chats, func(ctx context.Context) (*bench.CapacityReport, error) {
		return search.Run(ctx, bench.MaxConnections(), step)
	})
}
