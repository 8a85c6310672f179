package backend

import (
	"context"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
)

// logPage is how many events are read at a time.
const logPage = 1000

// EachEvent calls f with the events of a conversation, or only with the public ones, until f returns false. It may block.
// Errors: those of Backend.History.
func EachEvent(ctx context.Context, b Backend, conversation id.ID, public bool, f func(*event.Event) bool) error {
	return eachEvent(ctx, b, actors.History{Target: id.Ref{Kind: id.Conversation, ID: conversation}, Public: public, Limit: logPage}, f)
}

// EachEventOf is EachEvent for all events of any entity.
func EachEventOf(ctx context.Context, b Backend, entity id.Ref, f func(*event.Event) bool) error {
	return EachEventAfter(ctx, b, entity, 0, f)
}

// EachEventAfter is EachEventOf for the events after a seq.
func EachEventAfter(ctx context.Context, b Backend, entity id.Ref, seq uint64, f func(*event.Event) bool) error {
	return eachEvent(ctx, b, actors.History{Target: entity, After: seq, Limit: logPage}, f)
}

func eachEvent(ctx context.Context, b Backend, h actors.History, f func(*event.Event) bool) error {
	for {
		events, err := b.History(ctx, h)
		if err != nil {
			return err
		}
		for i := range events {
			if !f(&events[i]) {
				return nil
			}
		}
		if len(events) < logPage {
			return nil
		}
		h.After = events[len(events)-1].Seq
		if h.Public {
			h.After = events[len(events)-1].Pub
		}
	}
}
