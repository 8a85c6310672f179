package feed

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/backoff"
)

const (
	// gatherFor is how long an index waits after it was woken, so that it processes the changes of many commits in one step.
	// Callers that cannot wait use CatchUp.
	gatherFor = time.Second
	// stepChanges is the number of changes of a shard that an index processes before other shards have their turn.
	stepChanges = 1024
	// storeEvery is the number of log entries without events that an index skips before its cursor is stored again.
	storeEvery = 256
	// While the cluster's version does not support the feed, a shard that has changed is read again with a growing delay.
	rereadFirst, maxReread = time.Second, 30 * time.Second
	// notReadyFor is the delay after ErrNotReady.
	notReadyFor = 250 * time.Millisecond
	// Delays after an error of an index.
	failFirst, maxFailDelay = time.Second, time.Minute
)

// indexRunner runs one Index.
type indexRunner struct {
	f       *Feed
	index   Index
	shards  *shardSet
	again   [id.MaxShards]time.Time // time at which a shard needs another step; zero: when it changes
	asked   chan chan struct{}      // each channel is closed when the index has caught up
	started chan struct{}           // closed after the first round

	restarted atomic.Bool // the cursors in at are those of an index that was emptied since
	idle      atomic.Bool // no round is running, and the last one has left nothing to do
	stopped   bool        // the log has stopped, so steps were left undone

	mu struct {
		sync.Mutex
		at [id.MaxShards]indexed
	}
}

// indexed is the progress of an index in one shard. It is written by the runner's goroutine, guarded by the lock.
type indexed struct {
	known  bool   // the index has returned its cursor
	stored uint64 // the cursor of the index
	read   uint64 // index up to which there were no further changes for it
	reset  time.Time
	reread int // number of times that the shard was read again because there is no feed
	fails  int
	err    error // error of the last call
}

func newIndexRunner(f *Feed, i Index) *indexRunner {
	return &indexRunner{f: f, index: i, shards: newShardSet(), asked: make(chan chan struct{}), started: make(chan struct{})}
}

func (r *indexRunner) name() string { return r.index.Name() }

func (r *indexRunner) loop(ctx context.Context) {
	// A closed channel stands for a timer that is due at once. In Go 1.26, two such timers in a synctest bubble crash the race detector.
	atOnce := make(chan time.Time)
	close(atOnce)
	due, timer := (<-chan time.Time)(atOnce), time.NewTimer(time.Hour)
	defer timer.Stop()
	var woken chan struct{} // nil while the timer is set for changes or for remaining work
	var waiting []chan struct{}
	started := sync.OnceFunc(func() { close(r.started) })
	defer started()
	for {
		select {
		case <-ctx.Done():
			return
		case <-woken:
			timer.Reset(gatherFor)
			due, woken = timer.C, nil
			continue
		case done := <-r.asked:
			waiting = append(waiting, done)
		case <-due:
		}
		waiting = r.appendAsking(waiting)
		r.idle.Store(false)
		next := r.round(ctx)
		started()
		r.idle.Store(next.IsZero() && !r.stopped)
		now := r.f.opts.Now()
		if !next.IsZero() && !next.After(now) {
			due, woken = atOnce, nil
			continue
		}
		for _, done := range waiting {
			close(done)
		}
		due, waiting, woken = timer.C, nil, r.shards.wake
		timer.Stop()
		if !next.IsZero() {
			timer.Reset(next.Sub(now))
		}
	}
}

// upToDate reports whether the index includes everything that was applied before the call. The set is read first, because a round that has
// emptied it has cleared idle before.
func (r *indexRunner) upToDate() bool { return r.shards.empty() && r.idle.Load() }

// appendAsking takes all callers of catchUp that wait, so that one round serves them.
func (r *indexRunner) appendAsking(waiting []chan struct{}) []chan struct{} {
	for {
		select {
		case done := <-r.asked:
			waiting = append(waiting, done)
		default:
			return waiting
		}
	}
}

// catchUp waits until the index includes everything that was applied before the call, or until ctx ends.
func (r *indexRunner) catchUp(ctx context.Context) {
	done := make(chan struct{})
	select {
	case r.asked <- done:
	case <-ctx.Done():
		return
	}
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// behind returns the shards in which the index has not reached the given log index.
func (r *indexRunner) behind(changed *[id.MaxShards]uint64) (behind []uint16) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for shard, at := range changed {
		if r.mu.at[shard].read < at {
			behind = append(behind, uint16(shard))
		}
	}
	return behind
}

// round performs a step for each shard that has changed or is due. It returns the time of the next step, or zero if there is
// none.
func (r *indexRunner) round(ctx context.Context) (next time.Time) {
	now := r.f.opts.Now()
	if r.restarted.Swap(false) {
		r.mu.Lock()
		r.mu.at = [id.MaxShards]indexed{}
		r.mu.Unlock()
	}
	for _, shard := range r.shards.take() {
		if r.again[shard].IsZero() {
			r.again[shard] = now
		}
	}
	for shard := range uint16(id.MaxShards) {
		if due := r.again[shard]; ctx.Err() == nil && !due.IsZero() && !due.After(now) {
			r.again[shard] = r.step(ctx, shard, now)
		}
		if due := r.again[shard]; !due.IsZero() && (next.IsZero() || due.Before(next)) {
			next = due
		}
	}
	return next
}

// step updates the index for one shard. It returns the time of the next call, or zero to wait until the shard changes.
func (r *indexRunner) step(ctx context.Context, shard uint16, now time.Time) time.Time {
	r.mu.Lock()
	at := r.mu.at[shard]
	r.mu.Unlock()
	again, err := r.advance(ctx, shard, &at, now)
	if at.err = err; err == nil {
		at.fails = 0
	} else if errors.Is(err, journal.ErrStopped) {
		r.stopped = true
	} else if errors.Is(err, ErrNotReady) {
		again = now.Add(notReadyFor)
	} else {
		again = now.Add(backoff.Delay(failFirst, maxFailDelay, at.fails))
		at.fails++
		at.known = false
		r.f.opts.Logger.Error("an index consumer failed and is retried", "index", r.name(), "shard", shard, "err", err)
	}
	r.mu.Lock()
	r.mu.at[shard] = at
	r.mu.Unlock()
	r.f.release(shard)
	return again
}

func (r *indexRunner) advance(ctx context.Context, shard uint16, at *indexed, now time.Time) (again time.Time, err error) {
	if !at.known {
		if err := guarded(func() (err error) { at.stored, err = r.index.Cursor(shard); return err }); err != nil {
			return again, err
		}
		at.known, at.read = true, at.stored
	}
	feed := r.f.opts.Log.Feed(shard)
	switch {
	case feed.Applied == 0:
		return again, r.drop(shard, at)
	case at.read > feed.Applied && at.read <= feed.Last:
		return again, nil // after a crash the state is created from the log again, and this step is repeated
	}
	changes, upTo, err := r.f.opts.Log.Changes(shard, at.read, stepChanges, r.index.Kinds()...)
	switch {
	case errors.Is(err, journal.ErrNotHeld):
		return now, nil
	case errors.Is(err, journal.ErrFeedGone):
		return r.reset(ctx, shard, at, feed, now)
	case err != nil:
		return again, err
	}
	if len(changes) > 0 || upTo-at.stored >= storeEvery {
		if err := guarded(func() error { return r.index.Apply(shard, upTo, changes) }); err != nil {
			return again, err
		}
		at.stored = upTo
	}
	if at.read = upTo; len(changes) == stepChanges {
		again = now
	}
	return again, nil
}

func (r *indexRunner) drop(shard uint16, at *indexed) error {
	if at.stored == 0 {
		return nil
	}
	err := guarded(func() error { return r.index.Drop(shard) })
	if err == nil {
		*at = indexed{known: true}
	}
	return err
}

// reset makes the index read the whole shard. If there is no feed, this is the only way to follow the shard, and it is repeated
// from time to time.
func (r *indexRunner) reset(ctx context.Context, shard uint16, at *indexed, feed journal.Feed, now time.Time) (again time.Time, err error) {
	if feed.Floor == 0 && at.read > 0 && at.read <= feed.Last {
		if at.read >= feed.Changed {
			return again, nil
		}
		if due := at.reset.Add(backoff.Delay(rereadFirst, maxReread, at.reread)); due.After(now) {
			return due, nil
		}
		at.reread++
	}
	for _, first := range r.f.indexes {
		if first != r && first.name() == r.f.opts.RebuildFirst {
			<-first.started
		}
	}
	index, err := r.f.withPinned(ctx, shard, func(p Pinned) error { return r.index.Reset(shard, p) })
	if errors.Is(err, journal.ErrNotHeld) {
		return now, nil
	}
	if err == nil {
		at.stored, at.read, at.reset = index, index, now
	}
	return now, err // there may have been further changes in the meantime
}

// position returns the log index up to which the index needs no changes: 0 if this is not known yet, or needsNothing.
func (r *indexRunner) position(shard uint16) (index uint64, failing bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	at := &r.mu.at[shard]
	if at.read == 0 && (at.known || at.fails > 0) {
		return needsNothing, at.fails > 0
	}
	return at.read, at.fails > 0
}

func (r *indexRunner) status() Consumer {
	c := Consumer{Name: r.name(), Kind: "index"}
	r.mu.Lock()
	defer r.mu.Unlock()
	for shard := range uint16(id.MaxShards) {
		at := &r.mu.at[shard]
		c.add(r.f.opts.Log.Feed(shard), at.read, at.err)
	}
	return c
}
