package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"parley/bench"
)

// crowdFlags are the flags of the scenarios with many idle customers.
type crowdFlags struct {
	Connections int `default:"10000" help:"Customers who are connected, each with a conversation."`
	reportFlags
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
	run := bench.Crowd{Connections: c.Connections, Rest: 30 * time.Second, Storm: storm, Commit: thisBuild().Commit, Progress: progressOn(s.Err)}
	if c.Quick {
		run.Connections, run.Rest = min(run.Connections, quickConnections), 2*time.Second
	}
	handles := run.Connections
	if storm { // the server may accept a new connection before it has seen the end of the old one
		run.Rest, handles = 0, handles+handles/2
	}
	if err := enoughHandles(handles); err != nil {
		return err
	}
	report, err := c.measure(ctx, s, run)
	if err != nil {
		return err
	}
	if storm {
		relay, err := startRelay(ctx, s)
		if err != nil {
			return err
		}
		defer relay.stop()
		run.URL, run.PID = relay.URL, relay.pid()
		floor, err := run.Run(ctx)
		if err != nil {
			return fmt.Errorf("the reference relay: %w", err)
		}
		report.Compare(floor)
	}
	return c.tell(s, report)
}

func (c *crowdFlags) measure(ctx context.Context, s streams, run bench.Crowd) (*bench.CrowdReport, error) {
	server, err := startServer(ctx, s, []string{"PARLEY_LIMITS_CONNECTIONS=" + strconv.Itoa(2*run.Connections)}, "--join", "")
	if err != nil {
		return nil, err
	}
	defer server.stop()
	token, err := server.administrator(ctx)
	if err != nil {
		return nil, err
	}
	fixture, err := bench.Prepare(ctx, server.URL, token, 0, 1, nil)
	if err != nil {
		return nil, err
	}
	run.URL, run.Ops, run.PID, run.Inbox = server.URL, server.OpsURL, server.pid(), fixture.Inbox
	return run.Run(ctx)
}
