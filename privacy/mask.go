package privacy

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/erasures"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/era"
)

// maskMessage rewrites the events that contain a part of a message. seq is that of the event message_redacted. The conversation goes on, so
// its effects are left alone.
func (r *redaction) maskMessage(seq uint64) error {
	state, err := r.stored.Load()
	if err != nil {
		return err
	}
	order, err := r.stored.Events(seq, 1)
	if err != nil || len(order) == 0 {
		return cmp.Or(err, fmt.Errorf("event %d is missing", seq))
	}
	e, err := event.Decode(order[0].Data, r.stored.Type.Event)
	if err != nil {
		return err
	}
	body, _ := e.Body.(*conv.Event)
	r.batch = &journal.Batch{Version: state.Version}
	if err := r.maskEvents(body.GetMessageRedacted(), seq); err != nil {
		return err
	}
	if len(r.batch.Erased) > 0 { // by this unchanged event, the event stream tells the batch from the one that wrote the message
		r.batch.Erased = append(r.batch.Erased, order[0])
	}
	if err := r.propose(); err != nil {
		return err
	}
	if _, unanswered := r.stored.Pending(state.Effects); unanswered {
		return errUnanswered
	}
	return nil
}

// maskEvents adds the events before a seq to the batch that a redaction changes.
func (r *redaction) maskEvents(parts *conv.Redaction, before uint64) error {
	from := parts.GetMessage().GetSeq()
	if parts.GetMessage().GetWithSubject() || parts.GetMessage().GetSide() != 0 {
		from = 1
	}
	for ; from < before; from += erasedEvents {
		events, err := r.stored.Events(from, int(min(erasedEvents, before-from)))
		if err != nil {
			return err
		}
		for _, raw := range events {
			e, err := event.Decode(raw.Data, r.stored.Type.Event)
			if err != nil {
				return err
			}
			r.passedBy(e.Cause.Ref)
			if parts.Whole && e.Seq == parts.Message.Seq {
				note, _ := e.Body.(*conv.Event)
				r.notePath = id.ListFromBytes(note.GetPosted().GetMergedFrom().GetPath())
			}
			body := conversation.Redacted(&e, parts)
			if body == nil {
				continue
			}
			r.noteRelay(&e)
			if parts.Whole && e.Seq == parts.Message.Seq {
				if err := r.removeFilesOnlyOf(&e); err != nil {
					return err
				}
			}
			if body.GetOriginalKept() != nil {
				r.batch.Files = append(r.batch.Files, entityactor.GoneFiles(e.Body)...)
			}
			e.Body, e.Erased = body, event.Masked
			if raw.Data, err = event.Encode(&e); err != nil {
				return err
			}
			r.batch.Erased = append(r.batch.Erased, raw)
		}
	}
	return nil
}

// completeRedaction waits until a message is masked, and masks it again if a restore has brought its text back. Errors: as redact.
func (x *Eraser) completeRedaction(ctx context.Context, e *era.Erasure) error {
	target := erasures.Target(e)
	if err := x.redacted(ctx, target); err != nil {
		return err
	}
	view, err := x.node.View(ctx, target)
	if errors.Is(err, entity.ErrUnknownEntity) {
		return nil
	}
	if err != nil {
		return err
	}
	events, err := x.node.History(ctx, actors.History{Target: target, Before: e.Redaction.Message.GetSeq() + 1, Limit: 1})
	// After a restore another message may have the seq.
	if err != nil || len(events) == 0 || events[0].At.UnixMilli() != e.Since || conversation.Redacted(&events[0], e.Redaction) == nil {
		return err
	}
	v := view.(*conv.View)
	again := &conv.Redaction{Message: conversation.RefOf(&events[0], v.Contact), Ranges: e.Redaction.Ranges}
	if again.Message != nil {
		again.Message.WithSubject = conversation.RemovesSubject(&events[0], v, again, x.node.ClusterVersion())
	}
	return x.eraseAll(ctx, &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: again}}, target)
}
