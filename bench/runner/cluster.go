package runner

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"parley/bench/measure"
	"parley/cluster/placement"
	"parley/cluster/rebalancer"
	"parley/node/admin"
	"parley/node/keystore"
)

// onNodes is onCluster with Runner.Nodes, which may be a single server.
func (r Runner) onNodes(ctx context.Context, connections int, progress func(stage string, done, of int), use func(nodes []*child) error) error {
	if r.Nodes > 1 {
		return r.onCluster(ctx, r.Nodes, connections, progress, use)
	}
	server, err := r.startServer(connections, "--join", "")
	if err != nil {
		return err
	}
	defer server.stop()
	return use([]*child{server})
}

// onCluster starts so many nodes, each with room for so many connections, and calls use when they have shared their shards.
func (r Runner) onCluster(ctx context.Context, count, connections int, progress func(stage string, done, of int), use func(nodes []*child) error) error {
	var nodes []*child
	for i := range count {
		args := []string{"--name", measure.NodeName(i), "--join", ""}
		if i > 0 {
			args = append(args[:3], nodes[0].Gossip, "--keys", filepath.Join(nodes[0].Data, keystore.Folder))
		}
		n, err := r.startServer(connections, args...)
		if err != nil {
			return err
		}
		defer n.stop()
		defer n.Kill() // its folder is removed, so it need not hand anything over
		nodes = append(nodes, n)
	}
	if err := whileRunning(ctx, nodes, func(ctx context.Context) error { return awaitBalance(ctx, nodes[0].OpsURL, count, progress) }); err != nil {
		return err
	}
	return use(nodes)
}

// whileRunning is measure.Child.During for several processes.
func whileRunning(ctx context.Context, all []*child, use func(context.Context) error) error {
	if len(all) == 0 {
		return use(ctx)
	}
	return all[0].During(ctx, func(ctx context.Context) error { return whileRunning(ctx, all[1:], use) })
}

// awaitBalance waits until each shard has all its replicas, and no node leads much more than its share.
func awaitBalance(ctx context.Context, ops string, nodes int, progress func(stage string, done, of int)) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for {
		var status rebalancer.Status
		err := admin.Client{Addr: ops}.Call(ctx, http.MethodGet, "/cluster", nil, &status)
		// The server may be another build, so the number of shards is the one that it reports.
		held, copies, share := 0, min(nodes, placement.Copies)*status.Shards, placement.Cap(uint16(status.Shards), nodes, 1)
		for _, n := range status.Nodes {
			held += n.Held
		}
		progress("copying shards", held, copies)
		if held == copies && len(status.Nodes) == nodes && len(status.Moves) == 0 && status.Led == status.Shards &&
			!slices.ContainsFunc(status.Nodes, func(n rebalancer.NodeStatus) bool { return n.Leads > share+status.Shards/100 }) {
			return nil
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return fmt.Errorf("the nodes have not shared their shards: %w (last error: %v)", ctx.Err(), err)
		}
	}
}
