package feed

import (
	"context"
	"errors"
	"slices"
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
	// maxBehind is the number of log entries by which the index of a follower may lag and still count as caught up.
	maxBehind = 10000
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
	asked   chan waiter
	started chan struct{} // closed after the first round

	rebuilds []*rebuild // those that have paused, the next one first

	built     atomic.Bool // the rebuilds that the start has required have ended
	restarted atomic.Bool // the cursors in at are those of an index that was emptied since
	idle      atomic.Bool // no round is running, and the last one has left nothing to do
	stopped   bool        // the log has stopped, so steps were left undone

	mu struct {
		sync.Mutex
		at           [id.MaxShards]indexed
		rebuildBegan time.Time // of the first shard that is marked as rebuilt
	}
}

// waiter is a caller of catchUp.
type waiter struct {
	ctx  context.Context
	done chan struct{} // closed when the index has caught up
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

	current     bool // the index has caught up, and has neither failed nor fallen far behind since
	building    bool // the shard is being rebuilt, or waits for its turn
	rebuilt     bool // the shard counts for the progress
	total, done int  // conversations of its rebuild
}

func newIndexRunner(f *Feed, i Index) *indexRunner {
	return &indexRunner{f: f, index: i, shards: newShardSet(), asked: make(chan waiter), started: make(chan struct{})}
}

func (r *indexRunner) name() string { return r.index.Name() }

func (r *indexRunner) loop(ctx context.Context) {
	// A closed channel stands for a timer that is due at once.
	atOnce := make(chan time.Time)
	close(atOnce)
	due, timer := (<-chan time.Time)(atOnce), time.NewTimer(time.Hour)
	defer timer.Stop()
	var woken chan struct{} // nil while the timer is set for changes or for remaining work
	var waiting []waiter
	var next time.Time // of the next round; zero: after the next change
	started := sync.OnceFunc(func() { close(r.started) })
	defer started()
	defer r.endRebuilds()
	for {
		if len(r.rebuilds) > 0 {
			waiting = r.runSlices(next, waiting)
			due, woken = atOnce, nil
		}
		select {
		case <-ctx.Done():
			return
		case <-woken:
			timer.Reset(gatherFor)
			due, woken = timer.C, nil
			continue
		case w := <-r.asked:
			waiting = append(waiting, w)
		case <-due:
		}
		waiting = r.appendAsking(waiting)
		r.idle.Store(false)
		next = r.round(ctx)
		building, buildingLed := r.building()
		if !building {
			r.built.Store(true)
		}
		started()
		r.idle.Store(next.IsZero() && !r.stopped && !building)
		now := r.f.opts.Now()
		if !next.IsZero() && !next.After(now) {
			due, woken = atOnce, nil
			continue
		}
		if !buildingLed { // queries are about the shards that this node leads
			for _, w := range waiting {
				close(w.done)
			}
			waiting = nil
		}
		due, woken = timer.C, r.shards.wake
		timer.Stop()
		if !next.IsZero() {
			timer.Reset(next.Sub(now))
		}
	}
}

// upToDate reports whether the index includes everything that was applied before the call. The set is read first, because a round that has
// emptied it has cleared idle before.
func (r *indexRunner) upToDate() bool { return r.shards.empty() && r.idle.Load() }

// appendAsking takes all callers of catchUp that wait, so that one round serves them. It drops those that have given up.
func (r *indexRunner) appendAsking(waiting []waiter) []waiter {
	waiting = slices.DeleteFunc(waiting, func(w waiter) bool { return w.ctx.Err() != nil })
	for {
		select {
		case w := <-r.asked:
			waiting = append(waiting, w)
		default:
			return waiting
		}
	}
}

// catchUp waits until the index includes everything that was applied before the call, or until ctx ends.
func (r *indexRunner) catchUp(ctx context.Context) {
	done := make(chan struct{})
	select {
	case r.asked <- waiter{ctx, done}:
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
		if r.mu.at[shard].read < at || r.mu.at[shard].building {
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
		r.endRebuilds()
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
	return r.update(shard, now, func(at *indexed) (time.Time, error) {
		again, err := r.advance(ctx, shard, at, now)
		if err == nil && at.read > 0 && !at.building && !again.Equal(now) {
			at.current = true
		}
		return again, err
	})
}

// update lets do change the progress in a shard, and handles its error. Both return the time of the next step.
func (r *indexRunner) update(shard uint16, now time.Time, do func(*indexed) (time.Time, error)) time.Time {
	r.mu.Lock()
	at := r.mu.at[shard]
	r.mu.Unlock()
	again, err := do(&at)
	at.err = err
	if err != nil {
		at.current = false
		if r.endRebuild(shard) {
			at.known, at.read = false, 0
		}
	}
	switch {
	case err == nil:
		at.fails = 0
	case errors.Is(err, journal.ErrStopped):
		r.stopped = true
	case errors.Is(err, ErrNotReady):
		again = now.Add(notReadyFor)
	default:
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
		if at.stored == Partial {
			at.read = 0
		}
	}
	feed, running := r.f.opts.Log.Feed(shard), r.rebuildOf(shard)
	switch {
	case feed.Applied == 0:
		return again, r.drop(shard, at)
	case running != nil && running.live == nil:
		return again, nil
	case running == nil && (at.building || at.stored == Partial):
		return r.reset(ctx, shard, at, feed, now)
	case at.read > feed.Applied && at.read <= feed.Last:
		return again, nil // after a crash the state is created from the log again, and this step is repeated
	}
	changes, upTo, err := r.f.opts.Log.Changes(shard, at.read, stepChanges, r.index.Kinds()...)
	switch {
	case errors.Is(err, journal.ErrNotHeld):
		return now, nil
	case errors.Is(err, journal.ErrFeedGone):
		if r.endRebuild(shard) {
			at.known = false // the index forgets what it has in memory
			return now, nil
		}
		return r.reset(ctx, shard, at, feed, now)
	case err != nil:
		return again, err
	}
	if len(changes) == stepChanges {
		again = now
	}
	if feed.Changed > upTo+maxBehind && r.f.opts.Log.Term(shard) == 0 {
		at.current = false
	}
	if running != nil {
		changes, err = running.withHistory(changes)
		if err != nil {
			return again, err
		}
	}
	if len(changes) > 0 || upTo-at.stored >= storeEvery {
		if err := guarded(func() error { return r.index.Apply(shard, upTo, changes) }); err != nil {
			return again, err
		}
		at.stored = upTo
	}
	at.read = upTo
	return again, nil
}

func (r *indexRunner) drop(shard uint16, at *indexed) error {
	r.endRebuild(shard)
	if at.stored != 0 {
		if err := guarded(func() error { return r.index.Drop(shard) }); err != nil {
			return err
		}
	}
	*at = indexed{known: true}
	return nil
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
	c.Rebuild = r.progress()
	return c
}
