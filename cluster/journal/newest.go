package journal

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// The id of a conversation begins with the time of its start, so a new one is nearly always above all others of its shard. The store
// keeps the highest id of each shard in memory. That saves the two reads which would find that the conversation does not exist: when its
// actor starts, and when its first batch is applied.

// isNew reports whether the entity certainly does not exist.
func (g *group) isNew(e id.Ref) bool {
	newest := g.newest.Load()
	return e.Kind == id.Conversation && newest != nil && bytes.Compare(e.ID[:], newest[:]) > 0
}

// wouldBeCached reports whether the applier has the entity's row in memory if it exists. Under load, conversations do not reach the log
// in the order of their ids, so isNew alone would leave many reads.
func (a *applier) wouldBeCached(e id.Ref) bool {
	return e.Kind == id.Conversation && a.g.newest.Load() != nil && bytes.Compare(e.ID[:], a.cachedAbove[:]) > 0
}

// created records an entity before its first batch is committed.
func (a *applier) created(e id.Ref) error {
	g := a.g
	if e.Kind != id.Conversation {
		return nil
	}
	if g.newest.Load() == nil {
		stored, err := a.s.readNewest(a.shard)
		if err != nil {
			return fmt.Errorf("journal: newest conversation of shard %d: %w", a.shard, err)
		}
		a.cachedAbove = stored
		g.newest.Store(&stored)
	}
	if g.isNew(e) {
		g.newest.Store(new(e.ID))
	}
	return nil
}

// readNewest returns the highest id of a conversation in a shard, or zero if it has none. It is called before the first
// conversation is created, so no pending change adds one.
func (s *Store) readNewest(shard uint16) (newest id.ID, err error) {
	prefix := append(subKey(shard, subMeta), byte(id.Conversation))
	it, err := s.db.withoutPending().NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: after(prefix)})
	if err != nil {
		return newest, err
	}
	if it.Last() {
		newest = id.FromBytes(it.Key()[len(prefix):])
	}
	return newest, errors.Join(it.Error(), it.Close())
}
