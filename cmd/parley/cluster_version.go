package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"parley/actors/actornode"
	"parley/cluster/steward"
	"parley/engine/entities"
	"parley/engine/entity"
)

// The cluster versions that this program supports: the kinds of events that it knows, and with them the format of rows. A
// test raises the newest one to simulate the next release.
var (
	oldestVersion = 1
	newestVersion = entity.Version
	entityTypes   = entities.Types
)

// clusterVersion returns the version that may be written now. For a node that is alone it is its own.
func (n *node) clusterVersion() uint32 {
	if n.peers == nil {
		return uint32(newestVersion)
	}
	return uint32(min(max(1, n.peers.members.Load().Version()), newestVersion))
}

// versionWithin is how long a node that starts waits to learn the cluster's version.
const versionWithin = 5 * time.Second

// awaitVersion waits until the cluster's version is known. A new cluster writes it a moment after its shards have opened, and until then the
// commands of later versions would be refused.
func (n *node) awaitVersion(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, versionWithin)
	defer cancel()
	for n.peers != nil && n.peers.members.Load().Version() == 0 {
		select {
		case <-time.After(10 * time.Millisecond):
		case <-ctx.Done():
			return
		}
	}
}

// tooOld ends the process, because it may not be able to read what other nodes write from now on.
func (p *peers) tooOld(err error) { leave(p.log, err) }

// unsupportedEntities returns the entities that this node leads and cannot read.
func unsupportedEntities(n *actornode.Node) (all []steward.UnsupportedEntity) {
	for _, b := range n.UnsupportedEntities() {
		all = append(all, steward.UnsupportedEntity{Shard: b.Shard, Entity: b.Entity.String(), What: b.What, Version: int(b.Version)})
	}
	return all
}

// raiseCmd is `parley cluster raise-version`.
type raiseCmd struct {
	opsClient
	WithoutGone bool `help:"Ignore nodes that are not running. Those with an older version are refused when they come back."`
}

func (c *raiseCmd) Run(ctx context.Context, s streams) error {
	var done steward.VersionRaise
	if err := c.call(ctx, http.MethodPost, "/cluster/version", steward.VersionRaise{WithoutGone: c.WithoutGone}, &done); err != nil {
		return err
	}
	_, err := fmt.Fprintf(s.Out, "the cluster's version was raised from %d to %d: nodes can no longer go back to an older parley\n", done.From, done.To)
	return err
}

// raisePage asks the leader of shard 0 to raise the version.
func (n *node) raisePage(w http.ResponseWriter, r *http.Request) {
	var o steward.VersionRaise
	if !order(w, r, &o) {
		return
	}
	leader, _ := n.peers.calls.Leader(0)
	done, err := n.peers.steward.AskRaise(r.Context(), n.peers.requests, leader, o)
	if err != nil {
		refuseOrder(w, err)
		return
	}
	tell(w, done)
}

// raiseAlone raises the version of a restored cluster, which has only this node. An older backup needs that for the erasures since then.
func (n *node) raiseAlone(ctx context.Context) error {
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	var err error
	for tries := 0; n.clusterVersion() < uint32(newestVersion); tries++ {
		if ctx.Err() != nil || tries == 150 {
			return fmt.Errorf("raise the cluster's version: %w", errors.Join(err, ctx.Err(), errors.New("it has not taken effect")))
		}
		_, err = n.peers.steward.RaiseVersion(ctx, steward.VersionRaise{})
		<-again.C
	}
	n.log.Warn("the cluster's version was raised, so that erasures can be repeated", "cluster_version", newestVersion)
	return nil
}
