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
	// keepEntries is the number of log entries that the feed includes if all consumers on this node are up to date. After a restart an
	// index continues from its stored cursor, which is up to five minutes behind what the search index has read, and indexes on other nodes
	// are a little behind their replicas. An entry takes some 40 bytes.
	keepEntries = 10000
	// trimAtLeast is the minimum number of log entries that are deleted at once.
	trimAtLeast = 1000
	// maxKept is the maximum number of log entries that the feed includes. A consumer that is further behind has to start again.
	maxKept = 50000
)

// trimmer starts the feeds of the shards that this node leads, and deletes the changes that all consumers have processed.
type trimmer struct {
	f      *Feed
	shards *shardSet // shards without a feed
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
			for shard := range uint16(id.Shards) {
				t.raiseFloor(shard)
			}
		}
	}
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
		if floor = t.floor(shard, feed); floor < feed.Floor+trimAtLeast {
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
	least := feed.Applied - min(feed.Applied, maxKept)
	floor := feed.Applied - min(feed.Applied, keepEntries+t.f.opts.Lag(shard))
	for _, r := range t.f.indexes {
		at, _ := r.position(shard)
		floor = min(floor, at)
	}
	return max(least, floor)
}
