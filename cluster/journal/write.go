package journal

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/cockroachdb/pebble/v2"
)

// Write writes one round of changes for any number of shards in one Pebble commit. The parts of a shard are written in the given
// order. If sync is set, the round is on disk when Write returns. Otherwise it survives a crash only if a later synced round
// does. A crash may lose a new commit index in either case. Only one goroutine, the writer, may call Write, and not for a shard while
// Install, Join or Leave runs for it.
//
// Errors: ErrNotHeld, ErrStopped. Any other error ends the store through Options.Fatal, and nothing of this round may be
// acknowledged.
func (s *Store) Write(ws []LogWrite, sync bool) error {
	if len(ws) == 0 {
		return nil
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	for i := range ws {
		if i > 0 && ws[i-1].Shard == ws[i].Shard {
			continue
		}
		if _, err := s.held(ws[i].Shard); err != nil {
			return err
		}
	}
	began := s.opts.Now()
	b := s.db.NewBatchWithSize(writeSize(ws))
	defer b.Close()
	s.round++
	for i := range ws {
		if err := s.writeShard(b, &ws[i]); err != nil {
			return s.failed(err)
		}
	}
	if s.opts.Faults.BeforeCommit != nil {
		s.opts.Faults.BeforeCommit()
	}
	how := pebble.NoSync
	if sync && !s.opts.Faults.AckBeforeSync {
		how = pebble.Sync
	}
	if earlier := s.unsynced.Swap(!sync); earlier && sync && b.Empty() { // Pebble does not sync for an empty batch
		if err := b.LogData(nil, nil); err != nil {
			return s.failed(fmt.Errorf("journal: write: %w", err))
		}
	}
	if err := s.db.Apply(b, how); err != nil {
		s.fatal(fmt.Errorf("journal: write: %w", err))
		return err
	}
	s.keys.Add(uint64(b.Count()))
	// Pebble reports a failed sync to its logger and then returns as if there had been no error.
	if s.dead.Load() != nil {
		return ErrStopped
	}
	for i := range ws {
		g := &s.groups[ws[i].Shard]
		if g.writing.round != s.round {
			continue // already visible to readers
		}
		g.writing.round = 0
		g.mu.Lock()
		g.mu.log = g.writing.logState
		g.mu.Unlock()
	}
	if sync {
		s.metrics.wrote(began, s.opts.Now(), ws)
	}
	return nil
}

func writeSize(ws []LogWrite) int {
	n := 64
	for i := range ws {
		n += 96
		for _, e := range ws[i].Entries {
			n += len(e.Payload) + entryHead + 32
		}
	}
	return n
}

// writeShard adds the part of one shard to the batch, and updates the writer's state of its log.
func (s *Store) writeShard(b *pebble.Batch, w *LogWrite) error {
	g := &s.groups[w.Shard]
	l := &g.writing.logState
	g.writing.round = s.round
	if len(w.Entries) > 0 {
		if err := s.appendEntries(b, g, l, w); err != nil {
			return err
		}
	}
	if w.Hard != nil {
		l.hard = hardState{w.Hard.Term, w.Hard.Vote, w.Hard.Commit}
	}
	if hardStateDue(g.writing.stored, l.hard, w.Entries) {
		if err := b.Set(shardKey(rangeHard, w.Shard), l.hard.value(), nil); err != nil {
			return fmt.Errorf("journal: hard state of shard %d: %w", w.Shard, err)
		}
		g.writing.stored = l.hard
	}
	if w.Cut > l.cut.index {
		if err := s.cutLog(b, g, l, w); err != nil {
			return err
		}
	}
	l.bytes = g.writing.size.bytes
	return nil
}

// maxCommitLag is the distance at which a new commit index is written although nothing requires it.
const maxCommitLag = 256

// hardStateDue reports whether the hard state has to be written. Raft learns a lost commit index again from the leader, with one exception:
// a replica whose log contains a change of members must know that the previous change is committed, or it might use the members before it.
func hardStateDue(stored, now hardState, entries []LogEntry) bool {
	switch {
	case now == stored:
		return false
	case now.term != stored.term, now.vote != stored.vote, now.commit < stored.commit, now.commit >= stored.commit+maxCommitLag:
		return true
	}
	return slices.ContainsFunc(entries, func(e LogEntry) bool { return e.Type == Change })
}

// appendEntries appends entries. If the first one is not after the end of the log, they replace the end of the log.
func (s *Store) appendEntries(b *pebble.Batch, g *group, l *logState, w *LogWrite) error {
	first, last := w.Entries[0].Index, w.Entries[len(w.Entries)-1].Index
	if first <= l.last {
		if applied := g.applied(); first <= applied || first <= l.cut.index {
			return fmt.Errorf("journal: shard %d: entry %d would replace one that is applied (%d) or truncated (%d)", w.Shard, first, applied, l.cut.index)
		}
		if last < l.last {
			if err := b.DeleteRange(logKey(w.Shard, last+1), logKey(w.Shard, l.last+1), nil); err != nil {
				return fmt.Errorf("journal: shard %d: remove entries from %d: %w", w.Shard, last+1, err)
			}
		}
		l.rewind(first)
		g.writing.size.rewind(first)
	}
	for _, e := range w.Entries {
		if e.Index != l.last+1 {
			return fmt.Errorf("journal: shard %d: entry %d does not follow %d", w.Shard, e.Index, l.last)
		}
		op := b.SetDeferred(3+8, entryHead+len(e.Payload))
		op.Key[0], op.Key[1], op.Key[2] = rangeLog, byte(w.Shard>>8), byte(w.Shard)
		binary.BigEndian.PutUint64(op.Key[3:], e.Index)
		putEntry(op.Value, e, s.sums.entry(w.Shard, e))
		if err := op.Finish(); err != nil {
			return fmt.Errorf("journal: shard %d: entry %d: %w", w.Shard, e.Index, err)
		}
		l.note(e)
		g.writing.size.add(e.Index, entryHead+len(e.Payload))
	}
	return nil
}

func (g *group) applied() uint64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.mu.state.index
}
