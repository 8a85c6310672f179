package journal

import (
	"errors"
	"fmt"
	"slices"
)

// entryOverhead is the size of an entry in memory without its payload.
const entryOverhead = 64

// ErrDiverged is returned for a position that is not in the log of the shard, for example after a disk was reset to an older state.
var ErrDiverged = errors.New("journal: the log has other entries than the position expects")

// Position identifies an entry of a shard's log.
type Position struct{ Index, Term uint64 }

// Run is a sequence of committed entries of one shard.
type Run struct {
	Shard   uint16
	Entries []LogEntry
	Hash    uint64 // the rolling hash after the last entry; 0: unknown
}

// End returns the position of the last entry. The run must not be empty.
func (r Run) End() Position {
	last := r.Entries[len(r.Entries)-1]
	return Position{last.Index, last.Term}
}

// Size returns about how many bytes of memory the entries take.
func (r Run) Size() (bytes int) {
	for _, e := range r.Entries {
		bytes += entryOverhead + len(e.Payload)
	}
	return bytes
}

// retained holds the applied entries of a shard that a continuous backup has not stored yet. The log on disk is not enough, because an
// erasure truncates it and must not wait for the backup.
type retained []retainedEntry

type retainedEntry struct {
	LogEntry
	hash uint64 // the rolling hash after the entry
}

func (r retained) size() (bytes int64) {
	for _, e := range r {
		bytes += entryOverhead + int64(len(e.Payload))
	}
	return bytes
}

// upTo returns the number of entries up to an index.
func (r retained) upTo(index uint64) int {
	if len(r) == 0 || index < r[0].Index {
		return 0
	}
	return int(min(index-r[0].Index+1, uint64(len(r))))
}

// retain adds the entries that were just applied. When the node has too many, the shard drops all of its own. The caller holds g.mu.
func (s *Store) retain(g *group) {
	a := &g.applying
	if len(a.retaining) == 0 {
		return
	}
	if s.retainedBytes.Add(a.retaining.size()) > s.opts.RetainBytes {
		s.dropRetained(g, len(g.mu.retained))
	}
	g.mu.retained = append(g.mu.retained, a.retaining...)
	clear(a.retaining)
	a.retaining = a.retaining[:0]
}

// dropRetained drops the n oldest retained entries. The caller holds g.mu.
func (s *Store) dropRetained(g *group, n int) {
	if n > 0 {
		s.retainedBytes.Add(-g.mu.retained[:n].size())
		g.mu.retained = slices.Clone(g.mu.retained[n:])
	}
}

// ReleaseEntries tells the store that ReadRun is not expected to be asked for the entries of a shard up to an index.
func (s *Store) ReleaseEntries(shard uint16, upTo uint64) {
	if shard < s.shards {
		g := &s.groups[shard]
		g.mu.Lock()
		defer g.mu.Unlock()
		s.dropRetained(g, g.mu.retained.upTo(upTo))
	}
}

// Positions returns the last applied entry of each shard, all as of one moment. It is zero for a shard that is not held.
func (s *Store) Positions() []Position {
	at := make([]Position, s.shards)
	for shard := range at {
		g := &s.groups[shard]
		g.mu.Lock()
		defer g.mu.Unlock() // all are held until the last one is read
		if g.mu.replica.state == Held {
			at[shard] = Position{g.mu.state.index, g.mu.state.term}
		}
	}
	return at
}

// ReadRun returns applied entries that follow a position, up to an index. It returns at least one, and stops after about maxBytes of payload.
// They come from memory if Options.RetainBytes has kept them, also after the node has left the shard, and otherwise from the log. The payloads must not be changed.
//
// Errors: ErrUnavailable (none is applied yet), ErrCompacted (the first one is gone), ErrDiverged, and those of Entries.
func (s *Store) ReadRun(shard uint16, after Position, upTo, maxBytes uint64) (Run, error) {
	if shard >= s.shards {
		return Run{}, fmt.Errorf("shard %d: %w", shard, ErrNotHeld)
	}
	g := &s.groups[shard]
	g.mu.Lock()
	applied, kept := g.mu.state.index, g.mu.retained
	g.mu.Unlock()
	if len(kept) > 0 {
		applied = kept[len(kept)-1].Index
	}
	if upTo = min(upTo, applied); upTo <= after.Index {
		return Run{}, ErrUnavailable
	}
	if term, err := s.Term(shard, after.Index); err == nil && term != after.Term {
		return Run{}, fmt.Errorf("%w: entry %d of shard %d has term %d, not %d", ErrDiverged, after.Index, shard, term, after.Term)
	}
	run := Run{Shard: shard}
	if len(kept) > 0 && kept[0].Index <= after.Index+1 {
		var bytes uint64
		for _, e := range kept[kept.upTo(after.Index):kept.upTo(upTo)] {
			run.Entries, run.Hash = append(run.Entries, e.LogEntry), e.hash
			if bytes += uint64(len(e.Payload)); bytes >= maxBytes {
				break
			}
		}
		return run, nil
	}
	if len(kept) > 0 {
		upTo = min(upTo, kept[0].Index-1)
	}
	entries, err := s.Entries(shard, after.Index+1, upTo+1, maxBytes)
	return Run{Shard: shard, Entries: entries}, err
}

// Batches calls visit with the batch of each entry that has one, whether it was refused or not. The batch is valid during the call.
// Errors: ErrCorrupt.
func (r Run) Batches(visit func(*Batch)) error {
	var reused Batch
	for _, e := range r.Entries {
		b, err := (&Committed{Shard: r.Shard, Entry: e}).batch(&reused)
		if err != nil {
			return err
		}
		if b != nil {
			visit(b)
		}
	}
	return nil
}
