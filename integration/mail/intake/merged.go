package intake

import (
	"context"
	"slices"

	"parley/engine/id"
	"parley/engine/msg/conv"
)

// chainOf returns a conversation and those to which it passes e-mails on, because it is merged.
func (t *taken) chainOf(ctx context.Context, v *conv.View) ([]*conv.View, error) {
	if v.DeletedAt != 0 {
		return []*conv.View{v}, nil
	}
	chain, err := t.Service.MergeChain(ctx, v)
	return chain, failure(err)
}

// isClosed reports whether an answer to a conversation would begin a new one. v may be nil.
func (t *taken) isClosed(ctx context.Context, v *conv.View) (bool, error) {
	if v == nil {
		return false, nil
	}
	chain, err := t.chainOf(ctx, v)
	return chain[len(chain)-1].Status == conv.Status_CLOSED, err
}

// traceInChain looks for the e-mail in a conversation, and then in those into which it is merged.
// It returns the conversation that has it, or zero.
func (t *taken) traceInChain(ctx context.Context, v *conv.View) (id.ID, trace, error) {
	chain, err := t.chainOf(ctx, v)
	if err != nil {
		return id.ID{}, trace{}, err
	}
	for i := 0; i < len(chain); i++ {
		found, err := t.traceIn(ctx, chain[i])
		if err != nil || found.complete || len(found.messages) > 0 {
			return id.FromBytes(chain[i].Id), found, err
		}
		for _, former := range found.formerTargets {
			if slices.ContainsFunc(chain, func(c *conv.View) bool { return id.FromBytes(c.Id) == former }) {
				continue
			}
			target, err := t.view(ctx, former)
			if err != nil {
				return id.ID{}, trace{}, err
			}
			if target != nil {
				chain = append(chain, target)
			}
		}
	}
	return id.ID{}, trace{}, nil
}
