package shardactor

import (
	"sync"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Limits of the first batches that a shard keeps: their number, and the size of the events of one.
const (
	maxFirstBatches = 256
	maxFirstBytes   = 4 << 10
)

// firstBatches keeps the events of the first batch of each new conversation, because its customer's session needs them a moment later.
// Those that nobody takes are dropped when there are too many, and by the next check for idle entities.
type firstBatches struct {
	mu struct {
		sync.Mutex
		of map[id.ID][]journal.Event
	}
}

// follow keeps the events of an applied batch if they are the first of a conversation, and drops those that it erases.
func (f *firstBatches) follow(b *journal.Batch) {
	switch {
	case b.Entity.Kind != id.Conversation:
	case len(b.Erased) > 0:
		f.take(b.Entity.ID)
	case len(b.Events) > 0 && b.Events[0].Seq == 1:
		f.put(b.Entity.ID, b.Events)
	}
}

func (f *firstBatches) put(c id.ID, events []journal.Event) {
	size := 0
	for _, e := range events {
		size += len(e.Data)
	}
	if size > maxFirstBytes {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.mu.of == nil || len(f.mu.of) >= maxFirstBatches {
		f.mu.of = map[id.ID][]journal.Event{}
	}
	f.mu.of[c] = events
}

func (f *firstBatches) has(c id.ID) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.mu.of[c] != nil
}

func (f *firstBatches) take(c id.ID) []journal.Event {
	f.mu.Lock()
	defer f.mu.Unlock()
	events := f.mu.of[c]
	delete(f.mu.of, c)
	return events
}

func (f *firstBatches) clear() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.mu.of = nil
}

// TakeFirstEvents removes and returns the events of a new conversation's first batch, or nil if they are not kept.
func (l *Shard) TakeFirstEvents(c id.ID) []journal.Event { return l.first.take(c) }
