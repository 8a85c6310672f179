package replica

import (
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"parley/engine/id"
)

// Limits for the part of a log that is kept for followers that are behind. Beyond these limits, sending a snapshot takes less
// effort. The sizes are those for a cluster with id.MaxShards. With fewer shards, each has more entries and a larger snapshot, so
// they are multiplied by logScale.
const (
	maxLogBytes   = 64 << 20
	maxSilence    = 60 * time.Second
	silentEntries = 2000 // kept for a follower that is silent for longer
)

// logScale returns how many times larger a shard is than in a cluster with id.MaxShards, at most 16.
func (h *Host) logScale() int {
	if h.opts.keepEntries != 0 {
		return 1
	}
	return min(16, (id.MaxShards-1)/int(h.Shards()-1))
}

// cutDue returns the index up to which the writer may currently truncate the log of a group, or 0 if it should not be truncated.
func (h *Host) cutDue(g *group) uint64 {
	limit := g.cutLimit.Load()
	if limit == 0 {
		return 0
	}
	if to := min(g.cutTo.Load(), limit); to >= h.Store.Group(g.shard).First {
		return to
	}
	keep := uint64(h.opts.keepEntries)
	if keep == 0 {
		return h.Store.CutDue(g.shard, limit)
	}
	s := h.Store.Group(g.shard)
	if s.Last < s.First+keep+keep/4 {
		return 0
	}
	if cut := min(limit, s.Last-keep, s.Applied); cut >= s.First {
		return cut
	}
	return 0
}

// limitCut determines up to which index the log may be truncated: up to the applied index and, on the leader, up to the index of
// each follower that has answered recently, or of the snapshot that it receives. Otherwise the follower of a large and busy shard
// would need the next snapshot when it has installed one. A follower that is silent for long, that would delay an erasure, or
// because of which too much of the log would be kept, receives a snapshot later.
func (g *group) limitCut(now time.Time) {
	limit := g.applied
	if scale := g.h.logScale(); g.led != 0 && g.h.Store.Group(g.shard).LogBytes/scale < maxLogBytes {
		g.rn.WithProgress(func(replica uint64, _ raft.ProgressType, p tracker.Progress) {
			switch {
			case replica == g.replica:
			case now.Sub(g.heard[replica]) >= maxSilence:
				if scale > 1 { // otherwise the store keeps as many
					kept := min(g.applied, uint64(silentEntries*scale))
					limit = min(limit, max(p.Match, g.applied-kept, g.cutTo.Load()))
				}
			case p.State == tracker.StateSnapshot:
				limit = min(limit, max(p.PendingSnapshot, g.cutTo.Load()))
			default:
				limit = min(limit, p.Match)
			}
		})
	}
	g.cutLimit.Store(limit)
}
