package actornode

import (
	"context"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/internal/backoff"
)

// configLast is the longest delay between two attempts to follow the org entity, which does not exist before its first event.
const configLast = 2 * time.Second

// configPushWait is how long awaitConfig waits for events before it reads the whole configuration.
const configPushWait = 125 * time.Millisecond

// configFollower updates the configuration of a node that does not lead shard 0. The leader sends each change, and the node
// applies it. The whole configuration is read only after a gap. Reading it after each change would be simpler, but if a thousand
// agents were created one after the other, all of them would be transferred a thousand times to each node.
type configFollower struct {
	node  *Node
	tries atomic.Int32
}

// followConfig starts to follow the configuration of the cluster.
func (n *Node) followConfig() {
	if n.options.Pushes != nil {
		f := &configFollower{node: n}
		f.subscribeAgain()
	}
}

// awaitConfig calls done when the version in a reply of the org entity is in effect on this node. The events follow the reply closely, so a
// follower reads the whole configuration only if they are late. They still end the wait then, because that read restarts with every change.
func (n *Node) awaitConfig(reply event.Message, done func()) {
	r, _ := reply.(*cfg.Reply)
	if r.GetVersion() == 0 || n.options.Pushes == nil || n.shards[0].Load() != nil {
		n.refreshConfig(done)
		return
	}
	waiting, end := context.WithCancel(context.Background())
	check := func(c *centre.Config) {
		if c.Version >= r.Version {
			end()
		}
	}
	unwatch := n.OnConfig(check)
	late := time.AfterFunc(configPushWait, func() { n.refreshConfig(end) })
	context.AfterFunc(waiting, func() {
		late.Stop()
		n.settings.taking.Lock() // takeConfig tells the shards after the watchers
		unwatch()
		n.settings.taking.Unlock()
		done()
	})
	check(n.Config())
}

func (f *configFollower) subscribeAgain() {
	if !f.node.stopped.Load() {
		f.node.options.Pushes.Follow(org.Self, f.node.Config().Version, f)
	}
}

// Opened implements Listener.
func (f *configFollower) Opened(_, seq uint64, _ event.Message) {
	f.tries.Store(0)
	if seq > f.node.Config().Version || !f.node.configLoaded() {
		f.node.refreshConfig(nil)
	}
}

// Resumed implements Listener.
func (f *configFollower) Resumed(_, seq uint64, behind actors.EventBatch, _ event.Message) {
	f.tries.Store(0)
	f.Events(behind)
	if seq > f.node.Config().Version {
		f.node.refreshConfig(nil)
	}
}

// Events implements Listener.
func (f *configFollower) Events(t actors.EventBatch) {
	n := f.node
	list, err := t.Decoded()
	if err != nil || n.shards[0].Load() != nil || !n.configLoaded() { // if this node leads shard 0, the org entity has the configuration
		n.refreshConfig(nil)
		return
	}
	before := n.Config()
	if now := org.Apply(before, list); now == nil {
		n.refreshConfig(nil)
	} else if now != before {
		n.takeConfig(now)
	}
}

// View implements Listener.
func (f *configFollower) View(event.Message) {}

// Volatile implements Listener.
func (f *configFollower) Volatile(actors.Volatile) {}

// Lost implements Listener.
func (f *configFollower) Lost(error) {
	time.AfterFunc(backoff.Delay(refreshIn, configLast, f.tries.Add(1)), f.subscribeAgain)
}
