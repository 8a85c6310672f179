package journal

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// scan reads one shard in a consistent state, even if entries are applied at the same time.
type scan struct {
	s     *Store
	shard uint16
	it    *pebble.Iterator
	done  func()
}

func (s *Store) scan(shard uint16) (*scan, error) {
	if _, err := s.held(shard); err != nil {
		return nil, err
	}
	it, done, err := s.shardIter(shard)
	if err != nil {
		return nil, err
	}
	return &scan{s, shard, it, done}, nil
}

// shardIter pins the current rows of a shard. The caller must close the iterator and then call done.
func (s *Store) shardIter(shard uint16) (it *pebble.Iterator, done func(), err error) {
	if done, err = s.read(); err != nil {
		return nil, nil, err
	}
	span := shardKey(rangeState, shard)
	if it, err = s.db.NewIter(&pebble.IterOptions{LowerBound: span, UpperBound: after(span)}); err != nil {
		done()
		return nil, nil, s.check(fmt.Errorf("journal: read shard %d: %w", shard, err))
	}
	return it, done, nil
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

// each calls fn for every key with the prefix, starting with first, until fn returns false.
func (c *scan) each(prefix, first []byte, fn func(rest, value []byte) (more bool, err error)) error {
	c.it.SetBounds(first, after(prefix))
	for valid := c.it.First(); valid; valid = c.it.Next() {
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
	c.it.SetBounds(prefix, end)
	for valid := c.it.Last(); valid; valid = c.it.Prev() {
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

// Load reads the state from which an entity's actor starts, as of one moment. head receives the rows and returns the seq that
// they include; the events after it are read. If the entity has no batches yet, the result is the zero Loaded, and head is not
// called.
//
// All batches that were proposed for the entity must have ended. Errors: ErrStopped, ErrCorrupt (which also ends the process).
func (s *Store) Load(shard uint16, e id.Ref, head func(rows []Row) uint64) (Loaded, error) {
	if known, err := s.exists(shard, e); err != nil || !known {
		return Loaded{}, err
	}
	c, err := s.scan(shard)
	if err != nil {
		return Loaded{}, err
	}
	l, err := c.load(e, head)
	return l, c.close(err)
}

// exists reports whether the entity exists. It saves seven reads for an entity that is being created.
func (s *Store) exists(shard uint16, e id.Ref) (bool, error) {
	if g, err := s.held(shard); err != nil || g.isNew(e) {
		return false, err
	}
	done, err := s.read()
	if err != nil {
		return false, err
	}
	defer done()
	_, closer, err := s.db.Get(entityKey(shard, subMeta, e))
	if errors.Is(err, pebble.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, s.check(fmt.Errorf("journal: load %s: %w", e, err))
	}
	return true, closer.Close()
}

func (c *scan) load(e id.Ref, head func([]Row) uint64) (Loaded, error) {
	l, err := c.state(e, head)
	if err == nil {
		err = c.messages(e, &l)
	}
	return l, err
}

// state reads the rows and events from which the state of an entity is built.
func (c *scan) state(e id.Ref, head func([]Row) uint64) (l Loaded, err error) {
	key := entityKey(c.shard, subMeta, e)
	if err = c.each(key, key, func(_, v []byte) (bool, error) {
		m, err := readMeta(e, v)
		l.Version, l.EffectSeq, l.Wake = m.version, m.effectSeq, timeOf(m.wake)
		return false, err
	}); err != nil {
		return l, err
	}
	key = entityKey(c.shard, subEvents, e)
	c.it.SetBounds(key, after(key))
	l.Version = max(l.Version, lastSeq(c.it, key))
	if err = c.it.Error(); err != nil {
		return l, err
	}
	for _, sub := range [...]Sub{SubRows, SubSessions} {
		key := entityKey(c.shard, sub, e)
		if err = c.each(key, key, func(rest, v []byte) (bool, error) {
			value, err := readPlain("a row of "+e.String(), v)
			l.Rows = append(l.Rows, Row{Sub: sub, Rest: append([]byte(nil), rest...), Value: value})
			return true, err
		}); err != nil {
			return l, err
		}
	}
	l.Events, err = c.events(e, head(l.Rows)+1, 0)
	return l, err
}

// messages reads the unfinished effects of an entity, and the answers that it has given.
func (c *scan) messages(e id.Ref, l *Loaded) error {
	key := entityKey(c.shard, subEffects, e)
	if err := c.each(key, key, func(rest, v []byte) (bool, error) {
		data, err := readPlain("an effect of "+e.String(), v)
		l.Effects = append(l.Effects, Effect{Seq: binary.BigEndian.Uint64(rest), Data: data})
		return true, err
	}); err != nil {
		return err
	}
	key = entityKey(c.shard, subKeys, e)
	if err := c.each(key, key, func(rest, v []byte) (bool, error) {
		k, err := readClientKey(e, rest, v)
		l.Keys = append(l.Keys, k)
		return true, err
	}); err != nil {
		return err
	}
	key = entityKey(c.shard, subReceived, e)
	return c.each(key, key, func(rest, v []byte) (bool, error) {
		r, err := readReceived(e, rest, v)
		l.Received = append(l.Received, r)
		return true, err
	})
}
