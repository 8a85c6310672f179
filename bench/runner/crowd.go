package runner

import (
	"context"
	"strconv"

	"golang.org/x/sync/errgroup"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/scenario"
)

// Crowd measures idle customers on a new server. A storm of reconnections is also measured on the reference relay.
func (r Runner) Crowd(ctx context.Context, run scenario.Crowd) (*scenario.CrowdReport, error) {
	var floor func() (*scenario.CrowdReport, error)
	if run.Storm {
		floor = func() (*scenario.CrowdReport, error) {
			return onRelay(ctx, r, run.Progress, func(ctx context.Context, relay *child) (*scenario.CrowdReport, error) {
				run := run
				run.URL, run.PID = relay.URL, relay.PID()
				return run.Run(ctx)
			})
		}
	}
	next := r.announce(run.Progress)
	return measure.Interleave(r.Rounds, func() (*scenario.CrowdReport, error) {
		next()
		return r.measureCrowd(ctx, run)
	}, floor)
}

func (r Runner) measureCrowd(ctx context.Context, run scenario.Crowd) (report *scenario.CrowdReport, err error) {
	server, err := r.startServer(run.Connections, "--join", "")
	if err != nil {
		return nil, err
	}
	defer server.stop()
	err = server.During(ctx, func(ctx context.Context) error {
		if run.Token, run.Inbox, err = prepareInbox(ctx, server); err != nil {
			return err
		}
		run.URL, run.Ops, run.PID, run.Profiles = server.URL, []string{server.OpsURL}, server.PID(), r.profilesOf(server)
		report, err = run.Run(ctx)
		return err
	})
	return report, err
}

// Spread measures idle customers on a new cluster of count nodes.
func (r Runner) Spread(ctx context.Context, run scenario.Spread, count int) (*scenario.CrowdReport, error) {
	next := r.announce(run.Progress)
	return measure.Interleave(r.Rounds, func() (report *scenario.CrowdReport, err error) {
		next()
		err = r.onCluster(ctx, count, Share(run.Connections, count, 0), run.Progress, func(nodes []*child) error {
			return whileRunning(ctx, nodes, func(ctx context.Context) error {
				report, err = r.measureSpread(ctx, nodes, run)
				return err
			})
		})
		return report, err
	}, nil)
}

// Share returns how many of the connections the node with that index has. None has more than the first.
func Share(connections, nodes, index int) int { return (connections + nodes - 1 - index) / nodes }

// measureSpread measures a cluster, with one process of customers for each node.
func (r Runner) measureSpread(ctx context.Context, nodes []*child, run scenario.Spread) (*scenario.CrowdReport, error) {
	_, inbox, err := prepareInbox(ctx, nodes[0])
	if err != nil {
		return nil, err
	}
	for _, n := range nodes {
		run.Ops, run.PIDs = append(run.Ops, n.OpsURL), append(run.PIDs, n.PID())
	}
	customers := make([]*child, len(nodes))
	defer func() {
		for _, p := range customers {
			if p != nil {
				p.Kill()
				p.stop()
			}
		}
	}()
	run.Profiles, run.Connect = r.profilesOf(nodes[0]), func() error {
		run.Progress("connecting customers", 0, 0)
		var all errgroup.Group
		for i, n := range nodes {
			all.Go(func() (err error) {
				customers[i], err = r.startSelf("a process of customers", nil, []string{"bench", "hold", n.URL, inbox, strconv.Itoa(Share(run.Connections, len(nodes), i))})
				return err
			})
		}
		return all.Wait()
	}
	return run.Run(ctx)
}

// prepareInbox signs in as the first administrator, and creates an inbox without agents.
func prepareInbox(ctx context.Context, server *child) (token, inbox string, err error) {
	if token, err = fixture.Administrator(ctx, server.URL, server.AdminURL); err != nil {
		return "", "", err
	}
	fixture, err := fixture.Prepare(ctx, server.URL, token, 0, 1)
	return token, fixture.Inbox, err
}
