package journal_test

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/benchcost"
)

// history fills a store with conversations of 10 events, each with a contact in another shard.
type history struct {
	b     *testing.B
	s     *journal.Store
	dice  *rand.Rand
	texts [][]byte
	count int
}

// entities returns a conversation, whose id follows those before it, and its contact, whose id is anywhere.
func (h *history) entities(n int) [2]id.Ref {
	all := [2]id.Ref{{Kind: id.Conversation}, {Kind: id.Contact}}
	binary.BigEndian.PutUint64(all[0].ID[:], uint64(n))
	binary.BigEndian.PutUint64(all[1].ID[:], uint64(n+1)*0x9e3779b97f4a7c15)
	return all
}

// commit logs and applies a batch, and with cut truncates the log after it.
func (h *history) commit(t *journal.Batch, cut bool) uint64 {
	t.Epoch = 5
	e := logged(h.b, h.s.Group(t.Shard).Last+1, 5, t)
	err := h.s.Write([]journal.LogWrite{{Shard: t.Shard, Entries: []journal.LogEntry{e}, Cut: h.s.CutDue(t.Shard, e.Index)}}, false)
	if err == nil {
		_, err = h.s.Apply([]journal.Committed{{Shard: t.Shard, Entry: e, Batch: t}})
	}
	if err == nil && cut {
		err = h.s.Write([]journal.LogWrite{{Shard: t.Shard, Cut: e.Index}}, true)
	}
	if err != nil {
		h.b.Fatal(err)
	}
	return e.Index
}

func (h *history) add(conversations int) {
	for range conversations {
		for i, e := range h.entities(h.count) {
			t := &journal.Batch{Shard: uint16((h.count + i) % 10), Entity: e, Rows: []journal.Row{{Sub: journal.SubRows, Value: h.texts[h.dice.IntN(len(h.texts))]}}}
			for seq := range uint64(10 - 9*i) {
				t.Events = append(t.Events, journal.Event{Seq: seq + 1, Data: h.texts[h.dice.IntN(len(h.texts))]})
			}
			h.commit(t, false)
		}
		h.count++
	}
}

// erase erases a conversation and its contact, and purges their shards.
func (h *history) erase(n int) {
	for i, e := range h.entities(n) {
		t := &journal.Batch{Shard: uint16((n + i) % 10), Entity: e, Version: uint64(10 - 9*i), Rows: []journal.Row{{Sub: journal.SubRows}}}
		for seq := range t.Version {
			t.Erased = append(t.Erased, journal.Event{Seq: seq + 1, Data: []byte("gone")})
		}
		if err := h.s.Purge(h.b.Context(), t.Shard, h.commit(t, true)); err != nil {
			h.b.Fatal(err)
		}
	}
}

// BenchmarkErasure erases an old conversation after each 200 new ones. See "Erasure" in DESIGN.md.
func BenchmarkErasure(b *testing.B) {
	for _, size := range []int{50_000, 500_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			h := &history{b: b, dice: rand.New(rand.NewPCG(1, 1))}
			h.s = openStore(b, vfs.Default, func(o *journal.Options) { *o = journal.Options{Dir: b.TempDir()} })
			for range 10_000 {
				h.texts = append(h.texts, []byte(benchcost.Text(h.dice, 25)))
			}
			h.add(size)
			h.erase(0) // it waits for the compactions that the filling has left
			benchcost.Run(b, func() { h.add(200) }, func() { h.erase(h.dice.IntN(size)) })
		})
	}
}
