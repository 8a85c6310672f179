package journal_test

import (
	"bytes"
	"errors"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
)

// One writer, one goroutine per shard that applies entries, readers of the log, snapshots and an installation run at the same
// time, on different shards or on the same one where that is allowed.
func TestStoreUnderManyHands(t *testing.T) {
	const shards, rounds, per = 4, 12, 3
	s := openStore(t, vfs.NewMem(), nil)
	_, filled := origin(t, nil)
	if err := errors.Join(s.Leave(shard7), s.Join(shard7, 2)); err != nil {
		t.Fatal(err)
	}
	var hands sync.WaitGroup
	applies := make([]chan []journal.LogEntry, shards)
	for n := range applies {
		applies[n] = make(chan []journal.LogEntry, rounds)
		hands.Go(func() { applyAll(t, s, uint16(1+n), applies[n]) })
	}
	hands.Go(func() {
		if err := s.Install(shard7, 2, journal.HardState{Term: 5}, bytes.NewReader(filled)); err != nil {
			t.Error(err)
		}
		stream(t, s)
	})
	for round := range uint64(rounds) {
		var ws []journal.LogWrite
		for n := range uint16(shards) {
			w := journal.LogWrite{Shard: 1 + n, Cut: s.CutDue(1+n, 11+round*per)}
			for k := range uint64(per) {
				w.Entries = append(w.Entries, entryOf(t, 1+n, 11+round*per+k))
			}
			ws = append(ws, w)
		}
		if err := s.Write(ws, round%4 == 0); err != nil {
			t.Error(err)
			break
		}
		for n := range applies {
			applies[n] <- ws[n].Entries
		}
	}
	for n := range applies {
		close(applies[n])
	}
	hands.Wait()
	for n := range uint16(shards) {
		if g := s.Group(1 + n); g.Applied != 10+rounds*per || g.Hash == 0 {
			t.Errorf("shard %d: %+v", 1+n, g)
		}
	}
}

func entryOf(t *testing.T, shard uint16, index uint64) journal.LogEntry {
	t.Helper()
	version := index - 11
	payload, err := journal.EncodeBatch(&journal.Batch{Shard: shard, Entity: conv(1), Epoch: 5, Version: version,
		Events: []journal.Event{{Seq: version + 1, Pub: version + 1, Data: make([]byte, 2000)}}})
	if err != nil {
		t.Fatal(err)
	}
	return journal.LogEntry{Index: index, Term: 5, Payload: payload}
}

func applyAll(t *testing.T, s *journal.Store, shard uint16, rounds <-chan []journal.LogEntry) {
	for entries := range rounds {
		first, last := entries[0].Index, entries[len(entries)-1].Index
		read, err := s.Entries(shard, first, last+1, 0)
		if err != nil || len(read) != len(entries) {
			t.Errorf("entries %d to %d: %d, %v", first, last, len(read), err)
			continue
		}
		var items []journal.Committed
		for _, e := range read {
			items = append(items, journal.Committed{Shard: shard, Entry: e})
		}
		outcomes, err := s.Apply(items)
		for _, out := range outcomes {
			if out != journal.Applied {
				t.Errorf("shard %d: ended as %d", shard, out)
			}
		}
		if term, terr := s.Term(shard, last); err != nil || terr != nil || term != 5 {
			t.Errorf("shard %d: %v, term %d, %v", shard, err, term, terr)
		}
		if _, _, err := s.Scrub(shard); err != nil {
			t.Error(err)
		}
		if old, err := s.Entries(shard, 11, last+1, 1000); err != nil || len(old) != 1 {
			t.Errorf("old entries: %d, %v", len(old), err)
		}
	}
}
