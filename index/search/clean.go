package search

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"github.com/blevesearch/bleve/v2/index/scorch"
	"github.com/blevesearch/bleve/v2/index/scorch/mergeplan"
	index "github.com/blevesearch/bleve_index_api"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
)

const (
	// cleanEvery is how often the words of deleted conversations and messages are removed from the files.
	cleanEvery = 24 * time.Hour
	// Erased words are removed in the round that writes the erasure. That writes all files anew, so the next cleaning waits cleanPause times as
	// long as the last one took, up to longestPause, and cleanRetry after a failure.
	cleanPause   = 10
	longestPause = 10 * time.Minute
	cleanRetry   = time.Minute
	// bleve removes a file at some write after its last use. A cleaning writes and looks up to cleanTries times, lookEvery apart.
	cleanTries = 500
	lookEvery  = 20 * time.Millisecond
)

// erasedKey is there while the files may contain erased words. It is written with the cursor that covers the erasure, so a restart knows.
var erasedKey = []byte("erased")

// Erasing reports whether the files may contain words of an erasure that the feed has passed to the index.
func (x *Index) Erasing() bool {
	x.changes.Lock()
	defer x.changes.Unlock()
	return x.changes.erased || x.changes.broken != nil || slices.ContainsFunc(x.changes.shards[:], func(c changes) bool { return c.erased || c.dropped })
}

// clean removes the words of old documents from the files when that is due. Without it they would stay in large files for months.
func (x *Index) clean() error {
	began := x.opts.Now()
	x.changes.Lock()
	due := x.changes.erased || !began.Before(x.cleanAt)
	x.changes.Unlock()
	if !due || began.Before(x.restUntil) {
		return nil
	}
	x.vocabulary = vocabulary{}
	if x.opts.Dir != "" {
		if err := x.open.store.clean(x.ctx, x.refresh); err != nil {
			if x.ctx.Err() == nil { // failed knows whether the index is damaged
				x.opts.Logger.Warn("the files of the search index cannot be cleaned yet, and may contain erased words", "err", err)
			}
			x.restUntil = x.opts.Now().Add(cleanRetry)
			return nil
		}
	}
	now := x.opts.Now()
	x.cleanAt, x.restUntil = now.Add(cleanEvery), now.Add(min(cleanPause*now.Sub(began), longestPause))
	x.changes.Lock()
	x.changes.erased = false
	x.changes.Unlock()
	return x.open.store.DeleteInternal(erasedKey)
}

var errNotCleaned = errors.New("search: the files cannot be cleaned")

// clean returns nil when the folder has only files that are in use, and none of them has a deleted document. Nobody else may write meanwhile.
// refresh must replace the view, which keeps its files from being removed.
func (s *store) clean(ctx context.Context, refresh func() error) error {
	look := time.NewTicker(lookEvery)
	defer look.Stop()
	for range cleanTries {
		// A plan without segments only waits for a merge that is under way, which may copy documents that were deleted since.
		batch, plan := index.NewBatch(), mergeplan.SingleSegmentMergePlanOptions
		if s.view.hasDeleted() {
			batch.Update(unfindable(id.ID{}, 0)) // bleve does not merge a file that is alone
			plan.SegmentsPerMergeTask = len(s.view.segments) + 1
		} else {
			plan.MaxSegmentSize = 1
		}
		if err := s.persist(ctx, batch); err != nil { // bleve merges only what is in files
			return err
		}
		if err := s.merge(ctx, &plan); err != nil {
			return err
		}
		if err := refresh(); err != nil {
			return err
		}
		if unused, err := s.hasUnusedFiles(); err != nil || !unused && !s.view.hasDeleted() {
			return err
		}
		select {
		case <-look.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return errNotCleaned
}

// persist writes a batch, and returns when it and all before it are in files.
func (s *store) persist(ctx context.Context, batch *index.Batch) error {
	saved := make(chan error, 1)
	batch.SetPersistedCallback(func(err error) { saved <- err })
	if err := s.Batch(batch); err != nil {
		return err
	}
	return s.await(ctx, saved)
}

func (s *store) merge(ctx context.Context, plan *mergeplan.MergePlanOptions) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	merged := make(chan error, 1)
	go func() { merged <- s.Index.(*scorch.Scorch).ForceMerge(ctx, plan) }() // ends with the store at the latest
	return s.await(ctx, merged)
}

// await gives up when a goroutine of bleve fails, because bleve repeats what has failed without end, and after a panic nobody ends the wait.
func (s *store) await(ctx context.Context, done <-chan error) error {
	select {
	case err := <-done:
		return err
	case <-s.failed:
		return errNotCleaned
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (v *view) hasDeleted() bool {
	return slices.ContainsFunc(v.segments, func(seg *segment) bool { return seg.Deleted() != nil && !seg.Deleted().IsEmpty() })
}

// hasUnusedFiles reports whether the folder has a segment that is not in the view.
func (s *store) hasUnusedFiles() (bool, error) {
	files, err := vfs.Default.List(s.dir)
	return slices.ContainsFunc(files, func(name string) bool {
		return filepath.Ext(name) == ".zap" && !slices.ContainsFunc(s.view.segments, func(seg *segment) bool {
			file, ok := seg.Segment().(interface{ Path() string })
			return ok && filepath.Base(file.Path()) == name
		})
	}), err
}
