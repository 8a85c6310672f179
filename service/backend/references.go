package backend

import (
	"context"
	"errors"
	"slices"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// Access reports whether a reader may read the messages of a conversation. It may block.
type Access func(context.Context, *conv.View) (bool, error)

// FullAccess is the Access of a reader who sees all conversations.
func FullAccess(context.Context, *conv.View) (bool, error) { return true, nil }

// FillReferences returns the events of a conversation, in which the references to messages of merged
// conversations have their content if the reader has access to those. It does not change events.
//
// Errors: those of the backend and of access.
func FillReferences(
	ctx context.Context, b Backend, events []event.Event, access Access,
) ([]event.Event, error) {
	var sources map[id.ID]*conv.View // a nil view is one that the reader does not get
	for i := range events {
		at := conversation.Referenced(&events[i])
		if at == nil {
			continue
		}
		if sources == nil {
			sources, events = map[id.ID]*conv.View{}, slices.Clone(events)
		}
		ref := id.Ref{Kind: id.Conversation, ID: id.FromBytes(at.Conversation)}
		// The view is read after the original, so that it tells of every erasure that has begun.
		original, err := b.History(ctx, actors.History{Target: ref, After: at.Seq - 1, Limit: 1})
		if _, known := sources[ref.ID]; !known && err == nil {
			sources[ref.ID], err = readableView(ctx, b, ref, access)
		}
		// A source that waits for an operator must not make its target unreadable.
		lost := errors.Is(err, entity.ErrUnknownEntity) || errors.Is(err, actors.ErrQuarantined)
		if err != nil && !lost {
			return nil, err
		}
		if source := sources[ref.ID]; source != nil && len(original) > 0 {
			events[i] = conversation.Filled(&events[i], &original[0], source)
		}
	}
	return events, nil
}

func readableView(ctx context.Context, b Backend, ref id.Ref, access Access) (*conv.View, error) {
	found, err := b.View(ctx, ref)
	if err != nil {
		return nil, err
	}
	v := found.(*conv.View)
	may, err := access(ctx, v)
	if !may {
		return nil, err
	}
	return v, nil
}
