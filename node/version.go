package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"parley/actors/actornode"
	"parley/cluster/rebalancer"
	"parley/internal/backoff"
)

// oldestVersion is the oldest cluster version that this program supports.
const oldestVersion = 1

// clusterVersion returns the version that may be written now. For a node that is alone it is its own.
func (n *Node) clusterVersion() uint32 {
	if n.peers == nil {
		return uint32(n.opts.NewestVersion)
	}
	return uint32(min(max(1, n.peers.members.Load().Version()), n.opts.NewestVersion))
}

// versionWithin is how long a node that starts waits to learn the cluster's version.
const versionWithin = 5 * time.Second

// awaitVersion waits until the cluster's version is known. A new cluster writes it a moment after its shards have opened, and until then the
// commands of later versions would be refused.
func (n *Node) awaitVersion(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, versionWithin)
	defer cancel()
	for n.peers != nil && n.peers.members.Load().Version() == 0 {
		if !backoff.Sleep(ctx, 10*time.Millisecond) {
			return
		}
	}
}

// unsupportedEntities returns the entities that this node leads and cannot read.
func unsupportedEntities(n *actornode.Node) (all []rebalancer.UnsupportedEntity) {
	for _, b := range n.UnsupportedEntities() {
		all = append(all, rebalancer.UnsupportedEntity{Shard: b.Shard, Entity: b.Entity.String(), What: b.What, Version: int(b.Version)})
	}
	return all
}

// raiseAlone raises the version of a restored cluster, which has only this node. An older backup needs that for the pause, and for the
// erasures since then.
func (n *Node) raiseAlone(ctx context.Context) error {
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	var err error
	for tries := 0; n.clusterVersion() < uint32(n.opts.NewestVersion); tries++ {
		if ctx.Err() != nil || tries == 150 {
			return fmt.Errorf("raise the cluster's version: %w", errors.Join(err, ctx.Err(), errors.New("it has not taken effect")))
		}
		_, err = n.peers.rebalancer.RaiseVersion(ctx, rebalancer.VersionRaise{})
		<-again.C
	}
	n.log.Warn("the version of the restored cluster was raised, because its pause or its erasures need that", "cluster_version", n.opts.NewestVersion)
	return nil
}
