package journal_test

import (
	"bytes"
	"errors"
	"reflect"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

// floor is the shard's own batch that starts the feed or deletes its entries up to an index.
func floor(h *journaltest.Host, index uint64) *journal.Batch {
	return &journal.Batch{Shard: shard7, Entity: id.Ref{Kind: id.Shard}, Epoch: h.Term(shard7), FeedFloor: index}
}

func TestFeedListsWhatEntriesChanged(t *testing.T) {
	fs := vfs.NewMem()
	h := journaltest.OpenOn(t, fs, nil)
	journaltest.Commit(t, h, event(h, conv(1), 0)) // 12: before the feed begins
	if _, _, err := h.Changes(shard7, 11, 10); !errors.Is(err, journal.ErrFeedGone) {
		t.Errorf("a feed that has not begun: %v", err)
	}
	journaltest.Commit(t, h, floor(h, 1))          // 13
	journaltest.Commit(t, h, event(h, conv(1), 1)) // 14
	journaltest.Commit(t, h, event(h, conv(2), 0)) // 15
	rows := &journal.Batch{Shard: shard7, Entity: conv(2), Epoch: h.Term(shard7), Version: 1, Rows: []journal.Row{{Sub: journal.SubRows, Value: []byte("r")}}}
	journaltest.Commit(t, h, rows) // 16: changes no event
	tombstone := journal.Event{Seq: 1, Pub: 1, Data: []byte("erased")}
	journaltest.Commit(t, h, &journal.Batch{Shard: shard7, Entity: conv(1), Epoch: h.Term(shard7), Version: 2, Erased: []journal.Event{tombstone}}) // 17

	all := []journal.FeedEntry{
		{Index: 14, Entity: conv(1), Events: []journal.Event{{Seq: 2, Pub: 2, Data: []byte("event 2")}}},
		{Index: 15, Entity: conv(2), Events: []journal.Event{{Seq: 1, Pub: 1, Data: []byte("event 1")}}},
		{Index: 17, Entity: conv(1), Events: []journal.Event{tombstone}},
	}
	tests := []struct {
		name   string
		behind uint64
		limit  int
		want   []journal.FeedEntry
		upTo   uint64
		err    error
	}{
		{"everything", 13, 10, all, 17, nil},
		{"the rest", 15, 10, all[2:], 17, nil},
		{"a part", 13, 2, all[:2], 15, nil},
		{"as many as there are", 13, 3, all, 17, nil},
		{"at the end", 17, 10, nil, 17, nil},
		{"beyond the end", 18, 10, nil, 0, journal.ErrFeedGone},
		{"before it began", 12, 10, nil, 0, journal.ErrFeedGone},
	}
	look := func(t *testing.T) {
		for _, tt := range tests {
			got, upTo, err := h.Changes(shard7, tt.behind, tt.limit)
			if !errors.Is(err, tt.err) || upTo != tt.upTo || !reflect.DeepEqual(got, tt.want) {
				t.Errorf("%s: %v, up to %d\ngot  %+v\nwant %+v", tt.name, err, upTo, got, tt.want)
			}
		}
	}
	look(t)
	if got, upTo, err := h.Changes(shard7, 13, 10, id.Agent, id.Queue); got != nil || upTo != 17 || err != nil {
		t.Errorf("of other kinds: %+v, up to %d, %v", got, upTo, err)
	}
	if err := h.Close(); err != nil {
		t.Fatal(err)
	}
	h = journaltest.OpenOn(t, fs, nil) // 18: the first entry of its term
	tests = tests[:1]
	tests[0].upTo = 18
	look(t)
	journaltest.Commit(t, h, floor(h, 14)) // 19
	tests = append(tests[:0], []struct {
		name   string
		behind uint64
		limit  int
		want   []journal.FeedEntry
		upTo   uint64
		err    error
	}{
		{"deleted", 13, 10, nil, 0, journal.ErrFeedGone},
		{"behind what was deleted", 14, 10, all[1:], 19, nil},
	}...)
	look(t)
	if f := h.Feed(shard7); f.Floor != 14 || f.Applied != 19 || f.Last != 19 {
		t.Errorf("feed: %+v", f)
	}
}

func TestViewIsOfOneIndex(t *testing.T) {
	h := journaltest.Open(t, nil)
	for n := 1; n <= 3; n++ {
		journaltest.Commit(t, h, event(h, conv(n), 0))
	}
	v, err := h.View(shard7)
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()
	journaltest.Commit(t, h, event(h, conv(1), 1))
	journaltest.Commit(t, h, event(h, conv(4), 0))
	n, want := 0, []journal.Event{{Seq: 1, Pub: 1, Data: []byte("event 1")}}
	for e, err := range v.Entities(id.Conversation) {
		if n++; err != nil || e != conv(n) {
			t.Errorf("entity %d: %v %v", n, err, e)
		}
		if events, err := v.Events(e, 1, 0); err != nil || !reflect.DeepEqual(events, want) {
			t.Errorf("events of entity %d: %v %+v", n, err, events)
		}
	}
	if n != 3 || v.Index() != 14 {
		t.Errorf("%d entities at index %d, want 3 at 14", n, v.Index())
	}
}

// The entities fill exactly two pages, and have the lowest and the highest id.
func TestEntitiesOfSeveralPages(t *testing.T) {
	h := journaltest.Open(t, nil)
	want := make([]id.Ref, 2*journal.EntityPage)
	for n := range want {
		want[n] = id.Ref{Kind: id.Conversation, ID: id.ID{14: byte(n >> 8), 15: byte(n)}}
	}
	want[len(want)-1].ID = id.FromBytes(slices.Repeat([]byte{0xff}, 16))
	for _, e := range want {
		journaltest.Commit(t, h, event(h, e, 0))
	}
	v, err := h.View(shard7)
	if err != nil {
		t.Fatal(err)
	}
	defer v.Close()
	var got []id.Ref
	for e, err := range v.Entities(id.Conversation) {
		if events, readErr := v.Events(e, 1, 0); err != nil || readErr != nil || len(events) != 1 {
			t.Fatalf("%s: %v, %v, %d events", e, err, readErr, len(events))
		}
		got = append(got, e)
	}
	if !slices.Equal(got, want) {
		t.Errorf("%d entities, want %d in the order of their ids", len(got), len(want))
	}
}

func TestSnapshotBringsTheFeed(t *testing.T) {
	a := openStore(t, vfs.NewMem(), nil)
	begin := &journal.Batch{Shard: shard7, Entity: id.Ref{Kind: id.Shard}, Epoch: 5, FeedFloor: 1}
	put(t, a, logged(t, 11, 5, begin), entry(t, 12, 5, 0), entry(t, 13, 5, 1))
	fs := vfs.NewMem()
	b := openStore(t, fs, func(o *journal.Options) { o.Cluster, o.Key = a.ClusterID(), a.ClusterKey() })
	told := 0
	b.OnChange(func(uint16) { told++ })
	if err := b.Join(shard7, 2); err != nil {
		t.Fatal(err)
	}
	if f := b.Feed(shard7); f != (journal.Feed{}) {
		t.Errorf("a replica that waits for its snapshot has the feed %+v", f)
	}
	if err := b.Install(shard7, 2, journal.HardState{Term: 5, Commit: 10}, bytes.NewReader(stream(t, a))); err != nil {
		t.Fatal(err)
	}
	if told != 2 {
		t.Errorf("followers of the feed were told %d times, want when it joined and when it was filled", told)
	}
	put(t, a, entry(t, 14, 5, 2))
	put(t, b, entry(t, 14, 5, 2))
	want, _, _ := a.Changes(shard7, 11, 10)
	got, upTo, err := b.Changes(shard7, 11, 10)
	if err != nil || upTo != 14 || len(want) != 3 || !reflect.DeepEqual(got, want) {
		t.Errorf("%v, up to %d\ngot  %+v\nwant %+v", err, upTo, got, want)
	}
	if !bytes.Equal(stream(t, a), stream(t, b)) {
		t.Error("the replicas differ")
	}
	if err := b.Leave(shard7); err != nil {
		t.Fatal(err)
	}
	if f := b.Feed(shard7); f != (journal.Feed{}) || told != 4 {
		t.Errorf("after leaving: %+v, told %d times", f, told)
	}
}
