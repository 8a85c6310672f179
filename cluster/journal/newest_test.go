package journal_test

import (
	"bytes"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
)

// The store knows the highest id of a conversation without reading it. A conversation must not be taken for a new one because it came
// before a restart, with a snapshot, or after one with a higher id, or because its row was dropped from memory.
func TestOnlyNewConversationsCountAsNew(t *testing.T) {
	start := func(s *journal.Store, n uint16, want journal.Outcome) {
		t.Helper()
		g, c := s.Group(shard7), id.Ref{Kind: id.Conversation, ID: id.ID{byte(n >> 8), byte(n)}}
		loaded, err := s.Load(shard7, c, func([]journal.Row) uint64 { return 0 })
		if exists := want == journal.Refused; err != nil || (loaded.Version == 1) != exists {
			t.Errorf("conversation %d has version %d: %v", n, loaded.Version, err)
		}
		b := &journal.Batch{Shard: shard7, Entity: c, Epoch: 5, Events: []journal.Event{{Seq: 1, Data: []byte("started")}}}
		if got := put(t, s, logged(t, g.Last+1, 5, b))[0]; got != want {
			t.Errorf("the start of conversation %d is %v, want %v", n, got, want)
		}
	}
	disk := vfs.NewMem()
	a := openStore(t, disk, nil)
	for _, n := range []uint16{200, 220, 210} {
		start(a, n, journal.Applied)
		start(a, n, journal.Refused)
	}
	if err := a.Close(); err != nil {
		t.Fatal(err)
	}
	a = openStore(t, disk, nil)
	start(a, 190, journal.Applied)
	start(a, 220, journal.Refused)

	b := follower(t, a, vfs.NewMem())
	if err := b.Install(shard7, 2, journal.HardState{Term: 5, Commit: a.Group(shard7).Applied}, bytes.NewReader(stream(t, a))); err != nil {
		t.Fatal(err)
	}
	start(b, 220, journal.Refused)
	start(b, 230, journal.Applied)

	journal.FillCache(b)
	for _, want := range []journal.Outcome{journal.Applied, journal.Refused} {
		for n := range uint16(600) {
			start(b, 1000+n, want)
		}
		if err := journal.Flush(b); err != nil {
			t.Fatal(err)
		}
	}
}
