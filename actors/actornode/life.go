package actornode

import (
	"context"
	"errors"
	"time"

	"parley/engine/id"
)

// readyLook is how often Ready checks whether every shard has a leader.
const readyLook = 20 * time.Millisecond

// Ready waits until every shard has a leader on any node and the configuration is known.
func (n *Node) Ready(ctx context.Context) error {
	if n.options.Calls != nil {
		return n.readyInCluster(ctx)
	}
	select {
	case <-n.ready.is:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// readyInCluster implements Ready for a node of a cluster. The condition may become false again when a shard loses its leader.
func (n *Node) readyInCluster(ctx context.Context) error {
	tick := time.NewTicker(readyLook)
	defer tick.Stop()
	for !n.configLoaded() || !n.allLed() {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

func (n *Node) allLed() bool {
	for s := range n.Shards() {
		if l := n.shards[s].Load(); (l == nil || !l.Opened()) && !n.options.Calls.Led(s) {
			return false
		}
	}
	return true
}

func (n *Node) shardOpened() {
	n.ready.Lock()
	n.ready.open++
	n.ready.Unlock()
	n.checkReady()
}

func (n *Node) checkReady() {
	loaded := n.configLoaded()
	n.ready.Lock()
	defer n.ready.Unlock()
	if !loaded || n.ready.open < int(n.Shards()) {
		return
	}
	select {
	case <-n.ready.is:
	default:
		close(n.ready.is)
	}
}

// Entities returns the number of entities in memory by kind.
func (n *Node) Entities() map[id.Kind]int {
	all := map[id.Kind]int{}
	for k := range n.host.Live {
		if c := n.host.Live[k].Load(); c > 0 {
			all[id.Kind(k)] = int(c)
		}
	}
	return all
}

// errDrain is returned if requests were still in progress when the context ended.
var errDrain = errors.New("actors: still something in flight")

// drainLook is how often Drain checks whether all requests have ended.
const drainLook = 10 * time.Millisecond

// Drain refuses new commands with ErrStopped and waits for those in progress. It returns an error if ctx ends first.
func (n *Node) Drain(ctx context.Context) error {
	n.draining.Store(true)
	tick := time.NewTicker(drainLook)
	defer tick.Stop()
	for n.asks.Load() > 0 || n.host.Flights.Load() > 0 {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return errors.Join(errDrain, ctx.Err())
		}
	}
	return nil
}

// Stop stops all actors and answers the pending calls. The journal may be closed after it.
func (n *Node) Stop() {
	n.draining.Store(true)
	n.stopped.Store(true)
	for i := range n.Shards() {
		if l := n.shards[i].Swap(nil); l != nil {
			l.EndAndWait()
		}
	}
	n.host.Copiers.Close()
	n.host.Handlers.Close()
	n.loaders.Close()
	n.queriers.Close()
	n.versionReader.Close()
	n.host.Finders.Close()
	n.dispatcher.Close()
	n.host.System.Shutdown()
}
