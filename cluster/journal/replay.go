package journal

import (
	"context"
	"fmt"

	"parley/internal/pebblepurge"
)

// Replay applies entries of another cluster to a shard that RestoreShard has installed. Like RestoreShard, it leaves out the members and
// the objects of that cluster. Entries that the state has already are skipped. They are not written to the log, so the folder can be
// opened again only after FinishReplay. Several goroutines may call Replay for different shards.
//
// Errors: ErrDiverged (entries are missing before the run, one cannot be decoded, or the hash differs after the last), and those of Apply.
func (s *Store) Replay(run Run) error {
	g, err := s.held(run.Shard)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrDiverged, err)
	}
	applied := g.applied()
	if first := run.Entries[0].Index; first > applied+1 {
		return fmt.Errorf("%w: entry %d of shard %d follows %d", ErrDiverged, first, run.Shard, applied)
	}
	var decoded Batch
	for _, e := range run.Entries {
		if e.Index <= applied {
			continue
		}
		item := [1]Committed{{Shard: run.Shard, Entry: e}}
		if item[0].Batch, err = item[0].batch(&decoded); err != nil {
			return fmt.Errorf("%w: %w", ErrDiverged, err)
		}
		decoded.Object = nil // the hash covers the payload, which stays as it is
		if _, err := s.Apply(item[:]); err != nil {
			return err
		}
	}
	if now := s.Group(run.Shard); run.Hash != 0 && now.Applied == run.End().Index && now.Hash != run.Hash {
		return fmt.Errorf("%w: the hash of shard %d differs after entry %d", ErrDiverged, run.Shard, now.Applied)
	}
	return nil
}

// FinishReplay leaves each shard as if a snapshot of its state had been installed. It also purges what the replayed entries have erased.
// The node would not do that, because the entries say that replica 1 has done it. Errors: ErrStopped, and those of ctx.
func (s *Store) FinishReplay(ctx context.Context) error {
	if err := s.flushAll(); err != nil {
		return err
	}
	var erased []pebblepurge.Span
	for shard := range s.shards {
		g := &s.groups[shard]
		g.mu.Lock()
		r, installed, state := g.mu.replica, g.mu.log.cut.index, g.mu.state
		g.mu.Unlock()
		if state.index == installed {
			continue
		}
		if s.ErasedUpTo(shard) > installed {
			spans, err := s.erasedSpans(shard, installed, state.index)
			if err != nil {
				return err
			}
			erased = append(erased, spans...)
		}
		if err := s.finishInstall(shard, r, hardState{term: state.term}, state, nil); err != nil {
			return err
		}
	}
	if len(erased) == 0 {
		return nil
	}
	if err := s.purger.Purge(ctx, s.db.DB, erased); err != nil {
		return fmt.Errorf("journal: purge after the replay: %w", err)
	}
	return nil
}
