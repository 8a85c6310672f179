package journal

import (
	"fmt"

	"github.com/cockroachdb/pebble/v2"
)

// Join creates an empty replica of a shard that waits for its snapshot. The id was assigned by the group, and is on disk when
// Join returns. Joining again with the same id has no effect while the replica waits.
//
// Errors: ErrReplicaUsed (this node already had that id or a higher one in the group, and may have voted with it), ErrStopped.
func (s *Store) Join(shard uint16, replicaID uint64) error {
	if int(shard) >= len(s.groups) || replicaID == 0 {
		return fmt.Errorf("shard %d, replica %d: %w", shard, replicaID, ErrNotHeld)
	}
	g := &s.groups[shard]
	g.mu.Lock()
	r := g.mu.replica
	g.mu.Unlock()
	if r.state == Waiting && r.id == replicaID {
		return nil
	}
	if r.state == Held || r.state == Waiting || r.id >= replicaID {
		return fmt.Errorf("shard %d: %w: joins as %d, was %d", shard, ErrReplicaUsed, replicaID, r.id)
	}
	r = replica{state: Waiting, id: replicaID}
	b := s.db.NewBatch()
	defer b.Close()
	return s.commitReplica(b, shard, r, logState{}, applied{}, nil,
		keyValue{shardKey(rangeHard, shard), hardState{}.value()},
		keyValue{shardKey(rangeTrunc, shard), entryPosition{}.value()},
		keyValue{subKey(shard, subApplied), applied{}.value()})
}

// Leave removes this node's replica of a shard with its log, state and attachments, and remembers its id. It has no effect if the
// shard is not held. Errors: ErrStopped.
func (s *Store) Leave(shard uint16) error {
	g, err := s.held(shard)
	if err != nil {
		return nil
	}
	if err := s.flushShard(shard); err != nil { // otherwise a reader could write the changes after the deletion
		return err
	}
	g.mu.Lock()
	r := replica{state: Gone, id: g.mu.replica.id}
	g.mu.Unlock()
	b := s.db.NewBatch()
	defer b.Close()
	for _, span := range [...]byte{rangeLog, rangeState} {
		if err := b.DeleteRange(shardKey(span, shard), after(shardKey(span, shard)), nil); err != nil {
			return fmt.Errorf("journal: leave shard %d: %w", shard, err)
		}
	}
	for _, row := range [...]byte{rangeHard, rangeTrunc} {
		if err := b.Delete(shardKey(row, shard), nil); err != nil {
			return fmt.Errorf("journal: leave shard %d: %w", shard, err)
		}
	}
	if err := s.commitReplica(b, shard, r, logState{}, applied{}, nil); err != nil {
		return err
	}
	return s.removeFiles(shard)
}

// commitReplica writes and syncs the new row of a replica together with the contents of b, and then makes the change visible to
// readers.
func (s *Store) commitReplica(b *pebble.Batch, shard uint16, r replica, l logState, state applied, conf []byte, sets ...keyValue) error {
	if s.dead.Load() != nil {
		return ErrStopped
	}
	for _, kv := range append(sets, keyValue{shardKey(rangeRepl, shard), r.value()}) {
		if err := b.Set(kv.key, kv.value, nil); err != nil {
			return fmt.Errorf("journal: replica of shard %d: %w", shard, err)
		}
	}
	if err := s.db.Apply(b, pebble.Sync); err != nil {
		s.fatal(fmt.Errorf("journal: replica of shard %d: %w", shard, err))
		return err
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	s.setReplica(shard, r, l, state, conf)
	return nil
}

// setReplica replaces the in-memory state of a shard.
func (s *Store) setReplica(shard uint16, r replica, l logState, state applied, conf []byte) {
	g := &s.groups[shard]
	g.mu.Lock()
	g.mu.replica, g.mu.log, g.mu.state, g.mu.conf = r, l, state, conf
	g.mu.checks = fileChecks{all: true}
	s.uncache(&g.mu.feed, g.mu.feed.upTo)
	if r.state != Gone { // the replicas that replace this one begin with snapshots, and may lack these entries
		s.dropRetained(g, len(g.mu.retained))
	}
	g.mu.Unlock()
	g.applying.reset(state)
	g.writing.logState, g.writing.stored = l, l.hard
	g.writing.size.reset(l.cut.index, l.last)
	g.named.Store(state.index)
	g.erased.Store(state.index)
	g.changed.Store(state.index)
	g.wakes.reset()
	g.expiry.reset()
	s.changed(shard)
}
