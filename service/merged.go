package service

import (
	"bytes"
	"context"
	"slices"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/backend"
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

// AccessOf returns what decides whether a caller gets the messages that a target shows of its sources.
func (e *Env) AccessOf(who *Caller) backend.Access {
	return func(ctx context.Context, v *conv.View) (bool, error) {
		refusal := e.MayRead(ctx, who, v)
		if Passing(refusal) != nil {
			return false, refusal
		}
		return refusal == nil, nil
	}
}

// StaffAccess is AccessOf for an agent or a program of which only the id is known.
func (e *Env) StaffAccess(who id.ID) backend.Access {
	return e.AccessOf(&Caller{Role: Agent, ID: who, Key: e.Backend.Config().APIKeys[who]})
}

// SourceWithFile returns the merged conversation that stores a file which v shows to the caller, or
// nil. It may block. Errors: those of the backend.
func (e *Env) SourceWithFile(
	ctx context.Context, who *Caller, v *conv.View, hash []byte,
) (*conv.View, *protocol.Error) {
	var references []event.Event
	err := backend.EachEvent(ctx, e.Backend, id.FromBytes(v.Id), false, func(x *event.Event) bool {
		if conversation.Referenced(x) != nil {
			references = append(references, *x)
		}
		return true
	})
	if err == nil {
		references, err = backend.FillReferences(ctx, e.Backend, id.FromBytes(v.Id), references, e.AccessOf(who))
	}
	if err != nil {
		return nil, Fault(err)
	}
	isFile := func(named []byte) bool { return bytes.Equal(named, hash) }
	for _, x := range references {
		if slices.ContainsFunc(x.Body.(*conv.Event).AttachmentHashes(), isFile) {
			return e.LoadConversation(ctx, id.FromBytes(conversation.Referenced(&x).Conversation))
		}
	}
	return nil, nil
}
