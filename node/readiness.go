package node

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"parley/cluster/replica"
)

const (
	// readyWithin is how long a node that starts waits for shards without a leader. After that it serves the others.
	readyWithin = 30 * time.Second
	// reportsWithin is how long a check waits for other nodes. It is shorter than a check may take.
	reportsWithin = 1500 * time.Millisecond
)

// starting tells operators what the node is doing while it is not ready. The empty text ends that.
func (n *Node) starting(step string) {
	var err error
	if step != "" {
		err = errors.New(step)
	}
	n.checks.Add("start", func(context.Context) error { return err })
}

// awaitShards waits until all shards have a leader, or at least some after readyWithin. With Options.Expect it does not give up: nodes that
// are restarted after growing pauses, as Kubernetes does, might never run at the same time.
func (n *Node) awaitShards(ctx context.Context) error {
	n.starting("it waits until the shards have leaders, for which a majority of their nodes must run")
	for {
		opening, cancel := context.WithTimeout(ctx, readyWithin)
		err := n.actors.Ready(opening)
		cancel()
		switch {
		case err == nil || ctx.Err() != nil:
			return err
		case n.inAMajority() && n.actors.Config().Version > 0:
			n.log.Warn("some shards have no leader: this node serves the others")
			return nil
		case !n.opts.Expect:
			return err
		}
		n.log.Warn("some shards have no leader: this node waits for the other nodes")
	}
}

// inAMajority reports whether this is a node of a cluster that has a replica with a leader.
func (n *Node) inAMajority() bool { return n.peers != nil && hasLedReplica(n.replicas) }

// hasLedReplica reports whether one of the host's own replicas has a leader. The directory of calls would not do,
// because it never forgets the leaders of other shards.
func hasLedReplica(host *replica.Host) bool {
	for shard := range host.Shards() {
		_, notHeld := host.Members(shard)
		if leader, _ := host.Leader(shard); notHeld == nil && !leader.IsZero() {
			return true
		}
	}
	return false
}

// addChecks defines when the node is ready. It stays ready while some shards have no leader, because no other node
// could serve these, and load balancers would be left without any. Shard 0 is the exception: without its leader the
// lease lapses, and the node drains. started is when the node began to wait for leaders.
func (n *Node) addChecks(started time.Time) {
	n.checks.Add("journal", func(context.Context) error { return n.replicas.Stats().Failed })
	n.checks.Add("shards", func(ctx context.Context) error {
		if n.inAMajority() {
			return nil
		}
		return n.actors.Ready(ctx)
	})
	n.addNotes()
	if n.peers != nil {
		n.answerStatus()
		n.checks.Add("replicas", n.caughtUp(started))
		n.checks.Note(leadersNote, n.missingLeaders)
	}
}

// leadersNote is the name of the warning about shards without a leader.
const leadersNote = "leaders"

func (n *Node) missingLeaders() string {
	missing := 0
	for shard := range n.replicas.Shards() {
		leader, _ := n.replicas.Leader(shard)
		if _, notHeld := n.replicas.Members(shard); notHeld == nil && leader.IsZero() {
			missing++
		}
	}
	if missing == 0 {
		return ""
	}
	return fmt.Sprintf("at least %d of %d shards have no leader: see parley cluster status", missing, n.replicas.Shards())
}

// caughtUp returns a check that fails until this node's replicas vote and have caught up, so that a rolling restart does not stop the next
// node before. Once it has passed, it asks nobody any more.
func (n *Node) caughtUp(started time.Time) func(context.Context) error {
	var passed atomic.Bool
	return func(ctx context.Context) error {
		if passed.Load() {
			return nil
		}
		asking, cancel := context.WithTimeout(ctx, reportsWithin)
		defer cancel()
		switch behind, unknown := n.peers.rebalancer.Behind(asking, n.peers.requests); {
		case behind > 0:
			return fmt.Errorf("the leaders of %d shards have not confirmed that this node has caught up and votes, or its indexes are needed and not complete", behind)
		case unknown == int(n.replicas.Shards()), unknown > 0 && n.opts.Now().Sub(started) < readyWithin:
			return fmt.Errorf("%d shards have no leader", unknown)
		default:
			passed.Store(unknown == 0)
			return nil
		}
	}
}
