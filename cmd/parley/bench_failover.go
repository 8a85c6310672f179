package main

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"parley/cluster/steward"
	"parley/engine/id"
)

type benchFailoverCmd struct {
	talkFlags
	Rate float64 `default:"250" help:"Messages a second of all conversations together."`
}

// Run connects customers to the first node and agents to the second, and kills the third after half of the time.
func (c *benchFailoverCmd) Run(ctx context.Context, s streams) error {
	run, err := c.scenario("failover", s, 400)
	if err != nil {
		return err
	}
	var nodes []*child
	for _, name := range []string{"a", "b", "c"} {
		args := []string{"--name", name, "--join", ""}
		if len(nodes) > 0 {
			args = []string{"--name", name, "--join", nodes[0].Gossip, "--keys", filepath.Join(nodes[0].Data, keysFolder)}
		}
		n, err := startServer(ctx, s, nil, args...)
		if err != nil {
			return err
		}
		defer n.stop()
		nodes = append(nodes, n)
	}
	if err := awaitBalance(ctx, nodes[0].OpsURL, run.Progress); err != nil {
		return err
	}
	if run.Token, err = nodes[0].administrator(ctx); err != nil {
		return err
	}
	run.URL, run.Others, run.Dir, run.Rate, run.Audit = nodes[0].URL, []string{nodes[1].URL}, nodes[0].dir, max(0, c.Rate), true
	run.Kill = func() { _ = nodes[2].process.Process.Kill() }
	return c.run(ctx, s, run)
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
		if progress != nil {
			progress("copying shards", held, 3*id.Shards)
		}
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
