package runner

import (
	"context"
	"errors"

	"parley/bench"
)

// Chats measures conversations on a new server. With floor, the reference relay is measured before and after each round.
func (r Runner) Chats(ctx context.Context, run bench.Chats, floor bool) (*bench.Report, error) {
	return r.rounds(ctx, run, floor, r.measureNew)
}

// Failover is like Chats, on three nodes of which one is killed.
func (r Runner) Failover(ctx context.Context, run bench.Chats, floor bool) (*bench.Report, error) {
	return r.rounds(ctx, run, floor, r.measureFailover)
}

// Remote is like Chats, on the running server at run.URL.
func (r Runner) Remote(ctx context.Context, run bench.Chats, floor bool) (*bench.Report, error) {
	server := bench.Remote{URL: run.URL, Token: run.Token}
	return r.rounds(ctx, run, floor, func(ctx context.Context, run bench.Chats) (report *bench.Report, err error) {
		err = server.During(ctx, func(ctx context.Context) error {
			report, err = run.Run(ctx)
			return err
		})
		return report, err
	})
}

// rounds measures all rounds. The reference relay has half of the duration each time.
func (r Runner) rounds(ctx context.Context, run bench.Chats, floor bool, measure func(context.Context, bench.Chats) (*bench.Report, error)) (*bench.Report, error) {
	var relay func() (*bench.Report, error)
	if floor {
		relay = func() (*bench.Report, error) {
			return onRelay(ctx, r, run.Progress, func(ctx context.Context, relay *child) (*bench.Report, error) {
				run := run
				run.URL, run.PID, run.Duration, run.Relay, run.Audit = relay.URL, relay.PID(), run.Duration/2, true, false
				report, err := run.Run(ctx)
				if err == nil && report.Failed > 0 {
					err = errors.New(report.FirstFault)
				}
				return report, err
			})
		}
	}
	next := r.announce(run.Progress)
	return bench.Interleave(r.Rounds, func() (*bench.Report, error) {
		next()
		return measure(ctx, run)
	}, relay)
}

// measureNew measures a new server.
func (r Runner) measureNew(ctx context.Context, run bench.Chats) (*bench.Report, error) {
	server, err := r.startServer(run.Connections(), "--join", "")
	if err != nil {
		return nil, err
	}
	defer server.stop()
	run.PID, run.Ops = server.PID(), []string{server.OpsURL}
	return r.measureOn(ctx, server, run)
}

func (r Runner) measureOn(ctx context.Context, server *child, run bench.Chats) (report *bench.Report, err error) {
	err = server.During(ctx, func(ctx context.Context) error {
		if run.Token, err = bench.Administrator(ctx, server.URL, server.AdminURL); err != nil {
			return err
		}
		profiles := r.profilesOf(server)
		run.URL, run.Begun = server.URL, func() { profiles.Start(ctx, run.Duration) }
		if report, err = run.Run(ctx); err == nil {
			report.Profile, err = profiles.Finish(ctx)
		}
		return err
	})
	return report, err
}

// measureFailover connects customers to the first node and agents to the second, and kills the third after half of the time.
func (r Runner) measureFailover(ctx context.Context, run bench.Chats) (report *bench.Report, err error) {
	err = r.onCluster(ctx, 3, run.Connections(), run.Progress, func(nodes []*child) error {
		run.Others, run.Kill = []string{nodes[1].URL}, nodes[2].Kill
		return nodes[1].During(ctx, func(ctx context.Context) error {
			report, err = r.measureOn(ctx, nodes[0], run)
			return err
		})
	})
	return report, err
}
