package main

import (
	"context"
	"errors"
	"time"

	"parley/bench"
)

// crowdFlags are the flags of the scenarios with many idle customers.
type crowdFlags struct {
	Connections int `default:"10000" help:"Customers who are connected, each with a conversation."`
	roundFlags
}

type (
	benchIdleCmd  struct{ crowdFlags }
	benchStormCmd struct{ crowdFlags }
)

func (c *benchIdleCmd) Run(ctx context.Context, s streams) error { return c.run(ctx, s, false) }

func (c *benchStormCmd) Run(ctx context.Context, s streams) error { return c.run(ctx, s, true) }

// quickConnections is the most that --quick connects.
const quickConnections = 1000

func (c *crowdFlags) run(ctx context.Context, s streams, storm bool) error {
	if c.Connections < 1 {
		return usageError{errors.New("bench: --connections must be greater than 0")}
	}
	run := bench.Crowd{Connections: c.Connections, Rest: 30 * time.Second, Storm: storm, Commit: benchCommit(),
		Settings: bench.Settings{Profile: c.Profile}, Progress: bench.ProgressOn(s.Err)}
	if c.Quick {
		run.Connections, run.Rest = min(run.Connections, quickConnections), 2*time.Second
	}
	handles := run.Connections
	if storm { // the server may accept a new connection before it has seen the end of the old one
		handles += handles / 2
	}
	if err := bench.EnoughHandles(handles); err != nil {
		return err
	}
	if err := c.prepare(true); err != nil {
		return err
	}
	var floor func() (*bench.CrowdReport, error)
	if storm {
		floor = func() (*bench.CrowdReport, error) {
			return onRelay(ctx, s, run.Progress, func(ctx context.Context, relay *child) (*bench.CrowdReport, error) {
				run := run
				run.URL, run.PID = relay.URL, relay.PID()
				return run.Run(ctx)
			})
		}
	}
	next := c.announce(run.Progress)
	report, err := bench.Interleave(c.Rounds, func() (*bench.CrowdReport, error) {
		next()
		return c.measure(ctx, s, run)
	}, floor)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}

func (c *crowdFlags) measure(ctx context.Context, s streams, run bench.Crowd) (report *bench.CrowdReport, err error) {
	server, err := startServer(s, run.Connections, "--join", "")
	if err != nil {
		return nil, err
	}
	defer server.stop()
	err = server.During(ctx, func(ctx context.Context) error {
		if run.Token, err = bench.Administrator(ctx, server.URL, server.AdminURL); err != nil {
			return err
		}
		fixture, err := bench.Prepare(ctx, server.URL, run.Token, 0, 1, nil)
		if err != nil {
			return err
		}
		run.URL, run.Ops, run.PID, run.Inbox, run.Profiles = server.URL, server.OpsURL, server.PID(), fixture.Inbox, c.profilesOf(server)
		report, err = run.Run(ctx)
		return err
	})
	return report, err
}
