package audit

import (
	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/audit"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// removable reports whether the audit log has only the removals of an entity.
func removable(e id.Ref) bool { return e.Kind == id.Conversation || e.Kind == id.Contact }

// removals adds the deletions, restorations and erasures among the events of a conversation or a contact. An event that comes again,
// as a tombstone does, writes the same entry under the same key. So the index needs no row for each of these entities.
func (w *writer) removals(entity id.Ref, events []journal.Event) error {
	for _, raw := range events {
		if !audit.IsRemoval(entity.Kind, feed.HeaderOf(raw).Kind) {
			continue
		}
		first, err := w.readEvent(entity, 1)
		if err != nil {
			return err
		}
		next, err := w.readEvent(entity, raw.Seq+1)
		if err != nil {
			return err
		}
		var number uint64
		if first != nil {
			body, _ := first.Body.(*conv.Event)
			number = body.GetStarted().GetNumber()
		}
		if e := w.decode(entity, raw); e != nil {
			if entry := audit.Removed(entity, number, e, next); entry != nil {
				w.entries = append(w.entries, entry)
			}
		}
	}
	return nil
}

// readEvent reads one event from the log. It returns nil if there is none.
func (w *writer) readEvent(entity id.Ref, seq uint64) (*event.Event, error) {
	events, err := w.events(entity, seq, 1)
	if err != nil || len(events) == 0 {
		return nil, err
	}
	return w.decode(entity, events[0]), nil
}
