package search

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"parley/engine/id"
	"parley/engine/listing"
)

// restarted returns an index with one conversation, as Open leaves it before the scopes are read. fill adds to the files before.
func restarted(t *testing.T, fill func(*index.Batch)) *Index {
	t.Helper()
	dir := t.TempDir()
	x, batch := unstarted(t, dir), index.NewBatch()
	batch.Update(said(1, "Hello").document(1, vocabulary{}))
	fill(batch)
	if err := x.open.store.persist(t.Context(), batch); err != nil {
		t.Fatal(err)
	}
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
	return unstarted(t, dir)
}

func TestScopesAreReadAfterTheStart(t *testing.T) {
	x := restarted(t, func(b *index.Batch) { b.SetInternal(erasedKey, []byte{1}) })
	for shard := range uint16(id.MaxShards) {
		if _, err := x.Cursor(shard); err != nil {
			t.Fatal(err)
		}
	}
	if s := x.Status(); s.Conversations != 0 || !s.Building || !s.Erasing {
		t.Errorf("before the scopes are read: %+v", s)
	}
	synctest.Test(t, func(t *testing.T) {
		x.loaded = make(chan struct{}) // time passes only while a channel of the bubble is awaited
		q, began := &listing.Search{Limit: 1, Shards: []uint32{1}}, time.Now()
		if f, err := x.Search(t.Context(), q); err != nil || len(f.Shards) > 0 || time.Since(began) != loadWait {
			t.Errorf("a search that waits in vain, after %v: %v, %v", time.Since(began), f, err)
		}
		time.AfterFunc(loadWait/2, x.load)
		began = time.Now()
		if f, err := x.Search(t.Context(), q); err != nil || len(f.Shards) != 1 || time.Since(began) != loadWait/2 {
			t.Errorf("a search that waits for the scopes, after %v: %v, %v", time.Since(began), f, err)
		}
	})
	if s := x.Status(); s.Conversations != 1 || s.Building || !s.Erasing {
		t.Errorf("after the scopes are read: %+v", s)
	}
}

// The terms of an index of an earlier release may differ, so the feed is asked for the whole log again.
func TestAnIndexOfAnotherFormatIsEmptied(t *testing.T) {
	x := restarted(t, func(b *index.Batch) {
		b.SetInternal(stampKey, []byte("search 3 of "))
		b.SetInternal(cursorKey(1), []byte{7: 9})
	})
	if at, err := x.Cursor(1); err != nil || at != 0 || inFiles(t, x.opts.Dir, "hello") {
		t.Errorf("the cursor is %d: %v", at, err)
	}
}

// Damage that shows only in a record is found by a search, when the feed may already have the old cursors.
func TestADamagedRecordEmptiesTheIndex(t *testing.T) {
	for asked, wantRestarts := range map[bool]int{false: 0, true: 1} {
		x := restarted(t, func(b *index.Batch) {
			b.Update(withoutRecord{said(2, "Zanzibar").document(1, vocabulary{})})
			b.SetInternal(cursorKey(1), []byte{7: 9})
		})
		restarts := 0
		x.opts.Restart = func() { restarts++ }
		x.load()
		if _, err := x.Cursor(1); err != nil {
			t.Fatal(err)
		}
		x.changes.asked = asked
		if _, err := x.Search(t.Context(), &listing.Search{Limit: 1, Shards: []uint32{1}}); !errors.Is(err, errRecord) {
			t.Errorf("the search that reads the record: %v", err)
		}
		x.work(x.round)
		f, failed := x.Search(t.Context(), &listing.Search{Limit: 1, Shards: []uint32{1}})
		at, err := x.Cursor(1)
		if err != nil || failed != nil || at != 0 || len(f.Shards) > 0 || restarts != wantRestarts || inFiles(t, x.opts.Dir, "zanzibar") {
			t.Errorf("asked %v: cursor %d, %d restarts, %v: %v, %v", asked, at, restarts, f, err, failed)
		}
	}
}

type withoutRecord struct{ index.Document }

func (d withoutRecord) VisitFields(visit index.FieldVisitor) {
	d.Document.VisitFields(func(f index.Field) {
		if f.Name() != fieldRecord {
			visit(f)
		}
	})
}
