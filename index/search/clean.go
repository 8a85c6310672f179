package search

import (
	"context"
	"errors"
	"math"
	"path/filepath"
	"slices"
	"time"

	"github.com/blevesearch/bleve/v2/index/scorch"
	"github.com/blevesearch/bleve/v2/index/scorch/mergeplan"
	index "github.com/blevesearch/bleve_index_api"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/id"
)

const (
	// cleanEvery is how often the words of deleted conversations and messages are removed from the files.
	cleanEvery = 24 * time.Hour
	// Erased words are removed in the round that writes the erasure. That writes their files anew, so the next cleaning waits cleanPause times as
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

// maxErased is the number of conversations that a cleaning looks for. After more erasures it removes all old documents.
const maxErased = 100_000

// stale selects the old documents that the next cleaning must remove. Only the writer uses it.
type stale struct {
	all bool
	ids []string // of erased conversations
}

// add selects the old documents of a conversation, unless its events show that it was only changed.
func (s *stale) add(c id.ID, events []journal.Event) {
	if len(events) > 0 && !slices.ContainsFunc(events, func(e journal.Event) bool { return feed.HeaderOf(e).Erased }) {
		return
	}
	if s.all = s.all || len(s.ids) == maxErased; !s.all {
		s.ids = append(s.ids, string(c[:]))
	}
}

// segments returns the ids of the segments that have a selected document.
func (s stale) segments(v *view) (map[uint64]bool, error) {
	found := map[uint64]bool{}
	for _, seg := range v.segments {
		deleted := seg.Deleted()
		if deleted == nil || deleted.IsEmpty() {
			continue
		}
		if !s.all {
			docs, err := seg.Segment().DocNumbers(s.ids)
			if err != nil {
				return nil, err
			}
			if !docs.Intersects(deleted) {
				continue
			}
		}
		found[seg.Id()] = true
	}
	return found, nil
}

// Erasing reports whether the files may contain words of an erasure that the feed has passed to the index.
func (x *Index) Erasing() bool {
	x.changes.Lock()
	defer x.changes.Unlock()
	return x.changes.erased || x.changes.broken != nil || slices.ContainsFunc(x.changes.shards[:], func(c changes) bool { return c.erased || c.dropped })
}

// clean removes the words of old documents from the files when that is due. Without it they would stay in large files for months.
func (x *Index) clean() error {
	began := x.opts.Now()
	daily := !began.Before(x.cleanAt) && !x.opts.CPU.Postpones(began.Sub(x.cleanAt))
	x.changes.Lock()
	due := x.changes.erased || daily
	x.changes.Unlock()
	if !due || began.Before(x.restUntil) {
		return nil
	}
	x.vocabulary, x.stale.all = vocabulary{}, x.stale.all || daily
	x.spare.forget()
	if x.opts.Dir != "" {
		if err := x.open.store.clean(x.ctx, x.stale, x.refresh); err != nil {
			if x.ctx.Err() == nil { // failed knows whether the index is damaged
				x.opts.Logger.Warn("the files of the search index cannot be cleaned yet, and may contain erased words", "err", err)
			}
			x.restUntil = x.opts.Now().Add(cleanRetry)
			return nil
		}
	}
	now := x.opts.Now()
	if x.stale.all {
		x.cleanAt = now.Add(cleanEvery)
	}
	x.stale, x.restUntil = stale{}, now.Add(min(cleanPause*now.Sub(began), longestPause))
	x.changes.Lock()
	x.changes.erased = false
	x.changes.Unlock()
	return x.open.store.DeleteInternal(erasedKey)
}

var errNotCleaned = errors.New("search: the files cannot be cleaned")

// clean returns nil when the folder has only files that are in use, and none of them has a selected document. Nobody else may write meanwhile.
// refresh must replace the view, which keeps its files from being removed.
func (s *store) clean(ctx context.Context, old stale, refresh func() error) error {
	look := time.NewTicker(lookEvery)
	defer look.Stop()
	for range cleanTries {
		dirty, err := old.segments(s.view)
		if err != nil {
			return err
		}
		batch := index.NewBatch()
		if len(dirty) == len(s.view.segments) && len(dirty) > 0 {
			batch.Update(unfindable(id.ID{}, 0)) // bleve does not merge a file that is alone
		}
		if err := s.persist(ctx, batch); err != nil { // bleve merges only what is in files
			return err
		}
		if err := s.rewrite(ctx, dirty); err != nil {
			return err
		}
		if err := refresh(); err != nil {
			return err
		}
		if dirty, err = old.segments(s.view); err != nil {
			return err
		}
		if unused, err := s.hasUnusedFiles(); err != nil || !unused && len(dirty) == 0 {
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

// rewrite writes some segments anew, each by itself. It also waits for a merge that is under way, which may copy
// documents that were deleted since.
func (s *store) rewrite(ctx context.Context, segments map[uint64]bool) error {
	for wanted := range segments {
		if err := s.merge(ctx, rewriting(wanted)); err != nil {
			return err
		}
	}
	nothing := mergeplan.SingleSegmentMergePlanOptions
	nothing.MaxSegmentSize = 0
	return s.merge(ctx, &nothing)
}

// rewriting returns a plan that writes one segment anew. bleve has no call for that. Its planner first offers all
// segments for a score. The score replaces the others with nil, which the merger ignores, and allows no further offer.
func rewriting(wanted uint64) *mergeplan.MergePlanOptions {
	plan := mergeplan.SingleSegmentMergePlanOptions
	plan.SegmentsPerMergeTask = math.MaxInt
	plan.CalcBudget = func(_, _ int64, _ *mergeplan.MergePlanOptions) int { return 0 }
	plan.ScoreSegments = func(offer []mergeplan.Segment, options *mergeplan.MergePlanOptions) float64 {
		options.MaxSegmentSize = 0
		if len(offer) == 1 { // the planner reads a single segment, so it must not be nil
			return 0
		}
		for n, other := range offer {
			if other.Id() != wanted {
				offer[n] = nil
			}
		}
		return 0
	}
	return &plan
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
