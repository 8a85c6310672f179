package service

import (
	"context"
	"slices"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// MergeChain returns a conversation and those into which it is merged, in that order. It checks no
// access, and may block. Errors: those of the backend.
func (e *Env) MergeChain(ctx context.Context, v *conv.View) ([]*conv.View, *protocol.Error) {
	chain := []*conv.View{v}
	for len(v.MergedInto) > 0 {
		into := id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.MergedInto)}
		if slices.ContainsFunc(chain, func(c *conv.View) bool { return id.FromBytes(c.Id) == into.ID }) {
			break // a merge was reversed while the chain was read
		}
		next, err := ViewOf[*conv.View](ctx, e.Backend, into)
		if next == nil {
			return chain, err
		}
		v = next
		chain = append(chain, v)
	}
	return chain, nil
}
