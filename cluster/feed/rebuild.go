package feed

import (
	"context"
	"errors"
	"iter"
	"slices"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

// A rebuild pauses when it has read sliceEntities entities and has run for sliceFor, so that the index keeps up with
// its other shards.
const (
	sliceEntities = 256
	sliceFor      = 20 * time.Millisecond
)

// rebuild is a call of Index.Reset as a coroutine, which pauses between two entities. It is the Pinned of that call.
type rebuild struct {
	*journal.View
	ctx   context.Context
	now   func() time.Time
	shard uint16
	live  Live // nil: the changes of the shard wait until the rebuild has ended

	next  func() (struct{}, bool)
	stop  func()
	pause func(struct{}) bool
	err   error // of Reset and of closing the view

	sliceBegan time.Time
	sliceRead  int

	total, done int            // conversations; total is 0 until they are counted
	early       map[id.ID]bool // conversations that the index has got before their turn
	last        id.ID          // the index has got all conversations up to this one
}

// newRebuild pins the state of a shard. Nothing is read before the first call of resume.
func (f *Feed) newRebuild(ctx context.Context, index Index, shard uint16) (*rebuild, error) {
	hasFeed := f.opts.Log.Feed(shard).Floor != 0
	v, err := f.opts.Log.View(shard)
	if err != nil {
		return nil, err
	}
	b := &rebuild{View: v, ctx: ctx, now: f.opts.Now, shard: shard, early: map[id.ID]bool{}}
	if hasFeed {
		b.live, _ = index.(Live)
	}
	b.next, b.stop = iter.Pull(func(pause func(struct{}) bool) {
		b.pause = pause
		b.err = guarded(func() error { return index.Reset(shard, b) })
		b.err = errors.Join(b.err, v.Close())
	})
	return b, nil
}

// resume runs the rebuild until its next pause, or until it has ended.
func (b *rebuild) resume() (ended bool, err error) {
	b.sliceBegan, b.sliceRead = b.now(), 0
	_, paused := b.next()
	return !paused, b.err
}

// Entities implements Pinned.
func (b *rebuild) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	if kind != id.Conversation {
		return b.sliced(kind)
	}
	return func(yield func(id.Ref, error) bool) {
		if !b.survey(yield) {
			return
		}
		for e, err := range b.sliced(kind) {
			b.last = e.ID
			b.done++
			if err == nil && b.early[e.ID] {
				continue
			}
			if !yield(e, err) {
				return
			}
		}
	}
}

// survey counts the conversations, and yields those that a Live index wants first. It reports whether to go on.
func (b *rebuild) survey(yield func(id.Ref, error) bool) bool {
	total := 0
	for e, err := range b.sliced(id.Conversation) {
		total++
		first := false
		if err == nil {
			first, err = b.comesFirst(e)
		}
		if err != nil {
			yield(e, err)
			return false
		}
		if first {
			b.early[e.ID] = true
			if !yield(e, nil) {
				return false
			}
		}
	}
	b.total = total
	return true
}

func (b *rebuild) comesFirst(e id.Ref) (bool, error) {
	if b.live == nil || b.early[e.ID] {
		return false, nil
	}
	events, err := b.Events(e, 1, 0)
	return err == nil && b.live.First(events), err
}

// sliced is View.Entities with pauses. It ends with journal.ErrStopped if the rebuild is abandoned.
func (b *rebuild) sliced(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for e, err := range b.View.Entities(kind) {
			b.sliceRead++
			due := b.sliceRead > sliceEntities && b.now().Sub(b.sliceBegan) >= sliceFor
			if b.ctx.Err() != nil || due && !b.pause(struct{}{}) {
				err = journal.ErrStopped
			}
			if !yield(e, err) || err != nil {
				return
			}
		}
	}
}

// withHistory puts the pinned events of a conversation before its first change, unless the index has them already.
func (b *rebuild) withHistory(changes []Change) ([]Change, error) {
	all := make([]Change, 0, len(changes))
	for _, c := range changes {
		e := c.Entity
		if e.Kind == id.Conversation && !b.early[e.ID] && slices.Compare(e.ID[:], b.last[:]) > 0 {
			events, err := b.Events(e, 1, 0)
			if err != nil {
				return nil, err
			}
			b.early[e.ID] = true
			if len(events) > 0 {
				all = append(all, Change{Index: c.Index, Entity: e, Events: events})
			}
		}
		all = append(all, c)
	}
	return all, nil
}
