package main

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/bench"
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
		return c.run(ctx, s, bench.Crowd{Rest: c.Rest})
	}
	if c.Connections < 0 {
		return usageError{errors.New("bench idle: --connections must be 0 or more")}
	}
	if err := bench.EnoughHandles(c.share(0)); err != nil {
		return err
	}
	if err := c.prepare(true); err != nil {
		return err
	}
	run := bench.Spread{Connections: c.Connections, Rest: c.Rest, Commit: benchCommit(), Settings: bench.Settings{Nodes: c.Nodes, Profile: c.Profile},
		Progress: bench.ProgressOn(s.Err)}
	next := c.announce(run.Progress)
	report, err := bench.Interleave(c.Rounds, func() (report *bench.CrowdReport, err error) {
		next()
		err = onCluster(ctx, s, c.Nodes, c.share(0), run.Progress, func(nodes []*child) error {
			return whileRunning(ctx, nodes, func(ctx context.Context) error {
				report, err = c.spread(ctx, s, nodes, run)
				return err
			})
		})
		return report, err
	}, nil)
	if err != nil {
		return err
	}
	return c.tell(s, report)
}

// share returns how many customers a node has. None has more than the first.
func (c *benchIdleCmd) share(node int) int { return (c.Connections + c.Nodes - 1 - node) / c.Nodes }

// spread measures a cluster, with one process of customers for each node.
func (c *benchIdleCmd) spread(ctx context.Context, s streams, nodes []*child, run bench.Spread) (*bench.CrowdReport, error) {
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
	run.Profiles, run.Connect = c.profilesOf(nodes[0]), func() error {
		run.Progress("connecting customers", 0, 0)
		var all errgroup.Group
		for i, n := range nodes {
			all.Go(func() (err error) {
				customers[i], err = startSelf(s, "a process of customers", nil, []string{"bench", "hold", n.URL, inbox, strconv.Itoa(c.share(i))})
				return err
			})
		}
		return all.Wait()
	}
	return run.Run(ctx)
}

// benchHoldCmd keeps customers connected in a process of its own, which has its own limit of open files.
type benchHoldCmd struct {
	URL         string `arg:"" help:"Address of the gateway."`
	Inbox       string `arg:"" help:"Inbox of the customers."`
	Connections int    `arg:"" help:"Number of customers."`
}

func (c *benchHoldCmd) Run(ctx context.Context, s streams) error {
	if err := bench.Hold(ctx, c.URL, c.Inbox, c.Connections); err != nil {
		return err
	}
	if err := json.NewEncoder(s.Out).Encode(serveOutput{}); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

func (c *benchStormCmd) Run(ctx context.Context, s streams) error {
	return c.run(ctx, s, bench.Crowd{Storm: true})
}

// quickConnections is the most that --quick connects.
const quickConnections = 1000

func (c *crowdFlags) run(ctx context.Context, s streams, run bench.Crowd) error {
	if c.Connections < 1 {
		return usageError{errors.New("bench: --connections must be greater than 0")}
	}
	if c.Quick {
		c.Connections = min(c.Connections, quickConnections)
	}
	run.Connections, run.Commit, run.Settings, run.Progress = c.Connections, benchCommit(), bench.Settings{Profile: c.Profile}, bench.ProgressOn(s.Err)
	handles := run.Connections
	if run.Storm { // the server may accept a new connection before it has seen the end of the old one
		handles += handles / 2
	}
	if err := bench.EnoughHandles(handles); err != nil {
		return err
	}
	if err := c.prepare(true); err != nil {
		return err
	}
	var floor func() (*bench.CrowdReport, error)
	if run.Storm {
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
		if run.Token, run.Inbox, err = prepareInbox(ctx, server); err != nil {
			return err
		}
		run.URL, run.Ops, run.PID, run.Profiles = server.URL, []string{server.OpsURL}, server.PID(), c.profilesOf(server)
		report, err = run.Run(ctx)
		return err
	})
	return report, err
}

// prepareInbox signs in as the first administrator, and creates an inbox without agents.
func prepareInbox(ctx context.Context, server *child) (token, inbox string, err error) {
	if token, err = bench.Administrator(ctx, server.URL, server.AdminURL); err != nil {
		return "", "", err
	}
	fixture, err := bench.Prepare(ctx, server.URL, token, 0, 1, nil)
	return token, fixture.Inbox, err
}
