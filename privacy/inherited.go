package privacy

import (
	"context"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file removes the attributes of an erased conversation from the targets of its merges. They
// are outdated copies there as soon as the source's log does not have them any more.

// eraseInherited follows the merges of the erased conversation to their ends. Retention leaves the
// copies to the target's own period.
func (r *redaction) eraseInherited() error {
	if r.order.Upto == 0 || r.order.Reason == conversation.ErasedByRetention ||
		r.eraser.node.ClusterVersion() < conversation.OutdatedSince {
		return nil
	}
	// A chain can reach a conversation twice, and each visit may find further outdated values.
	visited := map[[2]id.ID]bool{}
	var visit func(source id.ID, targets []id.ID) error
	visit = func(source id.ID, targets []id.ID) error {
		for _, target := range targets {
			if visited[[2]id.ID{source, target}] {
				continue
			}
			visited[[2]id.ID{source, target}] = true
			further, err := r.eraser.eraseInheritedBy(r.ctx, id.Ref{Kind: id.Conversation, ID: target})
			if err == nil {
				err = visit(target, further)
			}
			if err != nil {
				return err
			}
		}
		return nil
	}
	if err := visit(r.source.ID, r.targets); err != nil {
		return fmt.Errorf("erase its attributes in a target: %v", err) // a refusal would end the effect
	}
	return nil
}

// eraseInheritedBy removes the outdated attributes of one target, and returns its own targets.
func (x *Eraser) eraseInheritedBy(ctx context.Context, target id.Ref) (further []id.ID, _ error) {
	view, err := x.node.View(ctx, target)
	// The erasure of the target may be waiting for this one, and follows its merges itself.
	if err != nil || view.(*conv.View).ErasedAt != 0 {
		return nil, ignoreUnknown(err)
	}
	var copies []event.Event
	err = x.eachEvent(ctx, target, func(e *event.Event) {
		further = appendTarget(further, e)
		if len(conversation.Inherited(e)) > 0 {
			copies = append(copies, *e)
		}
	})
	if err != nil {
		return nil, err
	}
	outdated, err := x.outdatedInherited(ctx, copies)
	switch {
	case err != nil:
		return nil, err
	case len(outdated) == 0: // an earlier attempt may have masked them, and still purge the files
		return further, x.redacted(ctx, target)
	}
	return further, x.eraseOutdatedOf(ctx, target, cards{})
}

// appendTarget adds the conversation with which an event begins a merge.
func appendTarget(targets []id.ID, e *event.Event) []id.ID {
	body, _ := e.Body.(*conv.Event)
	if body.GetMerging() == nil {
		return targets
	}
	return append(targets, id.FromBytes(body.GetMerging().Into))
}

// outdatedInherited returns the inherited attributes of some events that their sources have lost.
func (x *Eraser) outdatedInherited(ctx context.Context, events []event.Event) ([]*centre.Value, error) {
	var outdated []*centre.Value
	for _, e := range events {
		lost := slices.Clone(conversation.Inherited(&e))
		if len(lost) == 0 {
			continue
		}
		err := x.eachEvent(ctx, e.Cause.Ref, func(own *event.Event) {
			body, _ := own.Body.(*conv.Event)
			for _, v := range body.GetAttributesSet().GetValues() {
				lost = slices.DeleteFunc(lost, func(copied *centre.Value) bool {
					return !own.IsTombstone() && proto.Equal(copied, v)
				})
			}
		})
		if err = ignoreUnknown(err); err != nil {
			return nil, err
		}
		outdated = append(outdated, lost...)
	}
	return outdated, nil
}
