package journal_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Replicas that run different releases compare their states, so the same log must always lead to the same bytes. The hashes are those that
// the release with cluster version 3 computes.
func TestStateIsGolden(t *testing.T) {
	const shard, want = 7, "958e2c4d248c4374 fabcdbda2d8cc566cd393c1a411b623de1dc6c1f887cf48f73e491e929e92577"
	s, err := journal.OpenStore(journal.Options{Dir: "/data", FS: vfs.NewMem(), MemTableBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	rng := rand.NewPCG(1, 2)
	below := func(n uint64) uint64 { return rng.Uint64() % n }
	var versions, effects [16]uint64
	for index := uint64(11); index < 3000; index++ {
		n, at := below(16), time.UnixMilli(int64(1+below(5)))
		e := id.Ref{Kind: id.Conversation, ID: id.ID{byte(n % 2), 15: byte(n)}}
		b := &journal.Batch{Entity: e, Epoch: 5, Version: versions[n],
			Events:   []journal.Event{{Seq: versions[n] + 1, Pub: below(2) * (versions[n] + 1), Data: fmt.Append(nil, index)}},
			Rows:     []journal.Row{{Sub: journal.SubRows + journal.Sub(below(3)), Rest: make([]byte, below(3)), Value: fmt.Append(nil, index), Delete: below(3) == 0}},
			Keys:     []journal.ClientKey{{Key: id.ID{byte(below(9))}, Hash: index, At: at}},
			Received: []journal.Received{{Source: e, Seq: below(9), At: at}},
			Expire:   []journal.ExpiredKey{{Entity: e, Key: id.ID{byte(below(9))}}, {Entity: e, Received: true, Source: e, Seq: below(9)}},
			Finished: []journal.EffectRef{{Entity: e, Seq: effects[n] + 1 - below(3)}},
			Wake:     journal.Wake{Set: below(2) == 0, Due: time.UnixMilli(int64(below(4)))}}
		if below(2) == 0 {
			effects[n]++
			b.Effects = []journal.Effect{{Seq: effects[n], Data: fmt.Append(nil, index)}}
		}
		switch below(400) {
		case 0, 1:
			b.FeedFloor = index + 1 - below(10)
		case 2:
			b.Erased, b.Files = []journal.Event{{Seq: 1}}, []journal.FileMark{{Gone: below(2) == 0}}
		}
		versions[n]++
		payload, err := journal.EncodeBatch(b)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := s.Apply([]journal.Committed{{Shard: shard, Entry: journal.LogEntry{Index: index, Term: 5, Payload: payload}}}); err != nil {
			t.Fatal(err)
		}
	}
	_, rows, err := s.Scrub(shard)
	if got := fmt.Sprintf("%x %x", s.Group(shard).Hash, rows); err != nil || got != want {
		t.Errorf("hashes of the entries and of the rows: %s, want %s: %v", got, want, err)
	}
}
