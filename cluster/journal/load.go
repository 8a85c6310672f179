package journal

import (
	"encoding/binary"

	"parley/engine/id"
)

// Load reads the state from which an entity's actor starts, as of one moment. head receives the rows and returns the seq that
// they include; the events after it are read. If the entity has no batches yet, the result is the zero Loaded, and head is not
// called.
//
// All batches that were proposed for the entity must have ended. Errors: ErrStopped, ErrCorrupt (which also ends the process).
func (s *Store) Load(shard uint16, e id.Ref, head func(rows []Row) uint64) (Loaded, error) {
	if known, err := s.exists(shard, e); err != nil || !known {
		return Loaded{}, err
	}
	c, err := s.scan(shard, entityKeys(shard, e, subMeta, subEvents, subEffects, subKeys, subReceived, SubRows, SubSessions)...)
	if err != nil {
		return Loaded{}, err
	}
	l, m, err := c.load(e, head)
	if err = c.close(err); err == nil && m != nil {
		s.groups[shard].applying.preload(e, *m, c.index)
	}
	return l, err
}

// Rows returns the rows of an entity without those of sessions. It takes one seek, where Load takes seven.
func (s *Store) Rows(shard uint16, e id.Ref) ([]Row, error) {
	if known, err := s.exists(shard, e); err != nil || !known {
		return nil, err
	}
	c, err := s.scan(shard, entityKey(shard, SubRows, e))
	if err != nil {
		return nil, err
	}
	rows, err := c.rows(e, SubRows)
	return rows, c.close(err)
}

// exists reports whether the entity exists. It saves seven reads for an entity that is being created.
func (s *Store) exists(shard uint16, e id.Ref) (bool, error) {
	g, err := s.held(shard)
	if err != nil || g.isNew(e) {
		return false, err
	}
	if g.applying.isCached(e) {
		return true, nil
	}
	v, err := s.getState(shard, entityKey(shard, subMeta, e))
	return v != nil, err
}

// load returns the state of an entity, and its row as the applier would read it, or nil if there is no such row.
func (c *scan) load(e id.Ref, head func([]Row) uint64) (l Loaded, m *meta, err error) {
	key := entityKey(c.shard, subMeta, e)
	err = c.each(key, key, func(_, v []byte) (bool, error) {
		stored, err := readMeta(e, v)
		m = &stored
		return false, err
	})
	if err != nil || m == nil {
		return l, nil, err
	}
	if l.Rows, err = c.rows(e, SubRows, SubSessions); err != nil {
		return l, nil, err
	}
	if l.Events, l.Version, err = c.eventsAfter(e, head(l.Rows)); err != nil {
		return l, nil, err
	}
	m.version = max(m.version, l.Version)
	l.Version, l.EffectSeq, l.Wake = m.version, m.effectSeq, timeOf(m.wake)
	err = c.messages(e, &l)
	return l, m, err
}

// rows reads some kinds of rows of an entity.
func (c *scan) rows(e id.Ref, subs ...Sub) (rows []Row, err error) {
	for _, sub := range subs {
		key := entityKey(c.shard, sub, e)
		if err = c.each(key, key, func(rest, v []byte) (bool, error) {
			value, err := readPlainOf("a row", e, v)
			rows = append(rows, Row{Sub: sub, Rest: append([]byte(nil), rest...), Value: value})
			return true, err
		}); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// eventsAfter returns the events after a seq, and the seq of the entity's last event. It starts at the event with that seq,
// so that one seek finds both.
func (c *scan) eventsAfter(e id.Ref, seq uint64) (events []Event, last uint64, err error) {
	key := entityKey(c.shard, subEvents, e)
	err = c.each(key, seqKey(c.shard, subEvents, e, seq), func(rest, v []byte) (bool, error) {
		last = binary.BigEndian.Uint64(rest)
		if last == seq {
			return true, nil
		}
		ev, err := readEvent(e, last, v)
		events = append(events, ev)
		return true, err
	})
	if err != nil || last > 0 || seq == 0 {
		return events, last, err
	}
	last = lastSeq(c.within(key, key, after(key)), key) // the rows claim more events than there are
	return nil, last, c.it.Error()
}

// messages reads the unfinished effects of an entity, and the answers that it has given.
func (c *scan) messages(e id.Ref, l *Loaded) error {
	key := entityKey(c.shard, subEffects, e)
	if err := c.each(key, key, func(rest, v []byte) (bool, error) {
		data, err := readPlainOf("an effect", e, v)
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
	return c.received(e, l)
}
