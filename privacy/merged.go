package privacy

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/cluster/journal"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file follows the merges of conversations, for retention and erasure.

// checkTargetEnded lets the retention period of a merged conversation begin with the end of its
// chain, which shows its messages until then.
//
// Errors: entity.ErrForbidden unless that end is closed and old enough, and those of View.
func (x *Eraser) checkTargetEnded(ctx context.Context, v *conv.View, before int64) error {
	seen := map[id.ID]bool{} // merges can be reversed while the chain is read
	for len(v.MergedInto) > 0 {
		into := id.FromBytes(v.MergedInto)
		view, err := x.node.View(ctx, id.Ref{Kind: id.Conversation, ID: into})
		if err != nil {
			return ignoreUnknown(err)
		}
		v = view.(*conv.View)
		if seen[into] || v.Status != conv.Status_CLOSED || v.EndedAt >= before {
			return entity.ErrForbidden
		}
		seen[into] = true
	}
	return nil
}

func ignoreUnknown(err error) error {
	if errors.Is(err, entity.ErrUnknownEntity) {
		return nil
	}
	return err
}

// noteRelay notes from where a message to a merged conversation has come, or where it has gone.
func (r *redaction) noteRelay(e *event.Event) {
	body, _ := e.Body.(*conv.Event)
	contact := id.FromBytes(body.GetPosted().GetMergedFrom().GetContact())
	if !contact.IsZero() {
		r.passedBy(id.Ref{Kind: id.Contact, ID: contact})
	}
	if body.GetRelayed().GetNote() != nil {
		r.relayed = append(r.relayed, body.GetRelayed())
	}
}

// eraseRelayed erases the notes, references and copies that the conversation has left in others,
// which may belong to another customer by now.
func (r *redaction) eraseRelayed() error {
	searched := map[id.ID]bool{} // targets of imported notes
	for _, relayed := range r.relayed {
		target := id.FromBytes(relayed.Note.Conversation)
		if relayed.Note.Seq == 0 {
			if searched[target] {
				continue
			}
			searched[target] = true
		}
		err := ignoreUnknown(r.eraseNote(relayed))
		if err != nil {
			return fmt.Errorf("erase a message in its target: %v", err) // a refusal would end the effect
		}
	}
	return nil
}

func (r *redaction) eraseNote(relayed *conv.Relayed) error {
	x, ctx := r.eraser, r.ctx
	target := id.Ref{Kind: id.Conversation, ID: id.FromBytes(relayed.Note.Conversation)}
	view, err := x.node.View(ctx, target)
	// The erasure of the target may be waiting for this one.
	if err != nil || view.(*conv.View).ErasedAt != 0 {
		return err
	}
	if err := x.redacted(ctx, target); err != nil {
		return err
	}
	if relayed.Note.Seq == 0 {
		return x.eraseImportedNotes(ctx, r.source.ID, target)
	}
	note := actors.History{Target: target, Before: relayed.Note.Seq + 1, Limit: 1}
	events, err := x.node.History(ctx, note)
	// After a restore another message may have the seq.
	if err != nil || len(events) == 0 || events[0].At.UnixMilli() != relayed.At {
		return err
	}
	body, _ := events[0].Body.(*conv.Event)
	if r.order.Reason == conversation.ErasedByRetention && body.GetPosted().Kind() == conv.SideMessage {
		return nil // the side conversation may go on there, and ends with the target's own period
	}
	if conversation.Referenced(&events[0]) != nil && conversation.IsGone(view.(*conv.View), events[0].Seq) {
		return nil
	}
	return x.eraseStoredNote(ctx, target, &events[0])
}

// eraseImportedNotes looks for the notes of a source, because an import changes their seqs.
func (x *Eraser) eraseImportedNotes(ctx context.Context, source id.ID, target id.Ref) error {
	page := actors.History{Target: target, Limit: erasedEvents}
	for {
		events, err := x.node.History(ctx, page)
		if err != nil || len(events) == 0 {
			return err
		}
		for i, e := range events {
			page.After = e.Seq
			body, _ := e.Body.(*conv.Event)
			path := body.GetPosted().GetMergedFrom().GetPath()
			if len(path) == 0 || id.FromBytes(path[0]) != source {
				continue
			}
			if err := x.eraseStoredNote(ctx, target, &events[i]); err != nil {
				return err
			}
		}
	}
}

func (x *Eraser) eraseStoredNote(ctx context.Context, target id.Ref, note *event.Event) error {
	erase := conversation.EraseRelayed(&conv.Relayed{
		Note: &conv.MessageCopy{Seq: note.Seq}, Pub: note.Pub, At: note.At.UnixMilli(),
	})
	body, _ := note.Body.(*conv.Event)
	whole := erase.GetRedactMessage()
	whole.Message.Side = body.GetPosted().GetSide().GetId() // with its subject
	whole.WithRecipients = whole.Message.Side != 0 && x.node.ClusterVersion() >= conversation.ReferencesSince
	// A reference has no content, but open pages and programs have to drop what they have got for it.
	if conversation.Redacted(note, whole) == nil && conversation.Referenced(note) == nil {
		return nil
	}
	return x.eraseAll(ctx, erase, target)
}

// removeFilesOnlyOf adds the removal of a message's files to the batch, unless another one has them.
func (r *redaction) removeFilesOnlyOf(message *event.Event) error {
	files := entityactor.GoneFiles(message.Body)
	for from := uint64(1); len(files) > 0; from += erasedEvents {
		events, err := r.stored.Events(from, erasedEvents)
		if err != nil {
			return err
		}
		if len(events) == 0 {
			break
		}
		for _, raw := range events {
			other, err := event.Decode(raw.Data, r.stored.Type.Event)
			if err != nil {
				return err
			}
			used := entityactor.GoneFiles(other.Body)
			files = slices.DeleteFunc(files, func(f journal.FileMark) bool {
				return raw.Seq != message.Seq && slices.Contains(used, f)
			})
		}
	}
	r.batch.Files = append(r.batch.Files, files...)
	return nil
}
