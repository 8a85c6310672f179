package search

import (
	"iter"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/internal/cpushare"
)

func encoded(t *testing.T, bodies ...*conv.Event) (all []journal.Event) {
	t.Helper()
	for n, body := range bodies {
		e := event.Event{Seq: uint64(n + 1), At: time.Unix(1, 0), By: event.Customer(id.ID{1}), Body: body}
		data, err := event.Encode(&e)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, journal.Event{Seq: e.Seq, Data: data})
	}
	return all
}

// Each conversation takes the writer a millisecond. It rests two thirds of its time only while that is enough to keep up.
func TestTheWriterKeepsUpAndOtherwiseRests(t *testing.T) {
	const seconds = 30
	tests := []struct {
		name          string
		backlog, rate int // conversations at the start, and those that end each second
		overloaded    bool
		least, most   int64
	}{
		{"a rebuild at a moderate load", 20_000, 20, false, 8000, 10_000},
		{"a full load", 0, 800, false, 800 * (seconds - 8), 800 * seconds},
		{"an overload", 0, 800, true, 2000, 3000},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var written atomic.Int64
				x, err := Open(Options{Now: time.Now, Config: emptyConfig,
					CPU: cpushare.New(cpushare.Options{Cores: 1, Now: time.Now, Overloaded: func() bool { return tt.overloaded }}),
					Events: func(uint16, id.Ref, uint64, int) ([]journal.Event, error) {
						time.Sleep(time.Millisecond)
						written.Add(1)
						return nil, nil
					}})
				if err != nil {
					t.Fatal(err)
				}
				defer x.Close()
				if _, err := x.Cursor(1); err != nil {
					t.Fatal(err)
				}
				at, resolved := uint64(0), encoded(t, &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}})
				end := func(count int) {
					changes := make([]feed.Change, count)
					for n := range changes {
						at++
						changes[n] = feed.Change{Index: at, Entity: id.Ref{Kind: id.Conversation, ID: id.ID{14: byte(at >> 8), 15: byte(at)}}, Events: resolved}
					}
					if err := x.Apply(1, at, changes); err != nil {
						t.Fatal(err)
					}
				}
				end(tt.backlog)
				for range seconds {
					end(tt.rate)
					time.Sleep(time.Second)
				}
				if got := written.Load(); got < tt.least || got > tt.most {
					t.Errorf("%d conversations are written, want %d to %d", got, tt.least, tt.most)
				}
			})
		})
	}
}

func TestAllocationsOfAConversation(t *testing.T) {
	const messages, conversations = 16, 200
	bodies := []*conv.Event{{Body: &conv.Event_Started{Started: &conv.Started{Name: "Anna Berg"}}}}
	for range messages {
		bodies = append(bodies, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Where is my order? It should have come on Friday."}}})
	}
	events, known := encoded(t, bodies...), vocabulary{}
	x := unstarted(t, "")
	change := []feed.Change{{Index: 1, Entity: id.Ref{Kind: id.Conversation}, Events: events[1:]}}
	if n := testing.AllocsPerRun(10, func() { _ = x.Apply(1, 1, change) }); n > 2 {
		t.Errorf("%v allocations to note %d messages: they are decoded", n, messages)
	}
	n := testing.AllocsPerRun(1, func() {
		var docs []index.Document
		for c := range byte(conversations) {
			d, err := read(id.ID{1, c}, events, nil)
			if err != nil {
				t.Fatal(err)
			}
			docs = append(docs, d.document(1, known))
		}
		if _, _, err := (segmentPlugin{}).New(docs); err != nil {
			t.Fatal(err)
		}
	})
	if n /= conversations; n > 260 {
		t.Errorf("%v allocations to write a conversation", n)
	}
}

// history is a pinned shard with so many conversations.
type history int

func (history) Index() uint64 { return 7 }

func (history) Events(id.Ref, uint64, int) ([]journal.Event, error) { return nil, nil }

func (h history) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for n := range int(h) {
			if !yield(id.Ref{Kind: kind, ID: id.ID{1, byte(n >> 8), byte(n)}}, nil) {
				return
			}
		}
	}
}

// Each conversation takes the writer a millisecond, and it rests for two more.
func TestARebuildDoesNotHoldOtherShardsUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const rebuilt, other, size = 2, 1, 4 * historyPerRound
		var otherWritten atomic.Bool
		x, err := Open(Options{Now: time.Now, Config: emptyConfig,
			Events: func(shard uint16, _ id.Ref, _ uint64, _ int) ([]journal.Event, error) {
				time.Sleep(time.Millisecond)
				otherWritten.CompareAndSwap(false, shard == other)
				return nil, nil
			}})
		if err != nil {
			t.Fatal(err)
		}
		defer x.Close()
		if _, err := x.Cursor(other); err != nil {
			t.Fatal(err)
		}
		if err := x.Reset(rebuilt, history(size)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(writeEvery + time.Second)
		resolved := encoded(t, &conv.Event{Body: &conv.Event_Resolved{Resolved: &conv.Resolved{}}})
		if err := x.Apply(other, 1, []feed.Change{{Index: 1, Entity: id.Ref{Kind: id.Conversation}, Events: resolved}}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(20 * time.Second)
		cursor, _ := x.Cursor(rebuilt)
		if left := x.Backlog(rebuilt); left == 0 || left == size || cursor != feed.Partial || !otherWritten.Load() {
			t.Errorf("midway: %d left, cursor %d, the other shard is written: %v", left, cursor, otherWritten.Load())
		}
		time.Sleep(time.Minute)
		cursor, _ = x.Cursor(rebuilt)
		if left := x.Backlog(rebuilt); left != 0 || cursor != 7 || x.Erasing() {
			t.Errorf("at the end: %d left, cursor %d, erasing: %v", left, cursor, x.Erasing())
		}
	})
}

func TestAShardIsNotCoveredBeforeItsReset(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		x, err := Open(Options{Now: time.Now, Config: emptyConfig})
		if err != nil {
			t.Fatal(err)
		}
		defer x.Close()
		if _, err := x.Cursor(1); err != nil {
			t.Fatal(err)
		}
		x.Invalidate(1)
		x.Invalidate(2)
		if err := x.Reset(2, history(0)); err != nil {
			t.Fatal(err)
		}
		var found listing.Found
		x.progress([]uint32{1, 2}, &found)
		if !slices.Equal(found.Shards, []uint32{2}) {
			t.Errorf("covered: %v", found.Shards)
		}
	})
}
