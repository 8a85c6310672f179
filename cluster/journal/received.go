package journal

import "parley/engine/id"

// ReceivesMany reports whether an entity of a kind receives effects from any number of conversations. Load does not read them.
func ReceivesMany(k id.Kind) bool { return k == id.Agent || k == id.Queue || k == id.Erasures }

// FindReceived returns the stored answer of an entity to an effect, or nil if there is none.
//
// Errors: ErrNotHeld, ErrStopped, ErrCorrupt (which also ends the process).
func (s *Store) FindReceived(shard uint16, e, source id.Ref, seq uint64) (*Received, error) {
	if _, err := s.held(shard); err != nil {
		return nil, err
	}
	key := appendReceivedKey(make([]byte, 0, entityLen+refLen+8), shard, e, source, seq)
	v, err := s.getState(shard, key)
	if v == nil || err != nil {
		return nil, err
	}
	r, err := readReceived(e, key[entityLen:], v)
	return &r, s.check(err)
}

// received sets l.Received or l.NewestSource.
func (c *scan) received(e id.Ref, l *Loaded) error {
	key := entityKey(c.shard, subReceived, e)
	if ReceivesMany(e.Kind) {
		key = append(key, byte(id.Conversation))
		return c.back(key, after(key), func(rest, _ []byte) (bool, error) {
			copy(l.NewestSource[:], rest)
			return false, nil
		})
	}
	return c.each(key, key, func(rest, v []byte) (bool, error) {
		r, err := readReceived(e, rest, v)
		l.Received = append(l.Received, r)
		return true, err
	})
}
