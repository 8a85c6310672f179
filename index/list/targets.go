package list

import (
	"context"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/internal/zone"
)

// MovedTargets returns the open conversations of the shards whose targets the configuration has moved. complete is
// false if the index lacks events of one of these shards.
func (x *Index) MovedTargets(ctx context.Context, c *centre.Config, shards []uint16) (moved []id.ID, complete bool) {
	waiting, cancel := context.WithTimeout(ctx, catchUpWithin)
	behind := x.opts.CatchUp(waiting)
	cancel()
	complete = true
	for _, n := range shards {
		found, whole := x.shards[n].movedTargets(c)
		moved = append(moved, found...)
		complete = complete && whole && !slices.Contains(behind, n)
	}
	return moved, complete
}

// movedTargets also reports whether the index has read the whole shard.
func (s *shard) movedTargets(c *centre.Config) (moved []id.ID, whole bool) {
	now := s.index.opts.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	for conversation, t := range s.mu.tracked {
		if t.state.TargetsMoved(c, zone.OrUTC, now) {
			moved = append(moved, conversation)
		}
	}
	return moved, s.mu.known && !s.mu.partial
}
