package feed

import (
	"context"
	"time"

	"parley/cluster/journal"
	"parley/engine/id"
)

const (
	trimEvery = 10 * time.Second
	// beginEvery is the interval at which the cluster's version is checked while there are shards without a feed, because a starting
	// node may learn the version a little later than it becomes a leader.
	beginEvery = 250 * time.Millisecond
	// The feed includes the entries of keepFor, and at least keepEntries, even if all consumers on this node are up to date. After a
	// restart an index continues from its stored cursor, which is up to five minutes behind what the search index has read, and indexes
	// on other nodes are a little behind their replicas. An entry takes some 40 bytes.
	keepFor     = 10 * time.Minute
	keepEntries = 10000
	// trimAtLeast is the minimum number of log entries that are deleted at once.
	trimAtLeast = 1000
	// A consumer that is behind by more than maxKeptFor and more than maxKept entries has to start again.
	maxKeptFor = time.Hour
	maxKept    = 50000
)

// trimmer starts the feeds of the shards that this node leads, and deletes the changes that all consumers have processed.
type trimmer struct {
	f      *Feed
	shards *shardSet // shards without a feed

	history map[uint16][]uint64 // the applied index of a shard at each tick of the last maxKeptFor, the oldest first
}

func (t *trimmer) loop(ctx context.Context) {
	tick := time.NewTicker(trimEvery)
	defer tick.Stop()
	for {
		var again <-chan time.Time
		if !t.shards.empty() {
			again = time.After(beginEvery)
		}
		select {
		case <-ctx.Done():
			return
		case <-t.shards.wake:
			t.begin()
		case <-again:
			t.begin()
		case <-tick.C:
			for shard := range uint16(id.MaxShards) {
				t.record(shard)
				t.raiseFloor(shard)
			}
		}
	}
}

// record adds to the history of a shard. Followers do so too, because they may become leaders.
func (t *trimmer) record(shard uint16) {
	if applied := t.f.opts.Log.Feed(shard).Applied; applied > 0 {
		h := t.history[shard]
		t.history[shard] = append(h[max(0, len(h)-int(maxKeptFor/trimEvery)):], applied)
	}
}

// appliedBefore returns an index that was applied at least so long ago, or 0 if the history is shorter.
func (t *trimmer) appliedBefore(shard uint16, ago time.Duration) uint64 {
	h := t.history[shard]
	if n := len(h) - 1 - int(ago/trimEvery); n >= 0 {
		return h[n]
	}
	return 0
}

// begin starts the missing feeds when the cluster's version supports them.
func (t *trimmer) begin() {
	if t.shards.empty() || t.f.opts.ClusterVersion() < Version {
		return
	}
	for _, shard := range t.shards.take() {
		t.raiseFloor(shard)
	}
}

// raiseFloor proposes a new floor for the shard's feed if there is one. If the proposal is lost, it is repeated at the next
// check.
func (t *trimmer) raiseFloor(shard uint16) {
	log := t.f.opts.Log
	term, feed := log.Term(shard), log.Feed(shard)
	if term == 0 || feed.Applied == 0 || t.f.opts.ClusterVersion() < Version {
		return
	}
	floor := uint64(1)
	if feed.Floor > 0 {
		floor = t.floor(shard, feed)
		if floor >= feed.Floor+trimAtLeast && t.f.hasReaders(shard) {
			floor = min(floor, t.readersFloor(shard, feed))
		}
		if floor < feed.Floor+trimAtLeast {
			return
		}
	}
	b := &journal.Batch{Shard: shard, Entity: id.Ref{Kind: id.Shard}, Epoch: term, FeedFloor: floor}
	if err := log.Propose(journal.Proposal{Batch: b}); err != nil {
		t.f.opts.Logger.Debug("the floor of a feed is not proposed", "shard", shard, "err", err)
	}
}

// floor returns the index up to which no consumer needs the changes.
func (t *trimmer) floor(shard uint16, feed journal.Feed) uint64 {
	least := min(t.appliedBefore(shard, maxKeptFor), feed.Applied-min(feed.Applied, maxKept))
	floor := min(t.appliedBefore(shard, keepFor), feed.Applied-min(feed.Applied, keepEntries+t.f.opts.Lag(shard)))
	for _, r := range t.f.indexes {
		at, _ := r.position(shard)
		floor = min(floor, at)
	}
	return max(least, floor)
}

// readersFloor returns an index up to which the changes are older than ReadersFor. The times of the events decide, because the history in
// memory does not last over a restart.
func (t *trimmer) readersFloor(shard uint16, feed journal.Feed) uint64 {
	oldest := t.f.opts.Now().Add(-ReadersFor)
	if worthwhile, err := t.f.followedByOlder(shard, feed.Floor+trimAtLeast, oldest); err != nil || !worthwhile {
		return 0
	}
	floor, err := t.f.IndexBefore(shard, oldest)
	if err != nil {
		return 0
	}
	return floor
}
