package runner

import (
	"context"
	"errors"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/scenario"
	"parley/cluster/placement"
)

// Chats measures conversations on a new server or cluster. With floor, the reference relay is measured before and after each round.
func (r Runner) Chats(ctx context.Context, run scenario.Chats, floor bool) (*scenario.Report, error) {
	run.Begun, run.Ended = r.Wait, r.Wait
	if r.Server == Relay {
		run.Scenario = Relay
		return r.measureRelay(ctx, run)
	}
	return r.rounds(ctx, run, floor, r.measureNew)
}

// Failover is like Chats, on three nodes of which one is killed.
func (r Runner) Failover(ctx context.Context, run scenario.Chats, floor bool) (*scenario.Report, error) {
	return r.rounds(ctx, run, floor, r.measureFailover)
}

// Remote is like Chats, on the running server at run.URL.
func (r Runner) Remote(ctx context.Context, run scenario.Chats, floor bool) (*scenario.Report, error) {
	return r.rounds(ctx, run, floor, func(ctx context.Context, run scenario.Chats) (*scenario.Report, error) {
		return onRemote(ctx, run, run.Run)
	})
}

// onRemote measures a scenario on the running cluster that has its gateways. It goes on while one of them is left.
func onRemote[R any](ctx context.Context, at scenario.Chats, run func(context.Context) (R, error)) (report R, err error) {
	err = scenario.WhileReachable(ctx, at.Gateways(), func(ctx context.Context) error {
		report, err = run(ctx)
		return err
	})
	return report, err
}

// rounds measures all rounds. The reference relay has half of the duration each time.
func (r Runner) rounds(ctx context.Context, run scenario.Chats, floor bool, use func(context.Context, scenario.Chats) (*scenario.Report, error)) (*scenario.Report, error) {
	var relay func() (*scenario.Report, error)
	if floor {
		relay = func() (*scenario.Report, error) {
			run := run
			run.Duration /= 2
			return r.measureRelay(ctx, run)
		}
	}
	next := r.announce(run.Progress)
	return measure.Interleave(r.Rounds, func() (*scenario.Report, error) {
		next()
		return use(ctx, run)
	}, relay)
}

func (r Runner) measureRelay(ctx context.Context, run scenario.Chats) (*scenario.Report, error) {
	return onRelay(ctx, r, run.Progress, func(ctx context.Context, relay *child) (*scenario.Report, error) {
		run.URL, run.PIDs, run.Relay, run.Audit = relay.URL, []int{relay.PID()}, true, false
		run.Others, run.Borrowed = nil, false
		report, err := run.Run(ctx)
		if err == nil && report.Failed > 0 {
			err = errors.New(report.FirstFault)
		}
		return report, err
	})
}

// measureNew measures a new server, or a new cluster whose gateways share the clients.
func (r Runner) measureNew(ctx context.Context, run scenario.Chats) (report *scenario.Report, err error) {
	err = r.onNodes(ctx, run.Connections(), run.Progress, func(nodes []*child) error {
		report, err = r.measureOn(ctx, nodes, across(nodes, run))
		return err
	})
	return report, err
}

// across returns a scenario whose clients are spread over the nodes.
func across(nodes []*child, run scenario.Chats) scenario.Chats {
	run.URL, run.Balanced, run.Replicas = nodes[0].URL, true, min(len(nodes), placement.Copies)
	for i, n := range nodes {
		run.Folders = append(run.Folders, n.Data)
		if run.PIDs, run.Ops = append(run.PIDs, n.PID()), append(run.Ops, n.OpsURL); i > 0 {
			run.Others = append(run.Others, n.URL)
		}
	}
	return run
}

// measureOn signs in at the first of the nodes, and profiles all of them.
func (r Runner) measureOn(ctx context.Context, nodes []*child, run scenario.Chats) (report *scenario.Report, err error) {
	err = whileRunning(ctx, nodes, func(ctx context.Context) error {
		if run.Token, err = fixture.Administrator(ctx, nodes[0].URL, nodes[0].AdminURL); err != nil {
			return err
		}
		run.URL = nodes[0].URL
		report, err = r.profiled(ctx, nodes, run)
		return err
	})
	return report, err
}

// profiled runs a scenario, and profiles the nodes during its measurement.
func (r Runner) profiled(ctx context.Context, nodes []*child, run scenario.Chats) (*scenario.Report, error) {
	profiles, wait := r.profilesOf(nodes...), run.Begun
	run.Begun = func() {
		if wait != nil {
			wait()
		}
		profiles.Start(ctx, run.Duration)
	}
	report, err := run.Run(ctx)
	if err == nil {
		report.Profile, err = profiles.Finish(ctx)
	}
	return report, err
}

// measureFailover connects customers to the first node and agents to the second, and kills the third after half of the time.
func (r Runner) measureFailover(ctx context.Context, run scenario.Chats) (report *scenario.Report, err error) {
	err = r.onCluster(ctx, 3, run.Connections(), run.Progress, func(nodes []*child) error {
		run.Others, run.Kill = []string{nodes[1].URL}, nodes[2].Kill
		return nodes[1].During(ctx, func(ctx context.Context) error {
			report, err = r.measureOn(ctx, nodes[:1], run)
			return err
		})
	})
	return report, err
}
