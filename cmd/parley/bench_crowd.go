package main

import (
	"context"
	"encoding/json"
	"errors"
	"time"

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
		c.Rest = min(c.Rest, 2*time.Second)
	}
	return c.run(ctx, s, scenario.Crowd{Rest: c.Rest}, c.Nodes)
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
	return c.run(ctx, s, scenario.Crowd{Storm: true}, 1)
}

// quickConnections is the most that --quick connects.
const quickConnections = 1000

func (c *crowdFlags) run(ctx context.Context, s streams, run scenario.Crowd, nodes int) error {
	switch {
	case nodes == 1 && c.Connections < 1:
		return usageError{errors.New("bench: --connections must be greater than 0")}
	case c.Connections < 0:
		return usageError{errors.New("bench idle: --connections must be 0 or more")}
	case c.Quick:
		c.Connections = min(c.Connections, quickConnections)
	}
	r := c.runner(s)
	run.Connections, run.Preset = c.Connections, c.preset(s, reporting.Settings{})
	if nodes > 1 {
		r.Nodes, run.Settings.Nodes = nodes, nodes
	}
	handles := runner.Share(run.Connections, nodes, 0)
	if run.Storm { // the server may accept a new connection before it has seen the end of the old one
		handles += handles / 2
	}
	if err := c.ready(handles, true); err != nil {
		return err
	}
	report, err := r.Crowd(ctx, run)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}
