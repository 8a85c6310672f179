package journal

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// Lineage distinguishes a recovered cluster from the original one, because both have the same id, key and node names. It is zero
// for a cluster that was never recovered or restored.
type Lineage struct {
	Count uint64 // number of recoveries
	Mark  uint64 // random number of the last recovery or restore, which distinguishes two of them that have used the same keys
}

// Recovery describes changes to groups and rows that are made in a data folder without a decision of the groups.
type Recovery struct {
	Lineage Lineage
	Groups  []RecoveredGroup
	Rows    []Row // rows of shard 0's own entity, which are written or deleted in the same step
}

// RecoveredGroup is the new state of this node's replica of a shard.
type RecoveredGroup struct {
	Shard   uint16
	Replica uint64 // higher than any id that the group has assigned or may have assigned
	Term    uint64 // not lower than before
	Conf    []byte // the group's members, encoded by the caller
}

// Recover changes the members of groups in one synced step, so that after a crash either all or none of the changes exist. The
// log and the state are kept. Log entries that are not applied yet are applied when the groups run, except for changes of
// members, whose content is removed. The groups must not run at the same time. A blocked folder is unblocked.
//
// The numbers of effects are raised above those that their targets have seen, because the source may have lost the end of its log
// and would otherwise reuse numbers. See raiseEffectSeqs.
//
// Errors: ErrNotHeld (this node does not have the shard; nothing has changed), ErrReplicaUsed, ErrStopped, ErrCorrupt. Any
// other error ends the store.
func (s *Store) Recover(a Recovery) error {
	if err := s.flushAll(); err != nil {
		return err
	}
	b := s.db.NewBatch()
	defer b.Close()
	if err := s.writeRecovery(b, a); err != nil {
		return s.check(err)
	}
	if err := s.db.Apply(b, pebble.Sync); err != nil {
		s.fatal(fmt.Errorf("journal: groups anew: %w", err))
		return err
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	s.lineage = a.Lineage
	for shard := range s.shards { // effect numbers may have been raised in any shard
		g := &s.groups[shard]
		g.applying.reset(g.pending.state)
	}
	for _, n := range a.Groups {
		g := &s.groups[n.Shard]
		g.mu.Lock()
		l, state := g.mu.log, g.mu.state
		g.mu.Unlock()
		l.hard.term, l.hard.vote = max(n.Term, l.hard.term), 0
		l.recent, l.held = nil, 0
		s.setReplica(n.Shard, replica{state: Held, id: n.Replica}, l, state, n.Conf)
	}
	return s.clearMarks()
}

func (s *Store) writeRecovery(b *pebble.Batch, a Recovery) error {
	set := func(key, value []byte) error { return b.Set(key, value, nil) }
	if err := set(nodeKey(nameLineage), words(a.Lineage.Count, a.Lineage.Mark)); err != nil {
		return err
	}
	for _, r := range a.Rows {
		key := rowKey(0, id.Ref{Kind: id.Shard}, r.Sub, r.Rest)
		if r.Delete {
			if err := b.Delete(key, nil); err != nil {
				return err
			}
		} else if err := set(key, appendPlain(nil, r.Value)); err != nil {
			return err
		}
	}
	seen := map[id.Ref]uint64{}
	for _, n := range a.Groups {
		g := s.Group(n.Shard)
		switch {
		case g.State != Held:
			return fmt.Errorf("shard %d: %w", n.Shard, ErrNotHeld)
		case n.Replica <= g.Replica:
			return fmt.Errorf("shard %d: %w: is to be %d, was %d", n.Shard, ErrReplicaUsed, n.Replica, g.Replica)
		}
		hard := hardState{term: max(n.Term, g.Hard.Term), commit: g.Hard.Commit}
		if err := errors.Join(
			set(shardKey(rangeRepl, n.Shard), replica{state: Held, id: n.Replica}.value()),
			set(shardKey(rangeHard, n.Shard), hard.value()),
			set(subKey(n.Shard, subConf), appendPlain(nil, n.Conf)),
		); err != nil {
			return err
		}
		if err := s.scanTail(set, n.Shard, g, seen); err != nil {
			return err
		}
	}
	return s.raiseEffectSeqs(set, seen)
}

// scanTail reads the log entries that are not applied yet. It removes the content of member changes, and records the numbers of
// the effects that the other entries have received.
func (s *Store) scanTail(set func(key, value []byte) error, shard uint16, g Group, seen map[id.Ref]uint64) error {
	for at := g.Applied + 1; at <= g.Last; {
		entries, err := s.Entries(shard, at, g.Last+1, 1<<20)
		if err != nil {
			return err
		}
		for _, e := range entries {
			at++
			if e.Type == Change {
				e.Type, e.Payload = Normal, nil
				v := make([]byte, entryHead)
				putEntry(v, e, entrySum(shard, e))
				if err := set(logKey(shard, e.Index), v); err != nil {
					return err
				}
			}
			t, err := (&Committed{Shard: shard, Entry: e}).batch(new(Batch))
			if err != nil {
				return err
			}
			if t == nil {
				continue
			}
			for _, r := range t.Received {
				seen[r.Source] = max(seen[r.Source], r.Seq)
			}
		}
	}
	return nil
}

// raiseEffectSeqs raises the effect number of each source to the highest one that a target on this node has seen. A target
// repeats its old answer for a number that it knows, so a new effect with that number would be lost.
func (s *Store) raiseEffectSeqs(set func(key, value []byte) error, seen map[id.Ref]uint64) error {
	for shard := range s.shards {
		if s.Group(shard).State != Held {
			continue
		}
		if err := s.scanSub(shard, subReceived, func(_ id.Ref, rest, _ []byte) bool {
			if len(rest) == refLen+8 {
				source := refOf(rest)
				seen[source] = max(seen[source], binary.BigEndian.Uint64(rest[refLen:]))
			}
			return true
		}); err != nil {
			return err
		}
	}
	for source, seq := range seen { // each one writes a separate row, so the order does not matter
		shard, m, err := s.shardOf(source)
		if err != nil {
			return err
		}
		if m.effectSeq >= seq || s.Group(shard).State != Held {
			continue
		}
		m.effectSeq = seq
		if err := set(entityKey(shard, subMeta, source), m.append(nil)); err != nil {
			return err
		}
	}
	return nil
}

// shardOf returns the shard that contains an entity. Queues are in the shard of their pool, so all shards are searched for
// them. An entity that does not exist belongs to the shard of its id.
func (s *Store) shardOf(e id.Ref) (uint16, meta, error) {
	own := id.ShardOf(e.Kind, e.ID, s.shards)
	m, known, err := s.meta(own, e)
	if err != nil || known || e.Kind != id.Queue {
		return own, m, err
	}
	for shard := range s.shards {
		if m, known, err := s.meta(shard, e); err != nil || known {
			return shard, m, err
		}
	}
	return own, meta{}, nil
}
