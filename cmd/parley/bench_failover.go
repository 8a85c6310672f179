package main

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"parley/bench"
	"parley/cluster/steward"
	"parley/engine/id"
)

type benchFailoverCmd struct {
	talkFlags
	Rate float64 `default:"250" help:"Messages a second of all conversations together."`
}

func (c *benchFailoverCmd) Run(ctx context.Context, s streams) error {
	run, err := c.scenario("failover", s, bench.Settings{Rate: c.Rate, Lines: 400})
	if err != nil {
		return err
	}
	run.Rate = c.Rate
	return c.run(ctx, s, run, false, c.measure)
}

// measure connects customers to the first node and agents to the second, and kills the third after half of the time.
func (c *benchFailoverCmd) measure(ctx context.Context, s streams, run bench.Chats) (report *bench.Report, err error) {
	var nodes []*child
	for _, name := range []string{"a", "b", "c"} {
		args := []string{"--name", name, "--join", ""}
		if len(nodes) > 0 {
			args = []string{"--name", name, "--join", nodes[0].Gossip, "--keys", filepath.Join(nodes[0].Data, keysFolder)}
		}
		n, err := startServer(s, run.Connections(), args...)
		if err != nil {
			return nil, err
		}
		defer n.stop()
		nodes = append(nodes, n)
	}
	run.Others, run.Kill = []string{nodes[1].URL}, nodes[2].Kill
	err = nodes[1].During(ctx, func(ctx context.Context) error {
		if err := nodes[0].During(ctx, func(ctx context.Context) error { return awaitBalance(ctx, nodes[0].OpsURL, run.Progress) }); err != nil {
			return err
		}
		report, err = c.measureOn(ctx, nodes[0], run)
		return err
	})
	return report, err
}

// awaitBalance waits until three nodes have all shards, and each leads about a third of them.
func awaitBalance(ctx context.Context, ops string, progress func(stage string, done, of int)) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for {
		var status steward.Status
		err := opsClient{Ops: ops}.call(ctx, http.MethodGet, "/cluster", nil, &status)
		held := 0
		for _, n := range status.Nodes {
			held += n.Held
		}
		progress("copying shards", held, 3*id.Shards)
		if held == 3*id.Shards && len(status.Moves) == 0 && status.Led == id.Shards &&
			!slices.ContainsFunc(status.Nodes, func(n steward.NodeStatus) bool { return n.Leads < id.Shards/4 }) {
			return nil
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return fmt.Errorf("the three nodes have not shared their shards: %w (last error: %v)", ctx.Err(), err)
		}
	}
}
