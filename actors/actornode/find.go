package actornode

import (
	"context"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/entityactor"
	"parley/engine/entity"
	"parley/engine/id"
)

// Find returns the entity with the given public number (k × shards + shard). An entity can be found as soon as the command that has
// created it was answered. Find blocks, so it must not be called from Done or a Sink.
//
// Errors: *entity.Refusal not_found, ErrNotHere, ErrBusy, and those of ctx.
func (n *Node) Find(ctx context.Context, number uint64) (id.Ref, error) {
	shard := uint16(number % uint64(n.Shards()))
	if shard == 0 { // the org entity has no number
		return id.Ref{}, entity.ErrUnknownEntity
	}
	if n.shards[shard].Load() == nil {
		return n.findRemote(ctx, number, shard)
	}
	type found struct {
		ref id.Ref
		ok  bool
	}
	got := make(chan found, 1)
	n.loaders.Do(func() {
		ref, _, ok := n.journal.Number(shard, entityactor.NumberKey(number))
		got <- found{ref, ok}
	})
	select {
	case f := <-got:
		if !f.ok {
			return id.Ref{}, entity.ErrUnknownEntity
		}
		return f.ref, nil
	case <-ctx.Done():
		return id.Ref{}, ctx.Err()
	}
}

// findRemote asks the node that leads the number's shard.
func (n *Node) findRemote(ctx context.Context, number uint64, shard uint16) (id.Ref, error) {
	answer, err := n.wait(ctx, actors.Request{Kind: actors.Number, Shard: shard, Body: entityactor.NumberKey(number)})
	if err != nil {
		return id.Ref{}, err
	}
	var r wire.Ref
	if r.UnmarshalVT(answer.Body) != nil {
		return id.Ref{}, actors.ErrInternal
	}
	return id.Ref{Kind: id.Kind(r.Kind), ID: id.FromBytes(r.Id)}, nil
}
