package main

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"parley/cluster/rebalancer"
	"parley/internal/backoff"
	"parley/node/admin"
)

// decommissionPoll is the time between two steps of a decommission.
const decommissionPoll = time.Second

// decommissionCmd is `parley cluster decommission`.
type decommissionCmd struct {
	opsClient
	Node string `arg:"" help:"Name of the node."`
}

// Run repeats the request until the node has left, and prints each change.
func (c *decommissionCmd) Run(ctx context.Context, s streams) error {
	for shown := ""; ; {
		var d rebalancer.Decommission
		err := c.call(ctx, http.MethodPost, "/cluster/decommission", admin.DecommissionRequest{Node: c.Node}, &d)
		if err != nil && shown == "" {
			return err
		}
		if err != nil {
			return c.unfinished(err)
		}
		if d.Done {
			fmt.Fprintf(s.Out, "%s has left the cluster, and ends by itself. "+
				"Remove its service and delete its data folder, which is refused from now on\n", c.Node)
			return nil
		}
		line := fmt.Sprintf("%s leads %d shards, holds %d and has %d clients", c.Node, d.Leads, d.Held, d.Clients)
		if d.Waits != "" {
			line += "; waiting for " + d.Waits
		}
		if line != shown {
			shown = line
			fmt.Fprintln(s.Out, line)
		}
		if !backoff.Sleep(ctx, decommissionPoll) {
			return c.unfinished(ctx.Err())
		}
	}
}

func (c *decommissionCmd) unfinished(cause error) error {
	return fmt.Errorf("%s has not left yet: run the command again to continue, or parley cluster drain --undo %s to keep the node: %w",
		c.Node, c.Node, cause)
}
