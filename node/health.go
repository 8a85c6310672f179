package node

import (
	"context"
	"encoding/json"
	"runtime"
	"runtime/metrics"
	"sync"
	"time"

	"parley/cluster/health"
	"parley/cluster/rebalancer"
	"parley/engine/id"
	"parley/node/ops"
	"parley/node/ops/probe"
	"parley/node/selfcheck"
)

// questionDelays asks a node for its health.Delays.
const questionDelays = "delays"

// watchHealth drains this node of a cluster while it is degraded or cannot confirm its configuration, and warns about
// its metrics and its data folder, until peers.stopHealth is called.
func (n *Node) watchHealth(registry *ops.Registry) {
	p, members := n.peers, n.peers.members.Load()
	cores := time.Duration(runtime.GOMAXPROCS(0))
	p.health = health.New(health.Options{
		Name: p.keys.Identity.Name(), Disk: n.replicas, CPUTime: func() time.Duration { return probe.CPUTime() / cores },
		RoundTrips: p.Relays.RoundTrips, View: members.View, AskOthers: n.askDelays, Apply: n.applyHealth,
		SlowRoundTrip: time.Duration(n.conf.Peers.SlowRoundTrip),

		Now: n.opts.Now, Logger: n.log, Registerer: registry,
	})
	p.watched.Store(true)
	p.requests.Answer(questionDelays, func(id.ID, []byte) ([]byte, error) { return json.Marshal(p.health.Delays()) })
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { p.health.Run(ctx) })
	lease := n.newConfigLease()
	p.lease.Store(lease)
	running.Go(func() { lease.Run(ctx) })
	n.reportConfigLease(registry)
	monitor := selfcheck.New(selfcheck.Options{Metrics: registry, Note: n.checks.Note, Now: n.opts.Now, Logger: n.log})
	running.Go(func() { monitor.Run(ctx) })
	running.Go(func() { n.watchDataFolder(ctx) })
	p.stopHealth = func() {
		cancel()
		running.Wait()
	}
}

// load returns what this node is busy with, or nil while it starts.
func (n *Node) load() *rebalancer.Load {
	if !n.peers.watched.Load() {
		return nil
	}
	load := &rebalancer.Load{Clients: n.app.Gateway.Connections(), CPU: n.peers.health.Usage(), Memory: memoryInUse()}
	for _, count := range n.actors.Entities() {
		load.Actors += count
	}
	return load
}

// memoryInUse returns the bytes that Go has from the system and has not returned.
func memoryInUse() int64 {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(samples)
	return int64(samples[0].Value.Uint64() - samples[1].Value.Uint64())
}

func (n *Node) askDelays(ctx context.Context) (all []health.Delays) {
	for _, answer := range n.askOthers(ctx, questionDelays, nil) {
		var d health.Delays
		if json.Unmarshal(answer, &d) == nil {
			all = append(all, d)
		}
	}
	return all
}

func (n *Node) applyHealth(s health.State) {
	if err := n.changeDrain(func(d *drainState) { d.health = s }); err != nil {
		n.log.Warn("the other nodes may learn late of the health of this node", "err", err)
	}
}
