package list_test

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/index/list"
)

// BenchmarkMessage measures what a message costs the index while nobody reads a list.
func BenchmarkMessage(b *testing.B) {
	x, err := list.Open(list.Options{Dir: "index", FS: vfs.NewMem(), Now: time.Now})
	if err != nil {
		b.Fatal(err)
	}
	defer x.Close()
	m := &model{log: map[id.ID][]journal.Event{}}
	talk, contact := talks[0], number(aContact, 1)
	shard := shardOf(talk)
	if _, err := x.Cursor(shard); err != nil {
		b.Fatal(err)
	}
	if err := x.Reset(shard, pinned{m, shard}); err != nil {
		b.Fatal(err)
	}
	apply := func(c feed.Change) {
		if err := x.Apply(shard, c.Index, []feed.Change{c}); err != nil {
			b.Fatal(err)
		}
	}
	apply(m.write(talk, event.Customer(contact), begin, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Contact: contact.Bytes()}}}))
	messages := make([]feed.Change, b.N)
	for n := range messages {
		messages[n] = m.write(talk, event.Customer(contact), begin, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Where is my order? It should have come on Friday."}}})
	}
	b.ReportAllocs()
	b.ResetTimer()
	for _, c := range messages {
		apply(c)
	}
}
