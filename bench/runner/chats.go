package runner

import (
	"context"

	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/scenario"
)

// Chats measures conversations. With floor, the reference relay is measured for half of the duration before and after
// each round.
func (r Runner) Chats(ctx context.Context, run scenario.Chats, floor bool) (*scenario.Report, error) {
	run.Begun, run.Ended = r.Wait, r.Wait
	if r.Server == Relay {
		run.Scenario = Relay
		return r.measureRelay(ctx, run)
	}
	var relay func() (*scenario.Report, error)
	if floor {
		half := run
		half.Duration /= 2
		relay = func() (*scenario.Report, error) { return r.measureRelay(ctx, half) }
	}
	use := func(ctx context.Context, _ []*child) (*scenario.Report, error) { return r.profiled(ctx, run.Ops, run) }
	return measure.Interleave(r.Rounds, announce(r, run.Progress, func() (*scenario.Report, error) {
		return onCluster(ctx, r, &run.Preset, need{connections: run.Connections()}, use)
	}), relay)
}

func (r Runner) measureRelay(ctx context.Context, run scenario.Chats) (*scenario.Report, error) {
	return onRelay(ctx, r, &run.Preset, func(ctx context.Context) (*scenario.Report, error) { return run.Run(ctx) })
}

// Failover connects customers to the first of three nodes and agents to the second, and kills the third after half of
// the time.
func (r Runner) Failover(ctx context.Context, run scenario.Chats) (*scenario.Report, error) {
	r.Nodes = 3
	use := func(ctx context.Context, nodes []*child) (*scenario.Report, error) {
		run.Target, run.Kill = loadgen.Target{Gateways: run.Gateways[:2], Token: run.Token}, nodes[2].Kill
		return r.profiled(ctx, []string{nodes[0].OpsURL}, run)
	}
	return measure.Interleave(r.Rounds, announce(r, run.Progress, func() (*scenario.Report, error) {
		return onCluster(ctx, r, &run.Preset, need{connections: run.Connections(), mortal: 1}, use)
	}), nil)
}

// Capacity searches for the limit of a cluster. All steps use the same one.
func (r Runner) Capacity(ctx context.Context, search scenario.Capacity) (*scenario.CapacityReport, error) {
	connections := measure.MaxConnections()
	step := func(ctx context.Context, run scenario.Chats) (*scenario.Report, error) {
		return r.profiled(ctx, run.Ops, run)
	}
	use := func(ctx context.Context, _ []*child) (*scenario.CapacityReport, error) {
		return search.Run(ctx, connections, step)
	}
	return onCluster(ctx, r, &search.Preset, need{connections: connections}, use)
}

// profiled runs a scenario, and profiles the nodes with these operations addresses during its measurement.
func (r Runner) profiled(ctx context.Context, ops []string, run scenario.Chats) (*scenario.Report, error) {
	profiles, wait := r.profilesOf(ops), run.Begun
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

// Surge measures a rush. The capacity of a new cluster is measured on another, whose memory does not count.
func (r Runner) Surge(ctx context.Context, run scenario.Surge) (_ *scenario.SurgeReport, err error) {
	room := need{connections: 5000} // about the default of limits.connections, which a rush may fill
	if run.Capacity == 0 {
		use := func(ctx context.Context, _ []*child) (float64, error) { return run.MeasureCapacity(ctx) }
		if run.Capacity, err = onCluster(ctx, r, &run.Preset, room, use); err != nil {
			return nil, err
		}
	}
	return onCluster(ctx, r, &run.Preset, room, func(ctx context.Context, _ []*child) (*scenario.SurgeReport, error) {
		run.Profiles = r.profilesOf(run.Ops)
		return run.Run(ctx)
	})
}
