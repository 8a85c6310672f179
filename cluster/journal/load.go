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
	var prefixes [][]byte
	for _, sub := range [...]Sub{subMeta, subEvents, subEffects, subKeys, subReceived, SubRows, SubSessions} {
		prefixes = append(prefixes, entityKey(shard, sub, e))
	}
	c, err := s.scan(shard, prefixes...)
	if err != nil {
		return Loaded{}, err
	}
	l, err := c.load(e, head)
	return l, c.close(err)
}

// LoadState is Load for a view: it sets only Events, and Rows without those of sessions. It needs a third of the seeks.
func (s *Store) LoadState(shard uint16, e id.Ref, head func(rows []Row) uint64) (l Loaded, err error) {
	if known, err := s.exists(shard, e); err != nil || !known {
		return l, err
	}
	c, err := s.scan(shard, entityKey(shard, SubRows, e), entityKey(shard, subEvents, e))
	if err != nil {
		return l, err
	}
	l.Rows, l.Events, err = c.rowsAndEvents(e, head, SubRows)
	return l, c.close(err)
}

// exists reports whether the entity exists. It saves seven reads for an entity that is being created.
func (s *Store) exists(shard uint16, e id.Ref) (bool, error) {
	if g, err := s.held(shard); err != nil || g.isNew(e) {
		return false, err
	}
	v, err := s.getState(shard, entityKey(shard, subMeta, e))
	return v != nil, err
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
	l.Version = max(l.Version, lastSeq(c.within(key, key, after(key)), key))
	if err = c.it.Error(); err != nil {
		return l, err
	}
	l.Rows, l.Events, err = c.rowsAndEvents(e, head, SubRows, SubSessions)
	return l, err
}

// rowsAndEvents reads some kinds of rows of an entity, and the events that they do not include.
func (c *scan) rowsAndEvents(e id.Ref, head func([]Row) uint64, subs ...Sub) (rows []Row, events []Event, err error) {
	for _, sub := range subs {
		key := entityKey(c.shard, sub, e)
		if err = c.each(key, key, func(rest, v []byte) (bool, error) {
			value, err := readPlain("a row of "+e.String(), v)
			rows = append(rows, Row{Sub: sub, Rest: append([]byte(nil), rest...), Value: value})
			return true, err
		}); err != nil {
			return rows, nil, err
		}
	}
	events, err = c.events(e, head(rows)+1, 0)
	return rows, events, err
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
	return c.received(e, l)
}
