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

// FillReferences returns the events of the conversation target, in which the references to messages of
// merged conversations have their content if the reader has access to those. A reference whose merge
// is undone stays empty, because its message may be another customer's. It does not change events.
//
// Errors: those of the backend and of access.
func FillReferences(
	ctx context.Context, b Backend, target id.ID, events []event.Event, access Access,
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
		source, merged := sources[ref.ID], false
		if source != nil && err == nil {
			merged, err = isStillMerged(ctx, b, source, &events[i], target)
		}
		// A source that waits for an operator must not make its target unreadable.
		lost := errors.Is(err, entity.ErrUnknownEntity) || errors.Is(err, actors.ErrQuarantined)
		if err != nil && !lost {
			return nil, err
		}
		if merged && len(original) > 0 {
			events[i] = conversation.Filled(&events[i], &original[0], source)
		}
	}
	return events, nil
}

// isStillMerged reports whether all merges hold through which a reference has come to its target.
func isStillMerged(
	ctx context.Context, b Backend, source *conv.View, reference *event.Event, target id.ID,
) (bool, error) {
	path := reference.Body.(*conv.Event).GetPosted().MergedFrom.Path
	for _, next := range id.ListFromBytes(path[1:]) {
		if id.FromBytes(source.MergedInto) != next {
			return false, nil
		}
		found, err := b.View(ctx, id.Ref{Kind: id.Conversation, ID: next})
		if err != nil {
			return false, err
		}
		source = found.(*conv.View)
	}
	return id.FromBytes(source.MergedInto) == target, nil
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
