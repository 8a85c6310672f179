package conversations

import (
	"bytes"
	"cmp"
	"context"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

func mergeConversations(
	ctx context.Context, x *service.Exec, b *protocol.MergeConversations,
) (service.Plan, *protocol.Error) {
	var r service.Reader
	into := r.ID(id.Conversation, "into", b.Into)
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	// The source answers a repetition. The merge may have ended the caller's access to the target.
	if id.FromBytes(x.Conv.Merging.GetInto()) != into || !mergedByCaller(x) {
		if err := checkMergeTarget(ctx, x, into); err != nil {
			return service.Plan{}, err
		}
	}
	merge := &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{Into: into.Bytes()}}}
	return service.Plan{Target: x.Target, Body: merge, Then: refuseVoidMerge}, nil
}

func mergedByCaller(x *service.Exec) bool {
	return id.FromBytes(x.Conv.Merging.GetBy()) == x.Caller.ID
}

// checkMergeTarget checks that the caller may read the target, and that it has the same customer.
func checkMergeTarget(ctx context.Context, x *service.Exec, into id.ID) *protocol.Error {
	target, err := x.View(ctx, into)
	if err != nil || bytes.Equal(target.Contact, x.Conv.Contact) {
		return err
	}
	// The cards decide, because conversations learn of merged records a moment later.
	var records [2]id.ID
	for i, v := range []*conv.View{x.Conv, target} {
		record, card, err := service.RecordOf(ctx, x.Backend, id.FromBytes(v.Contact))
		if err != nil {
			return err
		}
		records[i] = cmp.Or(id.FromBytes(card.GetInto().GetInto()), record)
	}
	if records[0] != records[1] {
		return protocol.NewError("different_customers")
	}
	return nil
}

// refuseVoidMerge reports a merge during which one of the conversations has closed.
func refuseVoidMerge(reply event.Message) func() *protocol.Error {
	if r, _ := reply.(*conv.Reply); !r.GetVoid() {
		return nil
	}
	return func() *protocol.Error { return service.Fault(conversation.ErrEnded) }
}

func unmergeConversation(
	ctx context.Context, x *service.Exec, _ *protocol.OfConv,
) (service.Plan, *protocol.Error) {
	if len(x.Conv.MergedInto) > 0 && !mergedByCaller(x) {
		if _, err := x.View(ctx, id.FromBytes(x.Conv.MergedInto)); err != nil {
			return service.Plan{}, err
		}
	}
	unmerge := &conv.Command{Body: &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}}
	return service.Plan{Target: x.Target, Body: unmerge}, nil
}
