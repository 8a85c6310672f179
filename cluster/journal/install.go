package journal

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/objstorage/objstorageprovider"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Install calls Receive and then Put.
func (s *Store) Install(shard uint16, replicaID uint64, hard HardState, r io.Reader) error {
	in, err := s.Receive(shard, r)
	if err != nil {
		return err
	}
	return s.Put(in, replicaID, hard)
}

// Put replaces the state of the shard by the received snapshot. The log is emptied and starts after the snapshot's index. The
// term and the vote of hard are on disk before anything else changes, and its commit index is raised to that of the snapshot. Put
// must not run at the same time as Write or Apply for the shard, and not on the writer's goroutine, because it may wait for a
// flush. If a crash occurs, either the next start completes the installation, or only the term and the vote have changed.
//
// Errors: ErrNotHeld (Join was not called), ErrReplicaUsed (the shard has another replica id on this node), ErrStale (the state
// is newer than the snapshot; nothing has changed), ErrStopped. The received table is removed in any case. Any other error ends
// the store.
func (s *Store) Put(in *Incoming, replicaID uint64, hard HardState) error {
	if err := s.mayPut(in, replicaID); err != nil {
		return errors.Join(err, s.Discard(in))
	}
	done, err := s.read()
	if err != nil {
		return err
	}
	defer done()
	if err := s.flushShard(in.Shard); err != nil { // otherwise a reader could write the changes into the new state
		return err
	}
	if err := s.put(in, hard); err != nil {
		err = fmt.Errorf("journal: install snapshot of shard %d at %d: %w", in.Shard, in.Index, err)
		if !errors.Is(err, ErrStopped) {
			s.fatal(err)
		}
		return err
	}
	return nil
}

func (s *Store) mayPut(in *Incoming, replicaID uint64) error {
	g, err := s.held(in.Shard)
	if err != nil {
		return err
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if r := g.mu.replica; r.id != replicaID {
		return fmt.Errorf("shard %d: %w: is %d, not %d", in.Shard, ErrReplicaUsed, r.id, replicaID)
	}
	if g.mu.state.index >= in.Index {
		return fmt.Errorf("shard %d: %w: %d, snapshot %d", in.Shard, ErrStale, g.mu.state.index, in.Index)
	}
	return nil
}

// put first records that the installation has started. Then it replaces the state in one atomic step. Finally it deletes the log,
// which is obsolete, together with the record.
func (s *Store) put(in *Incoming, hard HardState) error {
	g := &s.groups[in.Shard]
	g.mu.Lock()
	r, l := g.mu.replica, g.mu.log
	g.mu.Unlock()
	r.installing = in.Index
	l.hard.term, l.hard.vote = hard.Term, hard.Vote
	if err := s.commitRows("note", in.Shard, r, keyValue{shardKey(rangeHard, in.Shard), l.hard.value()}); err != nil {
		return err
	}
	g.mu.Lock()
	g.mu.replica, g.mu.log.hard = r, l.hard
	g.mu.Unlock()
	span := shardKey(rangeState, in.Shard)
	if _, err := s.db.IngestAndExcise(context.Background(), []string{in.path}, nil, nil, pebble.KeyRange{Start: span, End: after(span)}); err != nil {
		return err
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	if err := removeIfThere(s.fs, in.path); err != nil {
		return err
	}
	feed, err := s.readFloor(in.Shard)
	if err != nil {
		return err
	}
	return s.finishInstall(in.Shard, r, l.hard, applied{index: in.Index, term: in.Term, hash: in.Hash, feed: feed}, in.Conf)
}

// finishInstall deletes the log after the state was ingested.
func (s *Store) finishInstall(shard uint16, r replica, hard hardState, state applied, conf []byte) error {
	r.state, r.installing = Held, 0
	l := logState{hard: hard, cut: entryPosition{state.index, state.term}, last: state.index}
	l.hard.commit = state.index
	b := s.db.NewBatch()
	defer b.Close()
	if err := b.DeleteRange(shardKey(rangeLog, shard), after(shardKey(rangeLog, shard)), nil); err != nil {
		return err
	}
	return s.commitReplica(b, shard, r, l, state, conf,
		keyValue{shardKey(rangeHard, shard), l.hard.value()},
		keyValue{shardKey(rangeTrunc, shard), l.cut.value()})
}

// repairInstall completes an installation that was interrupted by a crash. The applied index shows whether the table was
// ingested.
func (s *Store) repairInstall(shard uint16) error {
	g := &s.groups[shard]
	r, l, state, conf := g.mu.replica, g.mu.log, g.mu.state, g.mu.conf
	if state.index >= r.installing {
		s.opts.Logger.Info("snapshot was installed before a crash, log dropped", "shard", shard, "index", state.index)
		return s.finishInstall(shard, r, l.hard, state, conf)
	}
	r.installing = 0
	if err := s.commitRows("repair", shard, r); err != nil {
		return err
	}
	g.mu.replica = r
	return nil
}

// commitRows writes and syncs the row of a replica together with other rows.
func (s *Store) commitRows(what string, shard uint16, r replica, sets ...keyValue) error {
	b := s.db.NewBatch()
	defer b.Close()
	for _, kv := range append(sets, keyValue{shardKey(rangeRepl, shard), r.value()}) {
		if err := b.Set(kv.key, kv.value, nil); err != nil {
			return fmt.Errorf("%s: %w", what, err)
		}
	}
	if err := s.db.Apply(b, pebble.Sync); err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	return nil
}

// clearIncoming removes received tables that were not installed. The snapshots will be requested again.
func (s *Store) clearIncoming() error {
	return s.eachDir(s.fs.PathJoin(s.opts.Dir, inName), func(path, _ string) error { return removeIfThere(s.fs, path) })
}

// newTable creates a table that Pebble can ingest. Rows must be added in key order. Close must be called even if the table is not
// used.
func (s *Store) newTable(path string) (*sstable.Writer, error) {
	f, err := s.fs.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return nil, err
	}
	o := s.pebbleOptions()
	o.EnsureDefaults()
	return sstable.NewWriter(objstorageprovider.NewFileWritable(f), o.MakeWriterOptions(0, s.db.TableFormat())), nil
}
