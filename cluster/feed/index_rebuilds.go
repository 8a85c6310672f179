package feed

import (
	"context"
	"errors"
	"slices"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/backoff"
)

// reset makes the index read the whole shard. If there is no feed, this is the only way to follow the shard, and it is
// repeated from time to time.
func (r *indexRunner) reset(ctx context.Context, shard uint16, at *indexed, feed journal.Feed, now time.Time) (time.Time, error) {
	rereads := feed.Floor == 0 && at.read > 0 && at.read <= feed.Last
	if rereads && !at.building {
		if at.read >= feed.Changed {
			return time.Time{}, nil
		}
		due := at.reset.Add(backoff.Delay(rereadFirst, maxReread, at.reread))
		if due.After(now) {
			return due, nil
		}
	}
	at.current = at.current && rereads
	if d, ok := r.index.(Deferred); ok && !rereads {
		d.Invalidate(shard)
	}
	if !at.building {
		r.forgetEndedRebuilds()
		at.building, at.rebuilt, at.total, at.done = true, true, 0, 0
	}
	if !r.mayRebuild() {
		return now.Add(notReadyFor), nil
	}
	b, err := r.f.newRebuild(ctx, r.index, shard)
	if errors.Is(err, journal.ErrNotHeld) {
		return now, nil
	}
	if err != nil {
		return time.Time{}, err
	}
	if rereads {
		at.reread++
	}
	at.stored, at.read, at.reset = b.Index(), b.Index(), now
	r.rebuilds = append(r.rebuilds, b)
	r.beganRebuild(now)
	return r.runSlice(b, at, now)
}

// mayRebuild reports whether another rebuild may begin. Only those that follow their shard run side by side: the others
// would hold the changes of all shards back until the last one has ended.
func (r *indexRunner) mayRebuild() bool {
	for _, first := range r.f.indexes {
		if first != r && first.name() == r.f.opts.RebuildFirst {
			<-first.started
			if !first.built.Load() {
				return false
			}
		}
	}
	return !slices.ContainsFunc(r.rebuilds, func(b *rebuild) bool { return b.live == nil })
}

// runSlices continues the rebuilds until the next round is due: at next, after gatherFor, when a rebuild has ended, or
// when a query asks. It appends that query to waiting.
func (r *indexRunner) runSlices(next time.Time, waiting []waiter) []waiter {
	end := r.f.opts.Now().Add(gatherFor)
	if !next.IsZero() && next.Before(end) {
		end = next
	}
	for !r.resume() && r.f.opts.Now().Before(end) {
		select {
		case w := <-r.asked:
			return append(waiting, w)
		default:
		}
	}
	return waiting
}

// resume continues the rebuild that has waited longest. It reports whether that has ended.
func (r *indexRunner) resume() (ended bool) {
	b, now := r.rebuilds[0], r.f.opts.Now()
	r.rebuilds = append(r.rebuilds[1:], b)
	again := r.update(b.shard, now, func(at *indexed) (time.Time, error) { return r.runSlice(b, at, now) })
	if r.rebuildOf(b.shard) != nil {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for shard := range uint16(id.MaxShards) {
		if at := &r.mu.at[shard]; at.building && at.err == nil {
			r.again[shard] = now // it may be its turn
		}
	}
	r.again[b.shard] = again
	return true
}

// runSlice runs a rebuild until it pauses or ends. It returns the time of the shard's next step.
func (r *indexRunner) runSlice(b *rebuild, at *indexed, now time.Time) (time.Time, error) {
	ended, err := b.resume()
	at.total, at.done = b.total, b.done
	switch {
	case err != nil:
		return time.Time{}, err
	case ended:
		r.endRebuild(b.shard)
		at.building = false
	case b.live == nil:
		return time.Time{}, nil
	}
	return now, nil // there may have been further changes in the meantime
}

// rebuildOf returns the running rebuild of a shard, or nil.
func (r *indexRunner) rebuildOf(shard uint16) *rebuild {
	for _, b := range r.rebuilds {
		if b.shard == shard {
			return b
		}
	}
	return nil
}

// endRebuild ends the rebuild of a shard, finished or not. It reports whether there was one.
func (r *indexRunner) endRebuild(shard uint16) bool {
	b := r.rebuildOf(shard)
	if b == nil {
		return false
	}
	b.stop()
	r.rebuilds = slices.DeleteFunc(r.rebuilds, func(other *rebuild) bool { return other == b })
	return true
}

func (r *indexRunner) endRebuilds() {
	for len(r.rebuilds) > 0 {
		r.endRebuild(r.rebuilds[0].shard)
	}
}

// building reports whether a shard is being rebuilt or waits for its turn, and whether this node leads such a shard.
func (r *indexRunner) building() (some, led bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for shard := range uint16(id.MaxShards) {
		if at := &r.mu.at[shard]; at.building && at.err == nil {
			some = true
			led = led || r.f.opts.Log.Term(shard) != 0
		}
	}
	return some, led
}
