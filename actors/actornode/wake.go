package actornode

import (
	"context"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// Wake lets an entity decide with the present configuration although none of its deadlines is due, and waits for the
// result. Errors: the sentinels of actors, among them ErrNotHere if this node does not lead the entity, and those of ctx.
func (h LocalShards) Wake(ctx context.Context, r id.Ref) error {
	if h.node.leaseOf(r) == nil {
		return actors.ErrNotHere
	}
	result := make(chan error, 1)
	h.node.route(&entityactor.Call{
		Class: entityactor.InternalCall, Target: r, Deadline: h.node.clock().Add(defaultWait),
		Input: entity.Input{By: event.System, Wake: true},
		Done:  func(a actors.Answer) { result <- a.Err },
	})
	select {
	case err := <-result:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}
