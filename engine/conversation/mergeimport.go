package conversation

import (
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

// importMerge records one side of a merge of two imported conversations, or without a target that
// it was undone. The service has checked the pair. A repetition changes nothing.
//
// Errors: entity.ErrUnknownEntity, entity.ErrClusterVersion, ErrTooManyMerged.
func (d *draft) importMerge(m *conv.Merged) error {
	switch {
	case d.seq == 0:
		return entity.ErrUnknownEntity
	case d.env.ClusterVersion < MergeSince:
		return entity.ErrClusterVersion
	}
	m = event.Clone(m)
	undone, linked := len(m.Into) == 0, d.isMerged()
	into, number := d.mergedInto, d.mergedIntoNumber
	if idOf(m.Conversation) != d.env.Self.ID {
		linked = d.source(idOf(m.Conversation)) != nil
		into, number = d.env.Self.ID, d.number
		m.Source = &conv.MergeSource{
			Conversation: m.Conversation, Number: m.Number,
			Priority: d.rank.Priority, OwnPriority: d.rank.Priority,
		}
	}
	body := &conv.Event{Body: &conv.Event_Merged{Merged: m}}
	switch {
	case undone != linked:
		return nil
	case undone:
		m.Into, m.IntoNumber = into.Bytes(), number
		body.Body = &conv.Event_Unmerged{Unmerged: m}
	case m.Source != nil && len(d.merged) >= MaxSources:
		return ErrTooManyMerged
	}
	revision := d.imported.Revision
	d.emitPast(0, 0, event.System, body)
	d.out.Events[0].Past.Imported.Revision = revision
	return nil
}

// withUndoneMerge marks an imported resolution that follows a merge as the undoing of that merge.
func (d *draft) withUndoneMerge(e *conv.Event) *conv.Event {
	if e.GetResolved() == nil || d.reason != conv.CloseReason_MERGED {
		return e
	}
	e = event.Clone(e)
	e.GetResolved().Unmerged = true
	return e
}
