package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"parley/cluster/rebalancer"
	"parley/internal/backoff"
	"parley/node/admin"
)

// addedNames are the nodes that the page can add to NodeNames, and remove again.
var addedNames = []string{"d", "e", "f"}

const (
	removeWithin = 10 * time.Minute // for all shards and clients to leave a node
	removeStep   = time.Second      // between two steps of a decommission
)

// add starts one more node, and waits until it serves. A node that fails to start is listed as down, because the
// cluster may know it already. Nodes are added one at a time.
func (c *Cluster) add(ctx context.Context) error {
	if !c.adding.TryLock() {
		return errors.New("a node is being added")
	}
	defer c.adding.Unlock()
	for _, n := range c.slots {
		if n.enlist() {
			return c.startAgain(ctx, n)
		}
	}
	return fmt.Errorf("the demo has at most %d nodes", len(c.slots))
}

// startAgain starts a node that is down.
func (c *Cluster) startAgain(ctx context.Context, n *process) error {
	end, err := n.begin(starting)
	if err != nil {
		return err
	}
	defer end()
	if n.pid() != 0 {
		return fmt.Errorf("node %s is already running", n.name)
	}
	return c.start(ctx, n)
}

// remove decommissions an added node, ends its process and deletes its folder.
func (c *Cluster) remove(ctx context.Context, n *process) error {
	if !n.added() {
		return fmt.Errorf("node %s is one of the first three, which stay", n.name)
	}
	end, err := n.begin(leaving)
	if err != nil {
		return err
	}
	defer end()
	if err := c.decommission(ctx, n); err != nil {
		return fmt.Errorf("node %s was not removed: %w", n.name, err)
	}
	n.killAndWait()
	if err := removeFolder(filepath.Join(c.dir, n.name)); err != nil {
		return err
	}
	n.delist()
	return nil
}

// decommission returns when a node is no member of the cluster any more.
func (c *Cluster) decommission(ctx context.Context, n *process) error {
	ctx, cancel := context.WithTimeout(ctx, removeWithin)
	defer cancel()
	for first := true; ; first = false {
		left, err := c.stepOut(ctx, n)
		switch {
		case left:
			return nil
		case n.pid() == 0:
			return errors.New("it is down: start it again first")
		case err != nil && first: // later errors pass, such as that of an election
			return err
		case !backoff.Sleep(ctx, removeStep):
			return errors.Join(err, ctx.Err())
		}
	}
}

// stepOut takes one step of a decommission. A node may have left already, if the demo ended before it deleted the
// folder.
func (c *Cluster) stepOut(ctx context.Context, n *process) (left bool, err error) {
	status, err := c.status(ctx)
	if err != nil {
		return false, err
	}
	if _, member := memberOf(status, n.name); !member {
		return status.Led == status.Shards, nil // a node without leaders may not know all members
	}
	var step rebalancer.Decommission
	err = c.operate(ctx, http.MethodPost, "/cluster/decommission", admin.DecommissionRequest{Node: n.name}, &step)
	return step.Done, err
}

// memberOf returns the status of a node. A removed node stays in the status, and another one may have its name.
func memberOf(status rebalancer.Status, name string) (rebalancer.NodeStatus, bool) {
	i := slices.IndexFunc(status.Nodes, func(n rebalancer.NodeStatus) bool {
		return n.Name == name && n.State != "replaced"
	})
	if i < 0 {
		return rebalancer.NodeStatus{}, false
	}
	return status.Nodes[i], true
}
