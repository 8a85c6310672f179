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
	others []*pebble.Iterator // of the seekers that were used
	read   int                // cost since the query has last let other work run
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

// Range is Query.Range. A view has one range at a time, but its seekers may be used during it.
func (v *View) Range(from, before []byte) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		it := v.ranges
		it.SetBounds(from, before)
		for ok := it.SeekGE(from); ok; ok = it.Next() {
			e := Entry{it.Key(), it.Value()}
			err := v.Spend(len(e.Value))
			if !yield(e, err) || err != nil {
				return
			}
		}
		if err := it.Error(); err != nil {
			yield(Entry{}, err)
		}
	}
}

// Seeker reads single entries of a view. It is fastest if each key is shortly after the one before.
// What it returns is valid until its next call.
type Seeker struct {
	view *View
	it   *pebble.Iterator // made by the first call
}

// Seeker returns a new one, which costs nothing until it is used.
func (v *View) Seeker() *Seeker { return &Seeker{view: v} }

// Seek returns the first entry whose key is not before one. Its key is nil if there is none.
func (s *Seeker) Seek(key []byte) (e Entry, err error) {
	if s.it == nil {
		s.it, err = s.view.ranges.Clone(pebble.CloneOptions{IterOptions: &pebble.IterOptions{}})
		if err != nil {
			return e, err
		}
		s.view.others = append(s.view.others, s.it)
	}
	if s.stepTo(key) || s.it.SeekGE(key) {
		e = Entry{s.it.Key(), s.it.Value()}
	}
	return e, errors.Join(s.it.Error(), s.view.Spend(len(e.Value)))
}

// stepTo moves at most one entry on, and reports whether that is the one that Seek wants.
// A step costs much less than a search in each level.
func (s *Seeker) stepTo(key []byte) bool {
	isBefore := func() bool { return bytes.Compare(s.it.Key(), key) < 0 }
	return s.it.Valid() && isBefore() && s.it.Next() && !isBefore()
}

// Get returns the value of a key, or nil if it does not exist.
func (s *Seeker) Get(key []byte) ([]byte, error) {
	e, err := s.Seek(key)
	if !bytes.Equal(e.Key, key) {
		return nil, err
	}
	return e.Value, err
}

// Spend notes that the query has read some bytes, and lets other work run from time to time.
// The view calls it for its own reads. Errors: those of the query's context.
func (v *View) Spend(size int) error {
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
	for _, it := range v.others {
		err = errors.Join(err, it.Close())
	}
	return err
}
