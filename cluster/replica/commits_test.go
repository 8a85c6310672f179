package replica_test

import (
	"encoding/binary"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
	"parley/engine/id"
)

// appendCounter counts the appends and their answers that all nodes send. It can lose the buffers to one node.
type appendCounter struct {
	messages atomic.Int64
	deaf     atomic.Pointer[id.ID]
}

type appendCountingTransport struct {
	replica.Transport
	of *appendCounter
}

func (c appendCountingTransport) Send(to id.ID, b []byte) bool {
	if deaf := c.of.deaf.Load(); deaf != nil && *deaf == to {
		return true
	}
	for rest := b[1:]; len(rest) > 0; rest = rest[4+binary.BigEndian.Uint32(rest):] {
		if kind := rest[6]; kind == 1 || kind == 2 {
			c.of.messages.Add(1)
		}
	}
	return c.Transport.Send(to, b)
}

// liveCounted runs a test on three nodes that all have a replica of each shard.
func liveCounted(t *testing.T, test func(*testing.T, *cluster, *appendCounter)) {
	t.Helper()
	n := &appendCounter{}
	count := func(_ *member, _ *journal.Options, o *replica.Options) {
		o.Transport = appendCountingTransport{o.Transport, n}
	}
	liveTuned(t, 3, count, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		c.pass(200 * time.Millisecond)
		test(t, c, n)
	})
}

// untilApplied waits until all nodes have this version of the entity in shard 1.
func (c *cluster) untilApplied(want uint64, most time.Duration) {
	c.t.Helper()
	c.until("applied on all nodes", most, func() bool {
		for _, m := range c.nodes {
			if version(c.t, m, 1) != want {
				return false
			}
		}
		return true
	})
}

// An entry costs one append to each follower and one answer, and the next heartbeat makes the followers apply it.
func TestCommitIndexIsNotSentAlone(t *testing.T) {
	liveCounted(t, func(t *testing.T, c *cluster, n *appendCounter) {
		const entries = 50
		before := n.messages.Load()
		for v := range uint64(entries) {
			c.write(1, v)
			c.pass(7 * time.Millisecond)
		}
		c.untilApplied(entries, 105*time.Millisecond)
		if each := float64(n.messages.Load()-before) / entries; each > 4.5 {
			t.Errorf("%.1f messages for each entry, want 4", each)
		}
	})
}

// A follower that has lost the last append gets it although nothing more is written.
func TestLostAppendIsFoundByProbe(t *testing.T) {
	liveCounted(t, func(_ *testing.T, c *cluster, n *appendCounter) {
		for v := range uint64(8) {
			c.pass(13 * time.Millisecond) // at different times between two heartbeats
			n.deaf.Store(&c.follower(1).id)
			c.write(1, v)
			n.deaf.Store(nil)
			c.untilApplied(v+1, 160*time.Millisecond)
		}
	})
}

// A backup does not wait for a heartbeat.
func TestFreezeSendsCommitIndex(t *testing.T) {
	liveCounted(t, func(_ *testing.T, c *cluster, _ *appendCounter) {
		for v := range uint64(4) {
			c.write(1, v)
			c.freezeAll(v+1, time.Second)
			c.untilApplied(v+1, 3*time.Millisecond)
			c.thawAll(v + 1)
		}
	})
}

// No step of a change of members waits for a heartbeat.
func TestChangeOfMembersSendsCommitIndex(t *testing.T) {
	liveCounted(t, func(t *testing.T, c *cluster, _ *appendCounter) {
		leader, stays := c.leader(1), c.follower(1)
		leader.host.Want(1, []id.ID{leader.id, stays.id})
		c.until("known to the follower", 10*time.Millisecond, func() bool {
			members, err := stays.host.Members(1)
			return err == nil && len(members) == 2
		})
	})
}

// liveCrashable runs a test on three nodes with only this shard, whose disks know what is synced.
func liveCrashable(t *testing.T, shard uint16, test func(*testing.T, *cluster)) {
	t.Helper()
	liveTuned(t, 3, func(m *member, j *journal.Options, _ *replica.Options) {
		m.c.shards, m.fs = []uint16{shard}, vfs.NewCrashableMem()
		j.FS = m.fs
	}, test)
}

// afterPowerLoss opens what a power loss would now leave of the node's disk.
func (m *member) afterPowerLoss(faults journal.Faults) *journal.Store {
	m.c.t.Helper()
	o := journaltest.Options(m.fs.CrashClone(vfs.CrashCloneCfg{}))
	o.Faults = faults
	s, err := journal.OpenStore(o)
	if err != nil {
		m.c.t.Fatal(err)
	}
	m.c.t.Cleanup(func() { _ = s.Close() })
	return s
}

// A log with a change of members is stored with the commit index of the previous change. Otherwise a replica whose state is behind
// could start with the members of two changes ago, whose majority need not overlap with the current one.
func TestChangeOfMembersStoresCommitIndex(t *testing.T) {
	liveCrashable(t, 1, func(t *testing.T, c *cluster) {
		leader := c.nodes[0]
		c.want(c.nodes[:2]...)
		c.pass(200 * time.Millisecond)
		previous := leader.host.Group(1).Last
		c.nodes[1].stop() // so that the next change is not committed
		leader.host.Want(1, ids(c.nodes))
		c.until("in the log", 10*time.Millisecond, func() bool { return leader.host.Group(1).Last > previous })
		if g := leader.afterPowerLoss(journal.Faults{NoCommitClamp: true}).Group(1); g.Last != previous+1 || g.Hard.Commit != previous {
			t.Errorf("the log ends at %d and is committed up to %d, want %d and %d", g.Last, g.Hard.Commit, previous+1, previous)
		}
	})
}

// Each node reads the records of the nodes from its own replica of shard 0, and at a start before the log is applied again. So followers
// apply them without waiting for a heartbeat, and the next sync stores them.
func TestRecordsOfNodesAreAppliedAndStoredAtOnce(t *testing.T) {
	liveCrashable(t, 0, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		c.pass(200 * time.Millisecond)
		records := id.Ref{Kind: id.Shard}
		has := func(s *journal.Store, value byte) bool {
			l, err := s.Load(0, records, none)
			return err == nil && len(l.Rows) == 1 && l.Rows[0].Value[0] == value
		}
		for v := range byte(4) {
			c.propose(0, func(b *journal.Batch) {
				*b = journal.Batch{Entity: records, Rows: []journal.Row{{Sub: journal.SubRows, Rest: []byte("node"), Value: []byte{v}}}}
			})
			index := c.leader(0).host.Group(0).Applied
			for _, m := range c.nodes { // reading the row would write it
				c.until("applied", 3*time.Millisecond, func() bool { return m.host.Group(0).Applied == index })
			}
			c.write(0, uint64(v))
			c.pass(3 * time.Millisecond)
			for _, m := range c.nodes {
				if !has(m.afterPowerLoss(journal.Faults{}), v) {
					t.Fatalf("node %d has lost record %d", m.n, v)
				}
			}
		}
	})
}
