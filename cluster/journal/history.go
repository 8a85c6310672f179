package journal

import (
	"encoding/binary"
	"math"
	"slices"

	"parley/engine/id"
)

// events returns at most limit events starting with seq; limit 0 = all.
func (c *scan) events(e id.Ref, seq uint64, limit int) (out []Event, err error) {
	err = c.each(entityKey(c.shard, subEvents, e), seqKey(c.shard, subEvents, e, seq), func(rest, v []byte) (bool, error) {
		ev, err := readEvent(e, binary.BigEndian.Uint64(rest), v)
		out = append(out, ev)
		return limit <= 0 || len(out) < limit, err
	})
	return out, err
}

// Events returns at most limit events of the entity, starting with fromSeq; limit 0 = all.
func (s *Store) Events(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]Event, error) {
	c, recent, err := s.scanEvents(shard, e)
	if err != nil {
		return nil, err
	}
	out, err := c.events(e, fromSeq, limit)
	if err == nil {
		out, err = appendPending(out, e, recent, fromSeq, 0)
	}
	if limit > 0 {
		out = out[:min(limit, len(out))]
	}
	return out, c.close(err)
}

// EventsBefore returns the last limit events before beforeSeq, oldest first. If beforeSeq is 0, it returns the newest events.
func (s *Store) EventsBefore(shard uint16, e id.Ref, beforeSeq uint64, limit int) ([]Event, error) {
	c, recent, err := s.scanEvents(shard, e)
	if err != nil {
		return nil, err
	}
	var out []Event
	err = c.back(entityKey(shard, subEvents, e), endBefore(shard, subEvents, e, beforeSeq), func(rest, v []byte) (bool, error) {
		ev, err := readEvent(e, binary.BigEndian.Uint64(rest), v)
		out = append(out, ev)
		return limit <= 0 || len(out) < limit, err
	})
	slices.Reverse(out)
	if err == nil {
		out, err = appendPending(out, e, recent, 0, beforeSeq)
	}
	if limit > 0 {
		out = out[max(0, len(out)-limit):]
	}
	return out, c.close(err)
}

// appendPending appends the pending events that follow the stored ones, from fromSeq and before beforeSeq; beforeSeq 0 = no end.
func appendPending(stored []Event, e id.Ref, recent []pendingEvent, fromSeq, beforeSeq uint64) ([]Event, error) {
	if len(stored) > 0 {
		fromSeq = stored[len(stored)-1].Seq + 1
	}
	for _, p := range recent {
		if p.seq < fromSeq || beforeSeq > 0 && p.seq >= beforeSeq {
			continue
		}
		ev, err := readEvent(e, p.seq, p.value)
		if err != nil {
			return nil, err
		}
		stored = append(stored, ev)
	}
	return stored, nil
}

// endBefore returns the exclusive upper bound for reading backwards from n; n = 0 stands for the end.
func endBefore(shard uint16, sub Sub, e id.Ref, n uint64) []byte {
	if n == 0 {
		return after(entityKey(shard, sub, e))
	}
	return seqKey(shard, sub, e, n)
}

// EventsByPub returns at most limit public events of the entity, starting with the public number fromPub; limit 0 = all.
func (s *Store) EventsByPub(shard uint16, e id.Ref, fromPub uint64, limit int) ([]Event, error) {
	c, err := s.scan(shard, entityKey(shard, subEvents, e), entityKey(shard, subPubs, e))
	if err != nil {
		return nil, err
	}
	var out []Event
	from, err := c.seqOfPub(e, fromPub)
	if err == nil {
		err = c.each(entityKey(shard, subEvents, e), seqKey(shard, subEvents, e, from), func(rest, v []byte) (bool, error) {
			ev, err := readEvent(e, binary.BigEndian.Uint64(rest), v)
			if ev.Pub > 0 && ev.Pub >= fromPub {
				out = append(out, ev)
			}
			return limit <= 0 || len(out) < limit, err
		})
	}
	return out, c.close(err)
}

// EventsBeforeByPub returns the last limit public events before the public number beforePub, oldest first. If beforePub is 0, it
// returns the newest ones.
func (s *Store) EventsBeforeByPub(shard uint16, e id.Ref, beforePub uint64, limit int) ([]Event, error) {
	c, err := s.scan(shard, entityKey(shard, subEvents, e), entityKey(shard, subPubs, e))
	if err != nil {
		return nil, err
	}
	var out []Event
	end := after(entityKey(shard, subEvents, e))
	if beforePub > 0 {
		var seq uint64
		seq, err = c.seqOfPub(e, beforePub)
		end = seqKey(shard, subEvents, e, seq)
	}
	if err == nil {
		err = c.back(entityKey(shard, subEvents, e), end, func(rest, v []byte) (bool, error) {
			ev, err := readEvent(e, binary.BigEndian.Uint64(rest), v)
			if ev.Pub > 0 {
				out = append(out, ev)
			}
			return limit <= 0 || len(out) < limit, err
		})
	}
	slices.Reverse(out)
	return out, c.close(err)
}

// seqOfPub returns a seq that separates the public numbers below pub from the others: the seq of pub or of the next public
// event, any seq after the last event, or the first seq if no number is below pub.
func (c *scan) seqOfPub(e id.Ref, pub uint64) (uint64, error) {
	if pub <= 1 { // every new conversation is read from here
		return 1, nil
	}
	prefix := entityKey(c.shard, subPubs, e)
	if !c.within(prefix, prefix, after(prefix)).SeekLT(after(seqKey(c.shard, subPubs, e, pub))) {
		return 0, c.it.Error()
	}
	known, first, err := c.pubRow(e, len(prefix))
	if err != nil {
		return 0, err
	}
	seq := first + (pub - known)
	if seq < first {
		seq = math.MaxUint64
	}
	if !c.it.Next() {
		return seq, c.it.Error()
	}
	// There may be gaps in the numbers. The next row is the latest position at which the run can have ended.
	_, next, err := c.pubRow(e, len(prefix))
	return min(seq, next), err
}

func (c *scan) pubRow(e id.Ref, prefix int) (pub, seq uint64, err error) {
	v, err := c.it.ValueAndErr()
	if err != nil {
		return 0, 0, err
	}
	err = readWords("a public number of "+e.String(), v, &seq)
	return binary.BigEndian.Uint64(c.it.Key()[prefix:]), seq, err
}
