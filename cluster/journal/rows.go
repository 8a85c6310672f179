package journal

import (
	"encoding/binary"
	"errors"

	"parley/engine/id"
)

// SessionRow is the row of a connected session.
type SessionRow struct {
	Entity id.Ref
	Rest   []byte
	Value  []byte
}

// StoredEffect is an effect that was not answered.
type StoredEffect struct {
	EffectRef
	Data []byte
}

// Sessions returns all session rows of a shard, in key order. It is used when the shard opens.
func (s *Store) Sessions(shard uint16) ([]SessionRow, error) {
	var out []SessionRow
	err := s.scanSub(shard, SubSessions, func(e id.Ref, rest, value []byte) bool {
		out = append(out, SessionRow{e, rest, value})
		return true
	})
	return out, err
}

// ScanRows calls fn for each row (SubRows) of every entity of a kind, in key order, until fn returns false. fn may keep the
// slices of the row.
func (s *Store) ScanRows(shard uint16, kind id.Kind, fn func(e id.Ref, r Row) bool) error {
	prefix := append(subKey(shard, SubRows), byte(kind))
	c, err := s.scan(shard, prefix)
	if err != nil {
		return err
	}
	return c.close(c.each(prefix, prefix, func(rest, v []byte) (bool, error) {
		e := id.Ref{Kind: kind, ID: id.FromBytes(rest[:16])}
		value, err := readPlainOf("a row", e, v)
		if err != nil {
			return false, err
		}
		return fn(e, Row{Sub: SubRows, Rest: append([]byte(nil), rest[16:]...), Value: value}), nil
	}))
}

// scanSub reads all rows of one sub-range. Their keys must start with the entity, and their values must be plain.
func (s *Store) scanSub(shard uint16, sub Sub, fn func(e id.Ref, rest, value []byte) bool) error {
	prefix := subKey(shard, sub)
	c, err := s.scan(shard, prefix)
	if err != nil {
		return err
	}
	return c.close(c.each(prefix, prefix, func(rest, v []byte) (bool, error) {
		e := refOf(rest)
		value, err := readPlainOf("a row", e, v)
		if err != nil {
			return false, err
		}
		return fn(e, append([]byte(nil), rest[refLen:]...), value), nil
	}))
}

// Effects returns all unanswered effects of the shard, sorted by entity and seq. They are loaded when the outbox starts.
func (s *Store) Effects(shard uint16) ([]StoredEffect, error) {
	var out []StoredEffect
	err := s.scanSub(shard, subEffects, func(e id.Ref, rest, value []byte) bool {
		out = append(out, StoredEffect{EffectRef{e, binary.BigEndian.Uint64(rest)}, value})
		return true
	})
	return out, err
}

// Number returns the entity that has a number of the shard (a row of SubNumbers) and the value of that row, or false if no entity
// has the number.
func (s *Store) Number(shard uint16, rest []byte) (id.Ref, []byte, bool) {
	v, err := s.getState(shard, append(subKey(shard, SubNumbers), rest...))
	if err != nil && !errors.Is(err, ErrStopped) && !errors.Is(err, ErrNotHeld) {
		s.opts.Logger.Error("number not read", "shard", shard, "err", err)
	}
	if v == nil {
		return id.Ref{}, nil, false
	}
	if len(v) < 1+refLen || v[0] != format {
		s.opts.Logger.Error("number not read", "shard", shard, "err", s.check(corrupt("a number of shard %d", shard)))
		return id.Ref{}, nil, false
	}
	return refOf(v[1:]), append([]byte(nil), v[1+refLen:]...), true
}
