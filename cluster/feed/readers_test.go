package feed

import (
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/event"
)

// The feed has a week of changes while a reader may come back, also after a restart, and ten minutes otherwise.
func TestChangesAreKeptForReaders(t *testing.T) {
	const day = 24 * time.Hour
	bubble(t, func(*rig) {}, func(r *rig) {
		t := r.t
		write := func(entries int) (last uint64) {
			for range entries {
				r.write(shard7, conv(1), "")
			}
			return r.h.Feed(shard7).Applied
		}
		keep := func() {
			if kept := r.f.Keep(t.Context(), []uint16{shard7}); len(kept) != 1 {
				t.Fatal("the reader is not recorded")
			}
		}
		floorAfter := func(d time.Duration) uint64 {
			r.skipped.Add(int64(d))
			time.Sleep(keepFor + time.Minute)
			return r.h.Feed(shard7).Floor
		}
		keep()
		began := r.now()
		old := write(trimAtLeast + 100)
		r.skipped.Add(int64(3 * day))
		middle := r.now()
		write(trimAtLeast + 100)
		// The entry of an erasure lists events with their old times.
		tombstone, _ := (&event.Envelope{Seq: 1, At: began.UnixMilli(), Erased: "on request"}).MarshalVT()
		r.write(shard7, conv(2), "")
		journaltest.Commit(t, r.h, &journal.Batch{Shard: shard7, Entity: conv(2), Epoch: r.h.Term(shard7), Version: 1, Erased: []journal.Event{{Seq: 1, Data: tombstone}}})
		if at, err := r.f.timeAfter(shard7, r.h.Feed(shard7).Applied-1); err != nil || !at.IsZero() {
			t.Errorf("an erasure has the time %v, %v", at, err)
		}
		write(keepEntries)
		if index, err := r.f.IndexBefore(shard7, middle); err != nil || index != old-1 {
			t.Errorf("the last index before the third day is %d, want %d; %v", index, old-1, err)
		}

		r.close()
		r.open(func(*rig) {})
		if floor := floorAfter(3 * day); floor >= trimAtLeast {
			t.Fatalf("after six days the floor is %d", floor)
		}
		if since, err := r.f.CompleteSince(shard7); err != nil || !since.IsZero() {
			t.Errorf("nothing is deleted, but the feed is complete since %v, %v", since, err)
		}
		keep()
		applied := r.h.Feed(shard7).Applied
		if keep(); r.h.Feed(shard7).Applied != applied {
			t.Error("each read writes to the log")
		}
		if floor := floorAfter(2 * day); floor != old-1 {
			t.Fatalf("after eight days the floor is %d, want %d", floor, old-1)
		}
		if since, err := r.f.CompleteSince(shard7); err != nil || since.Sub(began).Abs() > time.Minute {
			t.Errorf("the feed is complete since %v, want %v; %v", since, began, err)
		}

		r.skipped.Add(int64(6 * day)) // the reader has not come back
		write(trimAtLeast + keepEntries + 100)
		if floor := floorAfter(0); floor < applied+trimAtLeast {
			t.Errorf("without a reader the floor is %d, and new changes begin at %d", floor, applied)
		}
	})
}
