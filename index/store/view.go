package store

import (
	"bytes"
	"context"
	"errors"
	"iter"

	"github.com/cockroachdb/pebble/v2"

	"parley/internal/cpushare"
)

// View reads a store as it was at one moment, for one goroutine.
// It moves the same iterators for all reads, which costs much less than a new one for each.
type View struct {
	ctx    context.Context
	ranges *pebble.Iterator
	points *pebble.Iterator // made by the first Get
	read   int              // cost since the query has last let other work run
}

// A query lets other work run after yieldAfter bytes. Each entry counts as entryCost more than it has.
const (
	yieldAfter = 64 << 10
	entryCost  = yieldAfter / checkEvery
)

// View returns a view for the query. It must be closed.
func (q *Query) View() (*View, error) {
	it, err := q.store.db.NewIter(nil)
	return &View{ctx: q.ctx, ranges: it, read: yieldAfter}, err
}

// Range is Query.Range. A view has one range at a time, but Get may be called during it.
func (v *View) Range(from, before []byte) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		it := v.ranges
		it.SetBounds(from, before)
		for ok := it.SeekGE(from); ok; ok = it.Next() {
			e := Entry{it.Key(), it.Value()}
			err := v.spend(len(e.Value))
			if !yield(e, err) || err != nil {
				return
			}
		}
		if err := it.Error(); err != nil {
			yield(Entry{}, err)
		}
	}
}

// Get returns the value of a key, or nil if it does not exist. The value is valid until the next Get.
func (v *View) Get(key []byte) (value []byte, err error) {
	if v.points == nil {
		v.points, err = v.ranges.Clone(pebble.CloneOptions{IterOptions: &pebble.IterOptions{}})
	}
	if err != nil {
		return nil, err
	}
	if v.points.SeekGE(key) && bytes.Equal(v.points.Key(), key) {
		value = v.points.Value()
	}
	return value, errors.Join(v.points.Error(), v.spend(len(value)))
}

func (v *View) spend(size int) error {
	v.read += size + entryCost
	if v.read < yieldAfter {
		return nil
	}
	v.read = 0
	return cpushare.Yield(v.ctx)
}

// Close releases the view.
func (v *View) Close() error {
	err := v.ranges.Close()
	if v.points != nil {
		err = errors.Join(err, v.points.Close())
	}
	return err
}
