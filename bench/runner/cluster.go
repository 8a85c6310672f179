package runner

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/scenario"
	"parley/cluster/placement"
	"parley/cluster/rebalancer"
	"parley/node/admin"
	"parley/node/keystore"
)

// need is what a scenario asks of its cluster.
type need struct {
	connections int // for which each node has room
	mortal      int // how many of the last nodes may die without ending the scenario
}

// onCluster calls use when p has a cluster: the borrowed one, or a new one of Runner.Nodes that have shared their shards.
func onCluster[R any](
	ctx context.Context, r Runner, p *scenario.Preset, n need, use func(context.Context, []*child) (R, error),
) (report R, err error) {
	var nodes []*child
	run := func(ctx context.Context) (err error) {
		report, err = use(ctx, nodes)
		return err
	}
	if p.Borrowed {
		err = scenario.WhileReachable(ctx, p.Gateways, run)
		return report, err
	}
	count := max(1, r.Nodes)
	p.Target = loadgen.Target{Balanced: true, Replicas: min(count, placement.Copies)}
	for i := range count {
		args := []string{"--name", measure.NodeName(i), "--join", ""}
		if i > 0 {
			args = append(args[:3], nodes[0].Gossip, "--keys", filepath.Join(nodes[0].Data, keystore.Folder))
		}
		node, err := r.startServer(n.connections, args...)
		if err != nil {
			return report, err
		}
		defer node.stop()
		if count > 1 {
			defer node.Kill() // its folder is removed, so it need not hand anything over
		}
		if r.cores != nil {
			if err := measure.Pin(node.PID(), r.cores[i]); err != nil {
				return report, err
			}
		}
		nodes = append(nodes, node)
		p.Gateways, p.Ops = append(p.Gateways, node.URL), append(p.Ops, node.OpsURL)
		p.PIDs, p.Folders = append(p.PIDs, node.PID()), append(p.Folders, node.Data)
	}
	err = whileRunning(ctx, nodes, func(ctx context.Context) (err error) {
		if count > 1 {
			err = AwaitBalance(ctx, p.Ops[0], count, p.Progress)
		}
		if err == nil {
			p.Token, err = fixture.Administrator(ctx, p.Gateways[0], nodes[0].AdminURL)
		}
		return err
	})
	if err == nil {
		err = whileRunning(ctx, nodes[:max(0, count-n.mortal)], run)
	}
	return report, err
}

// onRelay calls use when p has a new reference relay.
func onRelay[R Report](
	ctx context.Context, r Runner, p *scenario.Preset, use func(context.Context) (R, error),
) (report R, err error) {
	p.Progress("the reference relay:", 0, 0)
	relay, err := r.startChild("the process", nil, []string{"bench", "floor"})
	if err == nil {
		defer relay.stop()
		p.Target = loadgen.Target{Gateways: []string{relay.URL}, PIDs: []int{relay.PID()}, Relay: true}
		err = relay.During(ctx, func(ctx context.Context) (err error) {
			if report, err = use(ctx); err == nil && report.Err() != nil {
				report.Write(r.Stderr)
				return report.Err()
			}
			return err
		})
	}
	if err != nil {
		err = fmt.Errorf("the reference relay: %w", err)
	}
	return report, err
}

// whileRunning is measure.Child.During for several processes.
func whileRunning(ctx context.Context, all []*child, use func(context.Context) error) error {
	if len(all) == 0 {
		return use(ctx)
	}
	return all[0].During(ctx, func(ctx context.Context) error { return whileRunning(ctx, all[1:], use) })
}

// AwaitBalance waits until each shard has all its replicas, and no node leads much more than its share.
func AwaitBalance(ctx context.Context, ops string, nodes int, progress measure.Progress) error {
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
