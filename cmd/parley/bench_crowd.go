package main

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"parley/bench/measure"
	"parley/bench/reporting"
	"parley/bench/runner"
	"parley/bench/scenario"
)

// crowdFlags are the flags of the scenarios with many idle customers.
type crowdFlags struct {
	Connections int `default:"10000" help:"Customers who are connected, each with a conversation."`
	roundFlags
}

type benchIdleCmd struct {
	crowdFlags
	Nodes int           `default:"1" help:"Nodes among whose gateways the customers are divided. With several, customers have no conversation, and --connections may be 0."`
	Rest  time.Duration `default:"30s" help:"How long to measure the CPU time."`
}

type benchStormCmd struct{ crowdFlags }

func (c *benchIdleCmd) Run(ctx context.Context, s streams) error {
	if c.Nodes < 1 || c.Rest <= 0 {
		return usageError{errors.New("bench idle: --nodes and --rest must be greater than 0")}
	}
	if c.Quick {
		c.Connections, c.Rest = min(c.Connections, quickConnections), min(c.Rest, 2*time.Second)
	}
	if c.Nodes == 1 {
		return c.run(ctx, s, scenario.Crowd{Rest: c.Rest})
	}
	if c.Connections < 0 {
		return usageError{errors.New("bench idle: --connections must be 0 or more")}
	}
	if err := measure.EnoughHandles(runner.Share(c.Connections, c.Nodes, 0)); err != nil {
		return err
	}
	if err := c.prepare(true); err != nil {
		return err
	}
	run := scenario.Spread{Connections: c.Connections, Rest: c.Rest, Commit: benchCommit(), Settings: reporting.Settings{Nodes: c.Nodes, Profile: c.Profile},
		Progress: measure.ProgressOn(s.Err)}
	report, err := c.runner(s).Spread(ctx, run, c.Nodes)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}

// benchHoldCmd keeps customers connected in a process of its own, which has its own limit of open files.
type benchHoldCmd struct {
	URL         string `arg:"" help:"Address of the gateway."`
	Inbox       string `arg:"" help:"Inbox of the customers."`
	Connections int    `arg:"" help:"Number of customers."`
}

func (c *benchHoldCmd) Run(ctx context.Context, s streams) error {
	if err := scenario.Hold(ctx, c.URL, c.Inbox, c.Connections); err != nil {
		return err
	}
	if err := json.NewEncoder(s.Out).Encode(serveOutput{}); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

func (c *benchStormCmd) Run(ctx context.Context, s streams) error {
	return c.run(ctx, s, scenario.Crowd{Storm: true})
}

// quickConnections is the most that --quick connects.
const quickConnections = 1000

func (c *crowdFlags) run(ctx context.Context, s streams, run scenario.Crowd) error {
	if c.Connections < 1 {
		return usageError{errors.New("bench: --connections must be greater than 0")}
	}
	if c.Quick {
		c.Connections = min(c.Connections, quickConnections)
	}
	run.Connections, run.Commit, run.Settings, run.Progress = c.Connections, benchCommit(), reporting.Settings{Profile: c.Profile}, measure.ProgressOn(s.Err)
	handles := run.Connections
	if run.Storm { // the server may accept a new connection before it has seen the end of the old one
		handles += handles / 2
	}
	if err := measure.EnoughHandles(handles); err != nil {
		return err
	}
	if err := c.prepare(true); err != nil {
		return err
	}
	report, err := c.runner(s).Crowd(ctx, run)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}
