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
	var mergedContact id.ID
	if b.MergedContact != "" {
		mergedContact = r.ID(id.Contact, "merged_contact", b.MergedContact)
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	// The source answers a repetition. The merge may have ended the caller's access to the target.
	if id.FromBytes(x.Conv.Merging.GetInto()) != into || !mergedByCaller(x) {
		if err := checkMergeTarget(ctx, x, into, mergedContact); err != nil {
			return service.Plan{}, err
		}
	}
	merge := &conv.Command{Body: &conv.Command_Merge{Merge: &conv.Merge{
		Into: into.Bytes(), MergedContact: mergedContact.Bytes(),
	}}}
	return service.Plan{Target: x.Target, Body: merge, Then: refuseVoidMerge}, nil
}

func mergedByCaller(x *service.Exec) bool {
	return id.FromBytes(x.Conv.Merging.GetBy()) == x.Caller.ID
}

// forMergedContact returns the permission that a merge needs if its undo separates two records.
func forMergedContact(_ *service.Caller, body any) *service.Permission {
	if b, _ := body.(*protocol.MergeConversations); b == nil || b.MergedContact == "" {
		return nil
	}
	return service.ContactEdit
}

// customerRecord is the record of a conversation's customer.
type customerRecord struct {
	own  id.ID
	into id.ID // into which an agent has merged it, or zero
}

// customerRecords returns the records of a source and its target. The cards decide, because
// conversations learn of merged records a moment later.
func customerRecords(
	ctx context.Context, x *service.Exec, target *conv.View,
) (records [2]customerRecord, _ *protocol.Error) {
	for i, v := range []*conv.View{x.Conv, target} {
		own, card, err := service.RecordOf(ctx, x.Backend, id.FromBytes(v.Contact))
		if err != nil {
			return records, err
		}
		records[i] = customerRecord{own, id.FromBytes(card.GetInto().GetInto())}
	}
	return records, nil
}

func (r customerRecord) shown() id.ID { return cmp.Or(r.into, r.own) }

// checkMergeTarget checks that the caller may read the target, and that it has the same customer.
// mergedContact must be zero, or the record of either conversation that is merged into another one.
func checkMergeTarget(ctx context.Context, x *service.Exec, into, mergedContact id.ID) *protocol.Error {
	target, err := x.View(ctx, into)
	if err != nil || bytes.Equal(target.Contact, x.Conv.Contact) && mergedContact.IsZero() {
		return err
	}
	records, err := customerRecords(ctx, x, target)
	isNamed := func(r customerRecord) bool { return r.own == mergedContact && !r.into.IsZero() }
	switch {
	case err != nil:
		return err
	case records[0].shown() != records[1].shown():
		return protocol.NewError("different_customers")
	case !mergedContact.IsZero() && isNamed(records[0]) == isNamed(records[1]):
		return service.Invalid("merged_contact")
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
	into := id.FromBytes(x.Conv.MergedInto)
	if !into.IsZero() && !mergedByCaller(x) {
		if _, err := x.View(ctx, into); err != nil {
			return service.Plan{}, err
		}
	}
	remaining, err := stillMerged(ctx, x, into)
	if err != nil {
		return service.Plan{}, err
	}
	return service.Plan{
		Target: x.Target, Body: &conv.Command{Body: &conv.Command_Unmerge{Unmerge: &conv.Unmerge{}}},
		OK: func(event.Message) any { return protocol.UnmergeOK{StillMerged: remaining} },
	}, nil
}

// stillMerged returns the two records that an undo leaves merged, or nil.
func stillMerged(ctx context.Context, x *service.Exec, into id.ID) (*protocol.MergedContacts, *protocol.Error) {
	if into.IsZero() || len(x.Conv.Merging.GetMergedContact()) > 0 {
		return nil, nil
	}
	target, err := service.ViewOf[*conv.View](ctx, x.Backend, id.Ref{Kind: id.Conversation, ID: into})
	if target == nil {
		return nil, err
	}
	records, err := customerRecords(ctx, x, target)
	if err != nil || records[0].own == records[1].own || records[0].shown() != records[1].shown() {
		return nil, err
	}
	merged := records[0]
	if merged.into.IsZero() {
		merged = records[1]
	}
	return &protocol.MergedContacts{
		Contact: id.Format(id.Contact, merged.into), From: id.Format(id.Contact, merged.own),
	}, nil
}
