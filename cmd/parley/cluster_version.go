package main

import (
	"context"
	"fmt"
	"net/http"

	"parley/cluster/rebalancer"
)

// raiseCmd is `parley cluster raise-version`.
type raiseCmd struct {
	opsClient
	WithoutGone bool `help:"Ignore nodes that are not running. Those with an older version are refused when they come back."`
}

func (c *raiseCmd) Run(ctx context.Context, s streams) error {
	var done rebalancer.VersionRaise
	if err := c.call(ctx, http.MethodPost, "/cluster/version", rebalancer.VersionRaise{WithoutGone: c.WithoutGone}, &done); err != nil {
		return err
	}
	_, err := fmt.Fprintf(s.Out, "the cluster's version was raised from %d to %d: nodes can no longer go back to an older parley\n", done.From, done.To)
	return err
}
