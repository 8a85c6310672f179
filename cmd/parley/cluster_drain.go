package main

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/internal/backoff"
	"parley/node/admin"
)

// drainPoll is the time between two requests for the status during a drain.
const drainPoll = 500 * time.Millisecond

// drainCmd is `parley cluster drain`.
type drainCmd struct {
	opsClient
	Node   string        `arg:"" help:"Name of the node."`
	Undo   bool          `help:"End the drain: the node leads shards and accepts clients again."`
	Within time.Duration `help:"How long to wait until the node leads no shard." default:"2m" placeholder:"LENGTH"`
}

// Run sends the request and waits until the node leads no shard. Errors: errDiffers if it must not be stopped.
func (c *drainCmd) Run(ctx context.Context, s streams) error {
	if c.Undo {
		return c.undo(ctx, s)
	}
	status, err := c.status(ctx)
	if err != nil {
		return err
	}
	if c.isOnlyNode(status) {
		fmt.Fprintf(s.Out, "it is not safe to stop it: %s is the only node, and no other can take over. "+
			"It was not drained. To stop it despite the outage, stop it without a drain\n", c.Node)
		return errDiffers
	}
	if err := c.call(ctx, http.MethodPost, "/cluster/drain", admin.DrainRequest{Node: c.Node}, nil); err != nil {
		return err
	}
	if status, err = c.awaitHandOver(ctx, s); err != nil {
		return err
	}
	if c.risk(status) != "" { // a new leader may not have heard from its followers yet
		backoff.Sleep(ctx, drainPoll)
		if status, err = c.status(ctx); err != nil {
			return err
		}
	}
	if risk := c.risk(status); risk != "" {
		fmt.Fprintf(s.Out, "it is not safe to stop it: %s. See parley cluster status\n", risk)
		return errDiffers
	}
	_, err = fmt.Fprintln(s.Out, "it can be stopped now")
	return err
}

func (c *drainCmd) status(ctx context.Context) (status rebalancer.Status, err error) {
	err = c.call(ctx, http.MethodGet, "/cluster", nil, &status)
	return status, err
}

func (c *drainCmd) isOnlyNode(status rebalancer.Status) bool {
	_, found := c.nodeIn(status)
	return found && !slices.ContainsFunc(status.Nodes, func(n rebalancer.NodeStatus) bool {
		return n.Name != c.Node && n.State != "replaced"
	})
}

// awaitHandOver prints how many shards the node leads, and returns the first status in which it leads none.
func (c *drainCmd) awaitHandOver(ctx context.Context, s streams) (rebalancer.Status, error) {
	ctx, cancel := context.WithTimeout(ctx, c.Within)
	defer cancel()
	for left := -1; ; {
		status, err := c.status(ctx)
		if err != nil && ctx.Err() == nil {
			return status, err
		}
		if n, found := c.nodeIn(status); found && !n.Silent && n.Leads != left {
			left = n.Leads
			fmt.Fprintf(s.Out, "%s leads %d shards\n", c.Node, left)
		}
		switch {
		case left == 0:
			return status, nil
		case backoff.Sleep(ctx, drainPoll):
		case left < 0:
			const text = "%s has not reported its shards within %s: see parley cluster status"
			return status, fmt.Errorf(text, c.Node, c.Within)
		default:
			return status, fmt.Errorf("%s still leads %d shards after %s: check with parley cluster status "+
				"that another node has up-to-date replicas. It refuses clients until you run this command with --undo",
				c.Node, left, c.Within)
		}
	}
}

// nodeIn returns the status of the node. One that has lost its folder may be listed with a predecessor of its name.
func (c *drainCmd) nodeIn(status rebalancer.Status) (n rebalancer.NodeStatus, found bool) {
	for _, n := range status.Nodes {
		if n.Name == c.Node && n.State != "replaced" {
			return n, true
		}
	}
	return n, false
}

// risk returns why the status does not show that the node can be stopped, or the empty string. The replicas of a
// drained node still vote, and the other nodes may need them.
func (c *drainCmd) risk(status rebalancer.Status) string {
	for _, reason := range status.Stands {
		if strings.HasSuffix(reason, " without "+c.Node) {
			return reason
		}
	}
	if status.Led < status.Shards {
		return "some shards have no leader that answered"
	}
	own, found := c.nodeIn(status)
	if !found || own.State == member.Serving.String() || own.Leads > 0 {
		return c.Node + " is not drained any more"
	}
	zoneMayStop := slices.Contains(status.Zones, rebalancer.ZoneStatus{Name: own.Zone, Safe: true})
	for _, n := range status.Nodes {
		drained := n.State == member.Draining.String() && n.Degraded == "" && n.Held > 0
		switch {
		case n.Silent:
			return n.Name + " does not answer"
		case drained && n.Name != c.Node && !(zoneMayStop && n.Zone == own.Zone):
			return n.Name + " is drained too, and may be stopped at any moment"
		}
	}
	return ""
}

// undo ends the drain. It reads the status first, because the request makes the node forget that it is slow.
// Errors: errDiffers if the node stays drained.
func (c *drainCmd) undo(ctx context.Context, s streams) error {
	status, err := c.status(ctx)
	if err != nil {
		return err
	}
	err = c.call(ctx, http.MethodPost, "/cluster/drain", admin.DrainRequest{Node: c.Node, Undo: true}, nil)
	if err != nil {
		return err
	}
	switch n, _ := c.nodeIn(status); {
	case n.Degraded == "" || n.Recovering:
		fmt.Fprintln(s.Out, c.Node, "is no longer drained")
	case n.Degraded == member.DiskFull:
		fmt.Fprintln(s.Out, c.Node, "is still degraded: disk full. It returns by itself when there is free space")
		return errDiffers
	default:
		fmt.Fprintln(s.Out, c.Node, "is no longer drained, but may drain itself if its fault lasts:", n.Describe())
	}
	return nil
}
