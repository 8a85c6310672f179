package actornode

import (
	"context"

	"parley/actors"
	"parley/engine/id"
)

// Crash makes the actor of an entity on this node panic, so that the demo can show its supervisor. A new actor
// answers the next call. No request of a client, an operator or another node leads here.
//
// Errors: ErrNotHere, ErrBusy if the entity is not in memory, and those of ctx.
func (n *Node) Crash(ctx context.Context, r id.Ref) error {
	l := n.leaseOf(r)
	if l == nil {
		return actors.ErrNotHere
	}
	done := make(chan error, 1)
	l.Crash(r, func(err error) { done <- err })
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}
