package entityactor

import (
	"slices"

	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// batchEvents is the number of events in each of the Batches. It leaves room for their rows in an entry of the log.
const batchEvents = 128

// Batches is the reverse of Restore: it returns what stores all events of a new entity, with its rows and its wake-up. The caller sets
// shard and epoch, and proposes them in order while the entity has no actor. The events must not name attachments.
func Batches(ref id.Ref, kind *entity.Type, events []event.Event) (batches []*journal.Batch, err error) {
	m, p := kind.New(), position{}
	for part := range slices.Chunk(events, batchEvents) {
		b := &journal.Batch{Entity: ref, Version: p.seq}
		for i := range part {
			e := &part[i]
			data, err := kind.Encode(e, entity.Version)
			if err != nil {
				return nil, err
			}
			m.Evolve(e)
			p = position{seq: e.Seq, pub: max(p.pub, e.Pub), at: e.At.UnixMilli(), newest: max(p.newest, e.Version)}
			b.Events = append(b.Events, journal.Event{Seq: e.Seq, Pub: e.Pub, Data: data})
		}
		changedRows(m, b)
		b.Rows = append(b.Rows, journal.Row{Sub: journal.SubRows, Value: encodeHead(p, m.Head())})
		if p.seq == uint64(len(events)) { // an earlier deadline would start the entity's actor in between
			b.Wake = journal.Wake{Set: true, Due: m.Wake()}
		}
		batches = append(batches, b)
	}
	return batches, nil
}
