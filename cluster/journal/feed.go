package journal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// FeedEntry contains the changes of one entity by one log entry. The events are encoded, see event.Decode. An event whose text
// was erased appears again with the same seq, and contains the reason for the erasure instead of a body.
type FeedEntry struct {
	Index  uint64
	Entity id.Ref
	Events []Event
}

// ErrFeedGone is returned if the feed of a shard cannot continue from a position, because the changes after it were deleted, the
// feed has not started, or the position is after the end of the log.
var ErrFeedGone = errors.New("journal: the feed does not continue from that index")

// The feed of a shard has one key for each log entry that has written or erased events, and a row with its floor, which is the
// index up to which the keys are deleted. A shard without that row writes no keys. Both are part of the replicated state.

func feedKey(shard uint16, index uint64) []byte {
	return binary.BigEndian.AppendUint64(subKey(shard, subFeed), index)
}

// feed writes the key of the feed for an entry, and the floor if the batch raises it.
func (a *applier) feed(t *Batch, index uint64) {
	if t.FeedFloor > 0 {
		a.raiseFloor(t, index)
	}
	if len(t.Events)+len(t.Erased) == 0 {
		return
	}
	if a.changed = true; a.state.feed == 0 {
		return
	}
	a.key = binary.BigEndian.AppendUint64(appendSub(a.key[:0], a.shard, subFeed), index)
	a.value = appendRef(append(a.value[:0], format), t.Entity)
	a.value = appendRuns(appendRuns(a.value, t.Events), t.Erased)
	a.set()
	a.staged.add(t, index)
}

// raiseFloor deletes the keys up to the new floor. The first batch with a floor starts the feed after that batch.
func (a *applier) raiseFloor(t *Batch, index uint64) {
	floor := min(t.FeedFloor, index)
	switch {
	case a.state.feed == 0:
		floor = index
	case floor <= a.state.feed:
		return
	default:
		a.g.pending.deleteFeed(a.shard, floor)
	}
	a.state.feed, a.changed, a.urgent = floor, true, true
	a.key = appendSub(a.key[:0], a.shard, subFeed)
	a.value = append(a.value[:0], words(floor)...)
	a.set()
}

// appendRuns encodes the seqs of events as runs without gaps, each with its first seq and its length.
func appendRuns(b []byte, events []Event) []byte {
	for n := 0; n < len(events); {
		first, count := events[n].Seq, 1
		for n+count < len(events) && events[n+count].Seq == first+uint64(count) {
			count++
		}
		b = binary.AppendUvarint(binary.AppendUvarint(b, first), uint64(count))
		n += count
	}
	return b
}

// readFloor returns the floor of a shard's feed, or 0 if the feed has not started. It is called when the state was opened or replaced.
func (s *Store) readFloor(shard uint16) (floor uint64, err error) {
	v, closer, err := s.db.withoutPending().Get(subKey(shard, subFeed))
	if errors.Is(err, pebble.ErrNotFound) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("journal: feed of shard %d: %w", shard, err)
	}
	defer closer.Close()
	return floor, readWords(fmt.Sprintf("feed of shard %d", shard), v, &floor)
}

// Feed describes the range of a shard's feed on this node.
type Feed struct {
	Floor   uint64 // changes after this index are available; 0: the feed has not started
	Changed uint64 // index of the last change; may be too high, but never too low
	Applied uint64
	Last    uint64 // end of the log; entries after Applied may still be replaced
}

// Feed returns the range of a shard's feed. It returns the zero Feed for a shard that is not held, and for a replica that waits
// for its first snapshot.
func (s *Store) Feed(shard uint16) Feed {
	if int(shard) >= len(s.groups) {
		return Feed{}
	}
	g := &s.groups[shard]
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.mu.replica.state != Held {
		return Feed{}
	}
	return Feed{Floor: g.mu.state.feed, Changed: g.changed.Load(), Applied: g.mu.state.index, Last: g.mu.log.last}
}

// Changes returns the changes of entities of the given kinds by the entries after an index, in log order, and the index up to
// which the result is complete. If no kinds are given, it returns all changes. It stops after limit changes. The
// events are shared with other callers, and must not be modified.
//
// Errors: ErrFeedGone, ErrNotHeld, ErrStopped, ErrCorrupt (which also ends the process).
func (s *Store) Changes(shard uint16, behind uint64, limit int, kinds ...id.Kind) (changes []FeedEntry, upTo uint64, err error) {
	done, err := s.read()
	if err != nil {
		return nil, 0, err
	}
	defer done()
	if changes, upTo, ok := s.cachedChanges(shard, behind, limit, kinds); ok {
		return changes, upTo, nil
	}
	v, err := s.View(shard)
	if err != nil {
		return nil, 0, err
	}
	changes, upTo, err = v.changes(behind, limit, kinds)
	if cerr := v.Close(); err == nil {
		err = cerr
	}
	return changes, upTo, err
}

func (v *View) changes(behind uint64, limit int, kinds []id.Kind) (changes []FeedEntry, upTo uint64, err error) {
	floor, err := v.floor()
	if err != nil || floor == 0 || behind < floor || behind > v.index {
		return nil, 0, errors.Join(err, ErrFeedGone)
	}
	var all runs
	upTo = v.index
	if err := v.c.each(subKey(v.c.shard, subFeed), feedKey(v.c.shard, behind+1), func(rest, value []byte) (bool, error) {
		index := binary.BigEndian.Uint64(rest)
		if len(value) < 1+refLen || value[0] != format {
			return false, corrupt("change %d of shard %d", index, v.c.shard)
		}
		e := refOf(value[1:])
		if len(kinds) > 0 && !slices.Contains(kinds, e.Kind) {
			return true, nil
		}
		if len(changes) == limit {
			upTo = changes[limit-1].Index
			return false, nil
		}
		changes = append(changes, FeedEntry{Index: index, Entity: e})
		return true, all.add(len(changes)-1, e, value[1+refLen:])
	}); err != nil {
		return nil, 0, err
	}
	for _, r := range all.runs {
		events, err := v.c.events(changes[r.changes[0]].Entity, r.first, int(r.count))
		if err != nil {
			return nil, 0, err
		}
		r.share(changes, events)
	}
	return changes, upTo, nil
}

func (v *View) floor() (floor uint64, err error) {
	key := subKey(v.c.shard, subFeed)
	err = v.c.each(key, key, func(rest, value []byte) (bool, error) {
		if len(rest) > 0 {
			return false, nil
		}
		return false, readWords(fmt.Sprintf("feed of shard %d", v.c.shard), value, &floor)
	})
	return floor, err
}

// View is the state of a shard at one index, which is pinned until Close. It must be used by only one goroutine.
type View struct {
	c     *scan
	index uint64
}

// View pins the current state of the shard. The caller must close the result, because Close of the store waits for this.
//
// Errors: ErrNotHeld, ErrStopped, ErrCorrupt (which also ends the process).
func (s *Store) View(shard uint16) (*View, error) {
	c, err := s.scan(shard)
	if err != nil {
		return nil, err
	}
	v := &View{c: c}
	key := subKey(shard, subApplied)
	if err := c.each(key, key, func(_, value []byte) (bool, error) {
		var term, hash uint64
		return false, readWords("applied index", value, &v.index, &term, &hash)
	}); err != nil {
		return nil, c.close(err)
	}
	if v.index == 0 { // the replica waits for its first snapshot
		return nil, errors.Join(fmt.Errorf("shard %d: %w", shard, ErrNotHeld), v.Close())
	}
	return v, nil
}

// Index returns the log index of the state.
func (v *View) Index() uint64 { return v.index }

// Close releases the pinned state.
func (v *View) Close() error { return v.c.close(nil) }

// Events returns at most limit events of the entity, starting with fromSeq; limit 0 = all.
func (v *View) Events(e id.Ref, fromSeq uint64, limit int) ([]Event, error) {
	return v.c.events(e, fromSeq, limit)
}

// entityPage is the number of ids that Entities reads at once. Between two pages the view's iterator is left to the caller, and moves
// forward through the events. Reading the ids one by one would make it load its blocks again for each entity.
const entityPage = 1024

// Entities returns the entities of a kind, sorted by id. An error ends the sequence.
func (v *View) Entities(kind id.Kind) iter.Seq2[id.Ref, error] {
	return func(yield func(id.Ref, error) bool) {
		for from := entityKey(v.c.shard, subMeta, id.Ref{Kind: kind}); ; {
			page, err := v.idsFrom(kind, from, entityPage)
			if err != nil {
				yield(id.Ref{}, err)
				return
			}
			e := id.Ref{Kind: kind}
			for _, e.ID = range page {
				if !yield(e, nil) {
					return
				}
			}
			if len(page) < entityPage {
				return
			}
			from = v.keyAfter(e)
		}
	}
}

// IDs returns the lowest ids of the entities of a kind that are higher than last. limit must be positive.
func (v *View) IDs(kind id.Kind, last id.ID, limit int) ([]id.ID, error) {
	return v.idsFrom(kind, v.keyAfter(id.Ref{Kind: kind, ID: last}), limit)
}

// keyAfter returns the lowest key that follows the meta row of an entity.
func (v *View) keyAfter(e id.Ref) []byte { return append(entityKey(v.c.shard, subMeta, e), 0) }

func (v *View) idsFrom(kind id.Kind, from []byte, limit int) (all []id.ID, _ error) {
	err := v.c.each(append(subKey(v.c.shard, subMeta), byte(kind)), from, func(rest, _ []byte) (bool, error) {
		all = append(all, id.FromBytes(rest))
		return len(all) < limit, nil
	})
	return all, err
}

// OnChange sets a function that is called after each Apply that adds a change to a shard's feed, opens a new term, or replaces
// or removes this node's replica. f must not block.
func (s *Store) OnChange(f func(shard uint16)) { s.onChange.Store(&f) }

func (s *Store) changed(shard uint16) {
	if f := s.onChange.Load(); f != nil {
		(*f)(shard)
	}
}
