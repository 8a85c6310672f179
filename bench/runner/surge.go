package runner

import (
	"context"

	"parley/bench"
)

// surgeConnections results in about the default of limits.connections, which a rush may fill.
const surgeConnections = 5000

// Surge measures a rush on a new server or cluster. Its capacity is measured on another one, whose memory does not count.
func (r Runner) Surge(ctx context.Context, run bench.Surge) (report *bench.SurgeReport, err error) {
	onNew := func(measure func(context.Context, bench.Surge) error) error {
		return r.onNodes(ctx, surgeConnections, run.Progress, func(nodes []*child) error {
			return whileRunning(ctx, nodes, func(ctx context.Context) (err error) {
				run := run
				run.Chats, run.Profiles = across(nodes, run.Chats), r.profilesOf(nodes...)
				if run.Token, run.Inbox, err = prepareInbox(ctx, nodes[0]); err != nil {
					return err
				}
				return measure(ctx, run)
			})
		})
	}
	if run.Capacity == 0 {
		if err := onNew(func(ctx context.Context, s bench.Surge) (err error) {
			run.Capacity, err = s.MeasureCapacity(ctx)
			return err
		}); err != nil {
			return nil, err
		}
	}
	err = onNew(func(ctx context.Context, s bench.Surge) (err error) {
		report, err = s.Run(ctx)
		return err
	})
	return report, err
}
