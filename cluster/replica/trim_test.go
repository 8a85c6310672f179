package replica_test

import (
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/cluster/replica"
)

// manyEntries is more than the store keeps of a log.
const manyEntries = 2600

// writeMany writes manyEntries events.
func (c *cluster) writeMany(shard uint16) {
	c.t.Helper()
	m, ended := c.leader(shard), make(chan journal.Outcome, manyEntries)
	for n := range manyEntries {
		b := event(m.host, conv(2), uint64(n))
		b.Shard, b.Epoch = shard, m.opened(shard)
		if err := m.host.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { ended <- r.Outcome }}); err != nil {
			c.t.Fatal(err)
		}
	}
	for range manyEntries {
		if out := <-ended; out != journal.Applied {
			c.t.Fatal(out)
		}
	}
}

// keeps fails unless the leader still has the entries after an index when it has had the opportunity to truncate its log.
func (c *cluster) keeps(shard uint16, after uint64) {
	c.t.Helper()
	for n := range 3 {
		c.pass(time.Second)
		c.propose(shard, func(b *journal.Batch) { b.Entity = conv(3 + n) })
	}
	if first := c.leader(shard).host.Group(shard).First; first > after+1 {
		c.t.Errorf("the log begins at %d, but a follower needs it from %d", first, after+1)
	}
}

// With few shards, a node that was away for minutes gets entries, as many as it would with the most shards, and no large snapshot.
func TestALogIsKeptForASilentFollower(t *testing.T) {
	live(t, 3, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		away := c.follower(1)
		has := away.host.Group(1).Last
		away.stop()
		c.pass(61 * time.Second)
		c.writeMany(1)
		c.keeps(1, has)
	})
}

func TestALogIsKeptWhileASnapshotIsSent(t *testing.T) {
	slow := func(_ *member, _ *journal.Options, o *replica.Options) { o.SnapshotRate = 1000 }
	liveTuned(t, 2, slow, func(t *testing.T, c *cluster) {
		c.propose(1, func(b *journal.Batch) { b.Events[0].Data = make([]byte, 100_000) })
		first := c.nodes[0]
		first.host.Want(1, ids(c.nodes))
		c.pass(65 * time.Second)
		sent := first.host.Group(1).Applied
		c.writeMany(1)
		c.keeps(1, sent)
		if c.nodes[1].host.Group(1).State != journal.Waiting {
			t.Error("the snapshot is not under way")
		}
	})
}
