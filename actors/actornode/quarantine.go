package actornode

import (
	"context"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/engine/id"
)

// ReleaseLocal releases an entity from quarantine on this node. It returns false if the entity was not in quarantine.
func (n *Node) ReleaseLocal(r id.Ref) bool {
	if !n.host.Quarantine.Release(r) {
		return false
	}
	if l := n.leaseOf(r); l != nil {
		l.Released(r)
	}
	return true
}

// Release releases an entity from quarantine on the node that leads it. It blocks. Errors: ErrNotHere, ErrUnknown,
// *entity.Refusal, and those of ctx.
func (n *Node) Release(ctx context.Context, r id.Ref) (bool, error) {
	shard, known := n.shardOf(r)
	if !known {
		return false, n.notHereError(r)
	}
	if n.shards[shard].Load() != nil {
		return n.ReleaseLocal(r), nil
	}
	a, err := n.wait(ctx, actors.Request{Kind: actors.Release, Shard: shard, Target: r})
	return len(a.Body) == 1 && a.Body[0] == 1, err
}

func (n *Node) serveRelease(r actors.Request) {
	body := []byte{0}
	if n.ReleaseLocal(r.Target) {
		body[0] = 1
	}
	r.Done(actors.Response{Body: body})
}

// Quarantined returns the quarantined entities that this node leads.
func (n *Node) Quarantined() map[id.Ref]actors.QuarantineReason {
	return n.host.Quarantine.All()
}

// UnsupportedEntities returns, by shard, the entities that this node leads and that were written by a newer version.
func (n *Node) UnsupportedEntities() []entityactor.UnsupportedEntity {
	return n.host.Unsupported.All()
}

// Subscribed returns the agents with push subscriptions in the shards that this node leads. Each agent is returned once, in no
// particular order.
func (n *Node) Subscribed() []id.ID { return n.host.Subscribers.Agents() }
