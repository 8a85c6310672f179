package list_test

import (
	"errors"
	"iter"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/index/list"
)

// interrupted is a pinned shard whose rebuild is stopped after the last conversation.
type interrupted struct{ pinned }

func (p interrupted) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for e, err := range p.pinned.Entities(kind) {
			if !yield(e, err) {
				return
			}
		}
		yield(id.Ref{}, journal.ErrStopped)
	}
}

func TestAnUnfinishedRebuildShowsRowsAndIsNotComplete(t *testing.T) {
	options := list.Options{Dir: "index", FS: vfs.NewMem(), Now: time.Now}
	x, err := list.Open(options)
	if err != nil {
		t.Fatal(err)
	}
	talk, m := talks[0], &model{log: map[id.ID][]journal.Event{}}
	shard, queue := shardOf(talk), number(aQueue, 1).Bytes()
	m.write(talk, event.System, begin, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: queue}}})
	if err := x.Reset(shard, interrupted{pinned{m, shard}}); !errors.Is(err, journal.ErrStopped) {
		t.Fatal(err)
	}
	p, err := x.Query(t.Context(), &listing.Query{Limit: 1, Queues: [][]byte{queue}, Shards: []uint32{uint32(shard)}})
	if err != nil || len(p.Rows) != 1 || len(p.Shards) != 0 {
		t.Errorf("%d rows, %d complete shards, %v; want 1 and 0", len(p.Rows), len(p.Shards), err)
	}
	if err := errors.Join(x.Apply(shard, 9, nil), x.Close()); err != nil {
		t.Fatal(err)
	}
	x, err = list.Open(options)
	if err != nil {
		t.Fatal(err)
	}
	defer x.Close()
	if at, err := x.Cursor(shard); at != feed.Partial || err != nil {
		t.Errorf("cursor %d after a restart, %v", at, err)
	}
}

func TestOpenConversationsComeFirst(t *testing.T) {
	now, talk, m := begin, talks[0], &model{log: map[id.ID][]journal.Event{}}
	x := one(t, &now, m)
	for _, step := range []struct {
		event *conv.Event
		first bool
	}{
		{&conv.Event{Body: &conv.Event_Started{Started: &conv.Started{}}}, true},
		{&conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}}, false},
		{&conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "A note"}}}, false},
		{&conv.Event{Body: &conv.Event_Reopened{Reopened: &conv.Reopened{}}}, true},
		{&conv.Event{Body: &conv.Event_Closed{Closed: &conv.Closed{}}}, false},
	} {
		m.write(talk, event.System, begin, step.event)
		if got := x.First(m.log[talk]); got != step.first {
			t.Errorf("after %v: %v", step.event, got)
		}
	}
}
