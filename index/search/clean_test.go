package search

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/blevesearch/bleve/v2/index/scorch"
	index "github.com/blevesearch/bleve_index_api"
	zap "github.com/blevesearch/zapx/v16"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// write returns when the documents are in a file.
func write(t *testing.T, s *store, all ...*dialogue) {
	t.Helper()
	batch := index.NewBatch()
	for _, d := range all {
		batch.Update(d.document(1, vocabulary{}))
	}
	if err := s.persist(t.Context(), batch); err != nil {
		t.Fatal(err)
	}
}

func said(n int, text string) *dialogue {
	return &dialogue{view: &conv.View{Id: id.ID{14: byte(n >> 8), 15: byte(n)}.Bytes(), StartedAt: 1}, messages: []message{{seq: 1, text: text, words: text}}}
}

// unstarted returns an index whose rounds the test calls. Its log has no events, so every conversation that it reads has lost its words.
func unstarted(t *testing.T, dir string) *Index {
	t.Helper()
	x, err := open(Options{Dir: dir, Now: func() time.Time { return time.Unix(1, 0) }, Config: emptyConfig,
		Events: func(uint16, id.Ref, uint64, int) ([]journal.Event, error) { return nil, nil }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = x.Close() })
	if _, err := x.Cursor(1); err != nil {
		t.Fatal(err)
	}
	return x
}

// erase reports the erasure of the first conversation, as the feed does.
func erase(t *testing.T, x *Index) {
	t.Helper()
	data, err := event.Encode(&event.Event{Seq: 1, Erased: "on request", Body: &conv.Event{}})
	if err == nil {
		err = x.Apply(1, 1, []feed.Change{{Index: 1, Entity: id.Ref{Kind: id.Conversation, ID: id.ID{15: 1}}, Events: []journal.Event{{Seq: 1, Data: data}}}})
	}
	if err != nil {
		t.Fatal(err)
	}
}

// inFiles reports whether a file of the folder has a word, in use or not.
func inFiles(t *testing.T, dir, word string) bool {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join(dir, "*.zap"))
	return slices.ContainsFunc(files, func(name string) bool {
		seg, err := (&zap.ZapPlugin{}).Open(name)
		if err != nil {
			t.Fatal(err)
		}
		defer seg.Close()
		dict, err := seg.Dictionary(fieldWords)
		if err != nil {
			t.Fatal(err)
		}
		has, err := dict.Contains([]byte(word))
		return has || err != nil
	})
}

func TestErasedWordsLeaveTheFilesInOneRound(t *testing.T) {
	for _, c := range []struct {
		name          string
		files, others int // others are conversations in each file, beside the erased one in the first
	}{
		{"alone in its file", 1, 0},
		{"beside another conversation", 1, 1},
		{"more files than bleve merges in one step", 12, 3 * smallSegment},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			x := unstarted(t, dir)
			all := []*dialogue{said(1, "Zanzibar")}
			for file := range c.files {
				for n := range c.others {
					all = append(all, said(2+file*c.others+n, "Hello"))
				}
				write(t, x.open.store, all...)
				all = nil
			}
			if erase(t, x); !x.Erasing() {
				t.Error("the erasure is reported as done before it is written")
			}
			if err := x.round(); err != nil || x.Erasing() {
				t.Fatalf("still erasing: %v", err)
			}
			if inFiles(t, dir, "zanzibar") || inFiles(t, dir, "hello") != (c.others > 0) || x.Status().Conversations != c.files*c.others {
				t.Errorf("the files have the wrong words, and %d conversations", x.Status().Conversations)
			}
		})
	}
}

// An erasure leaves the other files as they are, also those with old documents. The daily cleaning removes these.
func TestAnErasureRewritesOnlyItsFile(t *testing.T) {
	dir := t.TempDir()
	x := unstarted(t, dir)
	for file, word := range []string{"Zanzibar", "Timbuktu"} {
		all := []*dialogue{said(1+file, word)}
		for n := range 3 * smallSegment {
			all = append(all, said(1000*(1+file)+n, "Hello"))
		}
		write(t, x.open.store, all...)
	}
	write(t, x.open.store, said(2, "Hello"))
	erase(t, x)
	if err := x.round(); err != nil || x.Erasing() || inFiles(t, dir, "zanzibar") || !inFiles(t, dir, "timbuktu") {
		t.Errorf("after the erasure the files have the wrong words: %v", err)
	}
	x.cleanAt = x.opts.Now()
	if err := x.round(); err != nil || inFiles(t, dir, "timbuktu") || x.Status().Conversations != 1+6*smallSegment {
		t.Errorf("after a day the files have the wrong words: %v", err)
	}
}

// An erasure that is written while the cleaning rests is finished after a restart, though the feed does not repeat it.
func TestAnErasureIsFinishedAfterARestart(t *testing.T) {
	dir := t.TempDir()
	x := unstarted(t, dir)
	write(t, x.open.store, said(1, "Zanzibar"), said(2, "Hello"))
	x.restUntil = x.opts.Now().Add(time.Hour)
	erase(t, x)
	if err := x.round(); err != nil || !x.Erasing() {
		t.Fatalf("the cleaning does not rest: %v", err)
	}
	write(t, x.open.store)
	if err := x.Close(); err != nil {
		t.Fatal(err)
	}
	if x = unstarted(t, dir); !x.Erasing() {
		t.Error("the restart has forgotten the erasure")
	}
	if err := x.round(); err != nil || x.Erasing() || inFiles(t, dir, "zanzibar") {
		t.Errorf("the word is still in the files: %v", err)
	}
}

// lonely writes one file with a deleted document, which bleve never merges by itself.
func lonely(t *testing.T, x *Index) {
	t.Helper()
	write(t, x.open.store, said(1, "Zanzibar"), said(2, "Hello"))
	batch := index.NewBatch()
	batch.Delete(string(said(1, "").view.Id))
	if err := errors.Join(x.open.store.persist(t.Context(), batch), x.refresh()); err != nil {
		t.Fatal(err)
	}
}

func TestCleanWritesASingleFileAnew(t *testing.T) {
	dir := t.TempDir()
	x := unstarted(t, dir)
	if lonely(t, x); !inFiles(t, dir, "zanzibar") {
		t.Fatal("the word is gone before the files are cleaned, so this test shows nothing")
	}
	x.cleanAt = x.opts.Now()
	if err := x.round(); err != nil || inFiles(t, dir, "zanzibar") || !inFiles(t, dir, "hello") {
		t.Errorf("the files have the wrong words: %v", err)
	}
}

// bleve repeats a write or a merge that fails without end.
func TestCleanEndsWhenAFileCannotBeWritten(t *testing.T) {
	for free, step := range []string{"persisting", "merging"} {
		t.Run(step, func(t *testing.T) {
			dir := t.TempDir()
			x := unstarted(t, dir)
			lonely(t, x)
			// Folders are where the next files would be. Each batch takes a number, and the deletion has taken one.
			for n := range uint64(32) {
				name := fmt.Sprintf("%012x.zap", x.open.store.view.segments[0].Id()+2+uint64(free)+n)
				full := filepath.Join(dir, "full") // bleve would remove an empty folder of that name
				if err := errors.Join(os.MkdirAll(filepath.Join(full, "x"), 0o700), os.Rename(full, filepath.Join(dir, name))); err != nil {
					t.Fatal(err)
				}
			}
			if err := x.open.store.clean(t.Context(), stale{all: true}, x.refresh); !errors.Is(err, errNotCleaned) {
				t.Fatalf("%v, want %v", err, errNotCleaned)
			}
			if x.Status().Bytes == 0 {
				t.Error("the status has no size")
			}
			stats := x.open.store.Index.(*scorch.Scorch).Stats().(*scorch.Stats)
			if merges := atomic.LoadUint64(&stats.TotFileMergePlanTasksErr); (merges > 0) != (step == "merging") {
				t.Errorf("%d merges have failed", merges)
			}
		})
	}
}

// An index that cannot be replaced yet contains nothing, and can be used and closed.
func TestAnIndexThatCannotBeReplaced(t *testing.T) {
	parent := filepath.Join(t.TempDir(), "parent")
	restarts := 0
	x := &Index{drafting: make(chan struct{}, 1), opts: Options{Dir: filepath.Join(parent, "search"), Now: time.Now, Logger: slog.New(slog.DiscardHandler), Restart: func() { restarts++ }, Config: emptyConfig}}
	x.cleanAt = time.Now().Add(cleanEvery)
	x.ctx, x.cancel = context.WithCancel(t.Context())
	s, err := x.reopen()
	if err != nil {
		t.Fatal(err)
	}
	x.replace(s)
	if _, err := x.Cursor(1); err != nil || x.Status().Conversations != 0 {
		t.Fatal(err)
	}
	if err := os.Rename(parent, parent+" moved"); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(parent, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	x.Rebuild()
	for range 2 {
		if err := errors.Join(x.round(), x.renew()); err == nil {
			t.Fatal("the index is replaced, so this test shows nothing")
		}
		_, err := x.Cursor(1)
		found, failed := x.Search(t.Context(), &listing.Search{Limit: 1, Shards: []uint32{1}})
		if !errors.Is(err, errEmptied) || !errors.Is(x.Apply(1, 1, nil), errEmptied) || failed != nil || len(found.Shards) > 0 || !x.Status().Building {
			t.Errorf("cursor: %v; search: %v, %v", err, found, failed)
		}
	}
	if err := os.Remove(parent); err != nil {
		t.Fatal(err)
	}
	if err := x.renew(); err != nil || restarts != 1 {
		t.Errorf("%d restarts, %v", restarts, err)
	}
	if _, err := x.Cursor(1); err != nil {
		t.Error(err)
	}
	if err := errors.Join(x.Close(), x.Close()); err != nil {
		t.Error(err)
	}
}

// The writer's vocabulary has the words of the conversations that it has written, also of those that were erased since.
func TestErasedWordsLeaveTheVocabulary(t *testing.T) {
	for name, rebuild := range map[string]bool{"the files are cleaned": false, "the index is rebuilt instead": true} {
		t.Run(name, func(t *testing.T) {
			x := unstarted(t, t.TempDir())
			if said(1, "Zanzibar").document(1, x.vocabulary); len(x.vocabulary) == 0 {
				t.Fatal("the word is not remembered")
			}
			borrowed, giveBack := x.spare.borrow()
			borrowed.lookUp("en", "Zanzibar")
			erase(t, x)
			step := x.round
			if rebuild {
				x.Rebuild()
				step = x.renew
			}
			if err := step(); err != nil || x.Erasing() || len(x.vocabulary) > 0 {
				t.Errorf("erasing is %v, and the vocabulary is %v: %v", x.Erasing(), x.vocabulary, err)
			}
			giveBack()
			if next, _ := x.spare.borrow(); len(next) > 0 {
				t.Errorf("searches have the vocabulary %v", next)
			}
		})
	}
}

// emptyConfig is what a node has before its first configuration.
func emptyConfig() *centre.Config { return &centre.Config{} }
