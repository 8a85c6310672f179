package search

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"
	"time"

	index "github.com/blevesearch/bleve_index_api"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/cpushare"
)

// writer writes one round of changes.
type writer struct {
	x       *Index
	batch   *index.Batch
	began   time.Time
	pacer   cpushare.Pacer
	written []written // in the batch

	history    int  // conversations that it may still take from rebuilds
	unreadable bool // the log of a shard could not be read
}

// written says how many changed conversations of a shard a batch has.
type written struct {
	shard uint16
	count int
	last  bool
}

func uint64FromBytes(b []byte) uint64 {
	if len(b) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(b)
}

// shards writes the changes of all shards. The cursor of a shard is written with or after its last document.
func (w *writer) shards() error {
	w.begin()
	for shard := range uint16(id.MaxShards) {
		if err := w.shard(shard); err != nil {
			return err
		}
	}
	return w.flush()
}

// shard writes the changes of a shard. If the log cannot be read, they wait for the next round.
func (w *writer) shard(shard uint16) error {
	var taken changes
	var upTo uint64
	due := false
	w.x.change(shard, func(c *changes) {
		w.history -= c.takeHistory(w.history)
		upTo = c.settle(w.x.opts.Now())
		if due = c.dropped || len(c.waiting) > 0 || upTo >= c.written+storeEvery; due {
			taken = *c
			c.taken = c.waiting
			c.waiting, c.dropped, c.erased, c.written = nil, false, len(c.history) > 0, upTo
			w.x.changes.erased = w.x.changes.erased || taken.erased || taken.dropped
			c.writing, c.writingSince, c.since = len(taken.waiting), c.since, time.Time{}
		}
	})
	if !due {
		return nil
	}
	if taken.erased || taken.dropped { // the index does not learn of later erasures in a dropped shard
		w.batch.SetInternal(erasedKey, []byte{1})
	}
	if taken.unbuilt > 0 {
		w.setCursor(shard, feed.Partial)
	}
	if taken.dropped {
		if err := w.delete(shard); err != nil {
			return err
		}
		w.x.stale.all = true
	}
	count := 0
	// In the order of ids, the log is read in sequence, and the documents of a period stay together.
	for _, c := range slices.SortedFunc(maps.Keys(taken.waiting), func(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }) {
		if err := w.pacer.Yield(w.x.ctx); err != nil {
			return err
		}
		events, err := w.x.opts.Events(shard, id.Ref{Kind: id.Conversation, ID: c}, 1, 0)
		if err != nil {
			w.again(shard, &taken, err)
			return nil
		}
		if count++; taken.erased {
			w.x.stale.add(c, events)
		}
		if d, err := read(c, events, w.x.opts.Config()); err == nil {
			w.batch.Update(d.document(shard, w.x.vocabulary))
		} else {
			w.x.opts.Logger.Error("a conversation cannot be searched for", "conversation", id.Format(id.Conversation, c), "err", err)
			w.batch.Update(unfindable(c, shard))
		}
		if len(w.batch.IndexOps) >= batchSize {
			w.written = append(w.written, written{shard: shard, count: count})
			count = 0
			if err := w.flush(); err != nil {
				return err
			}
		}
	}
	if len(taken.history) > 0 {
		upTo = feed.Partial
	}
	w.setCursor(shard, upTo)
	w.written = append(w.written, written{shard: shard, count: count, last: true})
	return nil
}

func (w *writer) setCursor(shard uint16, at uint64) {
	w.batch.SetInternal(cursorKey(shard), binary.BigEndian.AppendUint64(nil, at))
}

// again returns changes that could not be read to those that wait.
func (w *writer) again(shard uint16, taken *changes, err error) {
	w.unreadable = true
	if !errors.Is(err, journal.ErrNotHeld) && !errors.Is(err, journal.ErrStopped) {
		w.x.opts.Logger.Error("the search index cannot read a conversation, and tries again", "shard", shard, "err", err)
	}
	w.x.change(shard, func(c *changes) {
		if c.dropped { // the shard is gone, and what waits came after it
			return
		}
		if c.waiting == nil {
			c.waiting = map[id.ID]struct{}{}
		}
		for i := range taken.waiting {
			c.waiting[i] = struct{}{}
		}
		c.since, c.writing, c.taken, c.erased = c.writingSince, 0, nil, c.erased || taken.erased
	})
}

// delete removes the documents of a shard that this node does not hold any more.
func (w *writer) delete(shard uint16) error {
	for _, seg := range w.x.open.store.view.segments {
		m := newMatcher(seg)
		for _, r := range m.records(m.union(lookup{field: fieldTraits, term: shardTrait(shard)})) {
			w.batch.Delete(string(r.id[:]))
		}
		if m.err != nil {
			return m.err
		}
	}
	return nil
}

// flush writes the batch, and rests unless the node is idle.
func (w *writer) flush() error {
	if len(w.batch.IndexOps)+len(w.batch.InternalOps) == 0 {
		return nil
	}
	if err := w.x.open.store.Batch(w.batch); err != nil {
		return err
	}
	w.batch = index.NewBatch()
	if err := w.x.refresh(); err != nil {
		return err
	}
	for _, done := range w.written {
		w.x.change(done.shard, func(c *changes) {
			if c.writing -= done.count; done.last {
				c.writing, c.unbuilt = 0, len(c.history)
				c.release()
			}
		})
	}
	w.written = nil
	if err := w.pacer.Yield(w.x.ctx); err != nil {
		return err
	}
	w.rest()
	w.begin()
	return nil
}

// begin starts to measure a batch: its time, and the conversations that arrive meanwhile.
func (w *writer) begin() {
	w.began, w.pacer = w.x.opts.Now(), w.x.opts.CPU.NewPacer()
	w.x.changes.Lock()
	defer w.x.changes.Unlock()
	w.x.changes.arrived = 0
	select {
	case <-w.x.hurry:
	default:
	}
}

// rest leaves the processor to the conversations, if any has changed lately, but not for so long that the writer would fall behind.
func (w *writer) rest() {
	w.x.changes.Lock()
	last := w.x.changes.last
	w.x.changes.Unlock()
	now := w.x.opts.Now()
	if now.Sub(last) > idleAfter {
		return
	}
	rest := time.NewTimer(min(restFactor*now.Sub(w.began), longestRest))
	defer rest.Stop()
	select {
	case <-rest.C:
	case <-w.x.hurry:
	case <-w.x.ctx.Done():
	}
}
