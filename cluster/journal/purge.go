package journal

import (
	"context"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
	"parley/internal/pebblepurge"
)

// ErrStillLogged is returned if the log still contains entries that are to be purged. The log has to be truncated first with
// LogWrite.Cut.
var ErrStillLogged = errors.New("journal: the log still holds what is to be purged")

// tableBytes limits the size of the database's tables. An erasure rewrites a few of them.
const tableBytes = 2 << 20

// maxPurgedEntities is the number of entities above which the whole shard is purged instead. A new replica has all earlier erasures to do.
const maxPurgedEntities = 10_000

// Purge completes the erasures of the shard up to an index. After that, no table, write-ahead log or received snapshot of this node
// contains anything that was erased, deleted or overwritten in their entities, or truncated from the shard's log. All entries up to the
// index must be applied and truncated. Purge can run at the same time as all other methods. If it was interrupted, it has to be called
// again. Attachments are removed by RemoveUnreferenced.
//
// Purge waits for open snapshots and readers, because they keep files. It has no influence on how the disk treats freed blocks.
//
// Errors: ErrNotHeld, ErrUnavailable (not applied yet), ErrStillLogged, ErrStopped, and those of ctx.
func (s *Store) Purge(ctx context.Context, shard uint16, upTo uint64) error {
	g, err := s.held(shard)
	if err != nil {
		return err
	}
	g.mu.Lock()
	cut, applied := g.mu.log.cut.index, g.mu.state.index
	g.mu.Unlock()
	switch {
	case applied < upTo:
		return ErrUnavailable
	case cut < upTo:
		return ErrStillLogged
	}
	purged, err := s.Purged(shard)
	if err != nil {
		return err
	}
	spans, err := s.erasedSpans(shard, purged, upTo)
	if err != nil {
		return err
	}
	done, err := s.read()
	if err != nil {
		return err
	}
	defer done()
	if err := s.purger.Purge(ctx, s.db.DB, spans); err != nil {
		return s.check(fmt.Errorf("journal: purge shard %d: %w", shard, err))
	}
	return s.notePurge(shard, upTo)
}

// entitySubs are the sub-ranges in which the keys of an entity may have what people wrote, or the hashes of their files.
var entitySubs = [...]Sub{subEvents, subEffects, subKeys, subReceived, subFiles, subObjects, subLoose, SubRows, SubSessions}

// erasedSpans returns the keys that the erasures after one index and up to another concern.
func (s *Store) erasedSpans(shard uint16, purged, upTo uint64) ([]pebblepurge.Span, error) {
	erasures, err := s.ErasuresFrom(shard, purged+1)
	if err != nil {
		return nil, err
	}
	spans, seen := []pebblepurge.Span{spanOf(shardKey(rangeLog, shard))}, map[id.Ref]bool{}
	for _, e := range erasures {
		if e.Index > upTo || seen[e.Entity] {
			continue
		}
		if seen[e.Entity] = true; e.Entity.Kind == id.Shard || len(seen) > maxPurgedEntities {
			return shardSpans(shard), nil
		}
		for _, sub := range entitySubs {
			owner := e.Entity
			if sub == subFiles || sub == subObjects || sub == subLoose {
				owner.Kind = id.Conversation // see fileKey
			}
			spans = append(spans, spanOf(entityKey(shard, sub, owner)))
		}
	}
	return spans, nil
}

func spanOf(prefix []byte) pebblepurge.Span {
	return pebblepurge.Span{Start: prefix, End: after(prefix)}
}

// shardSpans returns all keys of the log and the state of shards.
func shardSpans(shards ...uint16) (spans []pebblepurge.Span) {
	for _, shard := range shards {
		spans = append(spans, spanOf(shardKey(rangeLog, shard)), spanOf(shardKey(rangeState, shard)))
	}
	return spans
}

func purgedKey(shard uint16) []byte {
	return append(nodeKey("purged"), byte(shard>>8), byte(shard))
}

// notePurge records that this node has purged the shard up to an index.
func (s *Store) notePurge(shard uint16, upTo uint64) error {
	known, err := s.Purged(shard)
	if err != nil || known >= upTo {
		return err
	}
	if err := s.db.Set(purgedKey(shard), words(upTo), pebble.Sync); err != nil {
		return fmt.Errorf("journal: note the purge of shard %d: %w", shard, err)
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	return nil
}

// Purged returns the index up to which this node's files contain no data that was erased in the shard, or 0 if the shard was
// never purged. A snapshot that was installed later is not older than that index.
func (s *Store) Purged(shard uint16) (index uint64, err error) {
	done, err := s.read()
	if err != nil {
		return 0, err
	}
	defer done()
	v, closer, err := s.db.Get(purgedKey(shard))
	if errors.Is(err, pebble.ErrNotFound) {
		return 0, nil
	}
	if err != nil {
		return 0, s.check(fmt.Errorf("journal: purge of shard %d: %w", shard, err))
	}
	defer closer.Close()
	return index, s.check(readWords(fmt.Sprintf("purge of shard %d", shard), v, &index))
}
