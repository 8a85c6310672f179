package journal_test

import (
	"bytes"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

// Whatever is written, erased and released, the changes in memory are those in Pebble.
func TestCachedChangesAreTheStoredOnes(t *testing.T) {
	h, versions := journaltest.Open(t, nil), map[id.Ref]uint64{}
	journaltest.Commit(t, h, floor(h, 1))
	entities := []id.Ref{conv(1), conv(2), {Kind: id.Agent, ID: id.ID{15: 1}}}
	rapid.Check(t, func(rt *rapid.T) {
		first := h.Feed(shard7).Applied
		for range rapid.IntRange(1, 6).Draw(rt, "batches") {
			e := rapid.SampledFrom(entities).Draw(rt, "entity")
			b := &journal.Batch{Shard: shard7, Entity: e, Epoch: h.Term(shard7), Version: versions[e], Rows: []journal.Row{{Sub: journal.SubRows, Value: []byte("r")}}}
			switch do := rapid.IntRange(0, 9).Draw(rt, "do"); {
			case do == 8 && b.Version > 0:
				b.Erased = []journal.Event{{Seq: b.Version, Data: []byte("erased")}}
			case do == 9:
				h.ReleaseChanges(shard7, rapid.Uint64Range(0, first+10).Draw(rt, "released"))
			default:
				for range do % 3 {
					versions[e]++
					data := bytes.Repeat([]byte{byte(versions[e])}, rapid.SampledFrom([]int{1, 1000, 5000}).Draw(rt, "size"))
					b.Events = append(b.Events, journal.Event{Seq: versions[e], Data: data})
				}
			}
			journaltest.Commit(t, h, b)
			for _, e := range b.Events {
				clear(e.Data) // the batch belongs to the caller again
			}
		}
		last := h.Feed(shard7).Applied
		behind, limit := rapid.Uint64Range(first, last+1).Draw(rt, "behind"), rapid.IntRange(1, 6).Draw(rt, "limit")
		kinds := rapid.SampledFrom([][]id.Kind{nil, {id.Conversation}, {id.Agent}}).Draw(rt, "kinds")
		got, gotUpTo, gotErr := h.Changes(shard7, behind, limit, kinds...)
		h.ReleaseChanges(shard7, last)
		want, upTo, err := h.Changes(shard7, behind, limit, kinds...)
		if !reflect.DeepEqual(got, want) || gotUpTo != upTo || (gotErr == nil) != (err == nil) {
			rt.Fatalf("%d changes up to %d (%v), and in Pebble %d up to %d (%v)", len(got), gotUpTo, gotErr, len(want), upTo, err)
		}
	})
}

// cached reports whether the changes after an index come from memory: two readers then get the same bytes.
func cached(t *testing.T, h *journaltest.Host, behind uint64) bool {
	t.Helper()
	read := func() *byte {
		changes, _, err := h.Changes(shard7, behind, 1)
		if err != nil || len(changes) != 1 {
			t.Fatalf("%d changes: %v", len(changes), err)
		}
		return &changes[0].Events[0].Data[0]
	}
	one, other := read(), read()
	return one == other
}

func TestChangesStayInMemoryUntilTheyAreReleasedOrTooMany(t *testing.T) {
	h := journaltest.Open(t, nil)
	journaltest.Commit(t, h, floor(h, 1))
	first := h.Feed(shard7).Applied
	journaltest.Commit(t, h, event(h, conv(1), 0))
	journaltest.Commit(t, h, event(h, conv(1), 1))
	h.ReleaseChanges(shard7, first+1)
	if released, kept := cached(t, h, first), cached(t, h, first+1); released || !kept {
		t.Errorf("in memory: the released change %v, the next one %v", released, kept)
	}
	for n := range uint64(90) { // 17.6 MiB
		b := event(h, conv(2), n)
		b.Events[0].Data = make([]byte, 200<<10)
		journaltest.Commit(t, h, b)
	}
	if oldest, newest := cached(t, h, first+1), cached(t, h, h.Feed(shard7).Applied-1); oldest || !newest {
		t.Errorf("in memory beyond the limit: the oldest change %v, the newest %v", oldest, newest)
	}
}
