package list

import (
	"context"
	"runtime"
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

// reviewedAtOnce is the number of conversations whose targets are calculated without releasing the lock of their shard.
const reviewedAtOnce = 256

// movedTargets also reports whether the index has read the whole shard. Queries and new events do not wait for all of
// it. A conversation that changes meanwhile may be left out, because its decision has read the new configuration.
func (s *shard) movedTargets(c *centre.Config) (moved []id.ID, whole bool) {
	now := s.index.opts.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	whole = s.mu.known && !s.mu.partial
	reviewed := 0
	for conversation, t := range s.mu.tracked {
		if t.state.TargetsMoved(c, zone.OrUTC, now) {
			moved = append(moved, conversation)
		}
		reviewed++
		if reviewed%reviewedAtOnce == 0 {
			s.mu.Unlock()
			runtime.Gosched()
			s.mu.Lock()
		}
	}
	return moved, whole
}
