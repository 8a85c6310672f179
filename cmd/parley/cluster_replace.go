package main

import (
	"context"
	"net/http"

	"parley/cluster/rebalancer"
	"parley/node/admin"
)

// replaceCmd is `parley cluster replace`.
type replaceCmd struct {
	opsClient
	Node   string `arg:"" help:"Name of the lost node."`
	DryRun bool   `name:"dry-run" help:"Show for each shard what would be done, without changing anything."`
	JSON   bool   `name:"json" help:"Print one JSON object."`
}

// Run sends the request, or asks for the plan. Obstacles are returned as an error.
func (c *replaceCmd) Run(ctx context.Context, s streams) error {
	var r rebalancer.Replacement
	if err := c.call(ctx, http.MethodPost, "/cluster/replace", admin.ReplaceRequest{Node: c.Node, DryRun: c.DryRun}, &r); err != nil {
		return err
	}
	var err error
	if c.JSON {
		err = writeJSON(s.Out, r)
	} else {
		err = r.Text(s.Out)
	}
	if err == nil && len(r.Stands) > 0 {
		err = errSilent
	}
	return err
}
