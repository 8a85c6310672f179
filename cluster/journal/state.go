package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// The state of a shard consists of its keys in Pebble and its pending changes. This file has the two ways to read it: getState for one key,
// and scan for ranges.

// database is the Pebble database. Its read methods refuse keys of the state, because they would miss the pending changes.
type database struct{ *pebble.DB }

func (d database) Get(key []byte) ([]byte, io.Closer, error) {
	if key[0] == rangeState {
		panic("journal: the state must be read with getState")
	}
	return d.DB.Get(key)
}

func (d database) NewIter(o *pebble.IterOptions) (*pebble.Iterator, error) {
	if o.LowerBound[0] <= rangeState && o.UpperBound[0] >= rangeState {
		panic("journal: the state must be read with scan")
	}
	return d.DB.NewIter(o)
}

// withoutPending returns the database for a reader that knows that none of its keys has a pending change.
func (d database) withoutPending() pebble.Reader { return d.DB }

// getState returns a copy of the value of a key of the shard's state, or nil if the key does not exist. It writes nothing.
//
// Errors: ErrNotHeld (there is no such shard), ErrStopped, ErrCorrupt (which also ends the process).
func (s *Store) getState(shard uint16, key []byte) ([]byte, error) {
	if int(shard) >= len(s.groups) {
		return nil, fmt.Errorf("shard %d: %w", shard, ErrNotHeld)
	}
	done, err := s.read()
	if err != nil {
		return nil, err
	}
	defer done()
	if v, found, err := s.getPending(shard, key); found || err != nil {
		return v, err
	}
	v, closer, err := s.db.withoutPending().Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, s.check(fmt.Errorf("journal: read shard %d: %w", shard, err))
	}
	return append([]byte{}, v...), closer.Close()
}

// getPending is getState for a key with a pending change. It returns false for other keys.
func (s *Store) getPending(shard uint16, key []byte) (v []byte, found bool, err error) {
	p := &s.groups[shard].pending
	p.Lock()
	defer p.Unlock()
	if s.dead.Load() != nil { // an entry may be applied in part
		return nil, false, ErrStopped
	}
	o, found := p.last(key)
	if found && !o.deletes {
		v = bytes.Clone(p.value(o))
	}
	return v, found, nil
}

// scan reads one shard in a consistent state, even if entries are applied at the same time.
type scan struct {
	s        *Store
	shard    uint16
	prefixes [][]byte // of the keys that may be read
	index    uint64   // applied index of a moment before the state was pinned
	it       *pebble.Iterator
	done     func()
}

// scan pins the current state of the keys with the given prefixes, or of the whole shard if there are none. If one of these keys has a
// pending change, all pending changes of the shard are written first. The caller must close the result.
func (s *Store) scan(shard uint16, prefixes ...[]byte) (*scan, error) {
	if len(prefixes) == 0 {
		prefixes = [][]byte{shardKey(rangeState, shard)}
	}
	return s.scanAfter(shard, prefixes, func(p *pending) bool { return slices.ContainsFunc(prefixes, p.affects) })
}

// scanEvents is scan for the events of an entity, but writes nothing. It also returns the pending events, by ascending seq.
// If they were written meanwhile, the scan has them too, and may have them erased. An erasure itself never stays pending.
func (s *Store) scanEvents(shard uint16, e id.Ref) (c *scan, recent []pendingEvent, err error) {
	prefix := entityKey(shard, subEvents, e)
	c, err = s.scanAfter(shard, [][]byte{prefix}, func(p *pending) bool {
		recent = p.events(prefix)
		return s.dead.Load() != nil // an entry may be applied in part, and flush returns ErrStopped
	})
	return c, recent, err
}

// scanAfter calls mustFlush with the pending changes, writes them if it returns true, and then pins the state in Pebble.
func (s *Store) scanAfter(shard uint16, prefixes [][]byte, mustFlush func(*pending) bool) (*scan, error) {
	if _, err := s.held(shard); err != nil {
		return nil, err
	}
	done, err := s.read()
	if err != nil {
		return nil, err
	}
	span := shardKey(rangeState, shard)
	var index uint64
	err = s.flushIf(shard, func(p *pending) bool {
		index = p.state.index
		return mustFlush(p)
	})
	if err != nil {
		done()
		return nil, err
	}
	it, err := s.db.withoutPending().NewIter(&pebble.IterOptions{LowerBound: span, UpperBound: after(span)})
	if err != nil {
		done()
		return nil, s.check(fmt.Errorf("journal: read shard %d: %w", shard, err))
	}
	return &scan{s, shard, prefixes, index, it, done}, nil
}

// close ends the scan. An error of the iterator, or damage that was found, ends the process through check.
func (c *scan) close(err error) error {
	cerr := c.it.Close()
	c.done()
	if err == nil {
		err = cerr
	}
	return c.s.check(err)
}

// within returns the iterator, limited to the keys from first up to but not including end. They must have the prefix, and the scan must
// have been opened for it.
func (c *scan) within(prefix, first, end []byte) *pebble.Iterator {
	if !slices.ContainsFunc(c.prefixes, func(p []byte) bool { return bytes.HasPrefix(prefix, p) }) {
		panic(fmt.Sprintf("journal: the scan was not opened for the keys %x", prefix))
	}
	c.it.SetBounds(first, end)
	return c.it
}

// each calls fn for every key with the prefix, starting with first, until fn returns false.
func (c *scan) each(prefix, first []byte, fn func(rest, value []byte) (more bool, err error)) error {
	for valid := c.within(prefix, first, after(prefix)).First(); valid; valid = c.it.Next() {
		v, err := c.it.ValueAndErr()
		if err != nil {
			return err
		}
		if more, err := fn(c.it.Key()[len(prefix):], v); err != nil || !more {
			return err
		}
	}
	return c.it.Error()
}

// back is like each in descending order, starting with the last key before end.
func (c *scan) back(prefix, end []byte, fn func(rest, value []byte) (more bool, err error)) error {
	for valid := c.within(prefix, prefix, end).Last(); valid; valid = c.it.Prev() {
		v, err := c.it.ValueAndErr()
		if err != nil {
			return err
		}
		if more, err := fn(c.it.Key()[len(prefix):], v); err != nil || !more {
			return err
		}
	}
	return c.it.Error()
}
