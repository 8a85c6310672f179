package replica_test

import (
	"bytes"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/cluster/replica"
	"parley/engine/id"
)

// traffic counts the buffers of all nodes.
type traffic struct {
	pulses, others atomic.Int64
	older          atomic.Pointer[id.ID] // a node that neither sends nor reads pulses, like a release without quiet groups
}

type countedTransport struct {
	replica.Transport
	of   *traffic
	from *member
}

func (c countedTransport) Send(to id.ID, b []byte) bool {
	if !bytes.HasPrefix(b[5:], []byte{0xff, 0xff}) {
		c.of.others.Add(1)
		return c.Transport.Send(to, b)
	}
	if older := c.of.older.Load(); older != nil && (*older == to || *older == c.from.id) {
		return true
	}
	c.of.pulses.Add(1)
	return c.Transport.Send(to, b)
}

// untilQuiet waits for a second in which nothing but pulses is sent.
func (tr *traffic) untilQuiet(c *cluster) {
	c.t.Helper()
	last := int64(-1)
	c.looking(time.Second, "quiet", 5*time.Second, func() bool {
		before := last
		last = tr.others.Load()
		return last == before
	})
}

// liveQuiet runs a test on three nodes whose groups have one event and are quiet.
func liveQuiet(t *testing.T, test func(*testing.T, *cluster, *traffic)) {
	t.Helper()
	tr := &traffic{}
	count := func(m *member, _ *journal.Options, o *replica.Options) {
		o.Transport = countedTransport{o.Transport, tr, m}
	}
	liveTuned(t, 3, count, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		for _, s := range liveShards {
			c.write(s, 0)
		}
		tr.untilQuiet(c)
		test(t, c, tr)
	})
}

// follower returns a node that does not lead a shard.
func (c *cluster) follower(shard uint16) *member {
	return c.nodes[(c.leader(shard).n+1)%len(c.nodes)]
}

// Quiet groups keep their leader with five messages a second between two nodes, and their followers count as active.
func TestQuietGroupsSendOnlyPulses(t *testing.T) {
	liveQuiet(t, func(t *testing.T, c *cluster, tr *traffic) {
		leader := c.leader(1)
		term, pulses, others := leader.opened(1), tr.pulses.Load(), tr.others.Load()
		c.pass(time.Minute)
		if p, o := tr.pulses.Load()-pulses, tr.others.Load()-others; p > 4*5*61 || o != 0 {
			t.Errorf("%d pulses and %d other buffers in a minute", p, o)
		}
		if leader.opened(1) != term {
			t.Errorf("term %d became %d", term, leader.opened(1))
		}
		p, ok := leader.host.Progress(1)
		if !ok || slices.ContainsFunc(p.Replicas, func(r replica.ReplicaProgress) bool { return !r.Active || r.Lag > 0 }) {
			t.Errorf("progress: %+v", p)
		}
		if err := leader.host.Transfer(1, id.ID{}); err != nil {
			t.Fatal(err)
		}
		c.until("handed over", 50*time.Millisecond, func() bool { l := c.leader(1); return l != nil && l != leader })
		c.write(1, 1)
		tr.untilQuiet(c)
	})
}

// The frozen leader of a quiet group is replaced as fast as that of a busy one, and answers no read when it continues.
func TestFrozenLeaderOfQuietGroup(t *testing.T) {
	liveQuiet(t, func(t *testing.T, c *cluster, tr *traffic) {
		var took []time.Duration
		for round := range uint64(15) {
			c.pass(time.Duration(round) * 13 * time.Millisecond) // at different times between two pulses
			victim := c.leader(1)
			term := victim.opened(1)
			c.net.Freeze(victim.id)
			took = append(took, c.looking(10*time.Millisecond, "led by another", 8*time.Second, func() bool {
				return slices.ContainsFunc(c.nodes, func(m *member) bool { return m != victim && m.opened(1) != 0 })
			}))
			read := make(chan error, 1)
			victim.host.ReadIndex(1, term, func(err error) { read <- err })
			c.net.Thaw(victim.id)
			if err := <-read; err == nil {
				t.Error("the old leader has answered a read")
			}
			c.write(1, round+1)
			tr.untilQuiet(c)
		}
		slices.Sort(took)
		t.Logf("led by another after %v", took)
		// Elections begin after 0.5 to 1 s. Single ones take longer, because votes are split.
		if median := took[len(took)/2]; median > time.Second {
			t.Errorf("led by another after %v", took)
		}
	})
}

// The leader of a quiet group ends its term when it is cut off, although nobody asks it anything.
func TestCutOffLeaderOfQuietGroup(t *testing.T) {
	liveQuiet(t, func(_ *testing.T, c *cluster, _ *traffic) {
		old := c.leader(1)
		for _, m := range c.nodes {
			if m != old {
				c.net.Cut(m.id, old.id)
			}
		}
		c.until("stepped down", 1600*time.Millisecond, func() bool { return old.opened(1) == 0 })
	})
}

// A change of members that was lost with its leader's term, and is not wanted any more, does not keep the group awake.
func TestGroupIsQuietAfterLostChange(t *testing.T) {
	liveQuiet(t, func(t *testing.T, c *cluster, tr *traffic) {
		old := c.leader(1)
		others := slices.DeleteFunc(slices.Clone(c.nodes), func(m *member) bool { return m == old })
		for _, m := range others {
			c.net.CutBoth(old.id, m.id)
		}
		old.host.Want(1, ids([]*member{old, others[0]}))
		c.until("led by another", 5*time.Second, func() bool { l := c.leader(1); return l != nil && old.opened(1) == 0 })
		old.host.Want(1, nil)
		for _, m := range others {
			c.net.HealBoth(old.id, m.id)
		}
		c.write(1, 1)
		c.until("led again", 5*time.Second, func() bool {
			if l := c.leader(1); l != nil && l != old {
				_ = l.host.Transfer(1, old.id) // fails until the old leader has caught up
			}
			return old.opened(1) != 0
		})
		c.pass(10 * time.Second)
		tr.untilQuiet(c)
	})
}

// A follower that restarts finds the leader of a quiet group and gets what it has missed, without an election.
func TestFollowerOfQuietGroupRestarts(t *testing.T) {
	liveQuiet(t, func(t *testing.T, c *cluster, tr *traffic) {
		leader, follower := c.leader(1), c.follower(1)
		term := leader.opened(1)
		for version := uint64(1); version <= 2; version++ {
			follower.stop()
			if version == 2 {
				c.write(1, 1)
				c.pass(5 * time.Second)
			}
			follower.start()
			c.until("caught up", 500*time.Millisecond, func() bool {
				known, _ := follower.host.Leader(1)
				l, err := follower.host.Load(1, conv(1), none)
				return known == leader.id && err == nil && l.Version == version
			})
			tr.untilQuiet(c)
		}
		if leader.opened(1) != term {
			t.Errorf("term %d became %d", term, leader.opened(1))
		}
	})
}

// A group with a replica on an older release keeps its heartbeats and its leader, whichever role that replica has.
func TestGroupWithOlderReleaseStaysAwake(t *testing.T) {
	liveQuiet(t, func(t *testing.T, c *cluster, tr *traffic) {
		leader := c.leader(1)
		term := leader.opened(1)
		for i, older := range []*member{c.follower(1), leader} {
			for _, s := range liveShards {
				c.write(s, uint64(1+i))
			}
			tr.older.Store(&older.id)
			c.pass(5 * time.Second)
			before := tr.others.Load()
			c.pass(time.Second)
			if sent := tr.others.Load() - before; sent < 30 || leader.opened(1) != term {
				t.Errorf("%d buffers in a second; term %d became %d", sent, term, leader.opened(1))
			}
		}
	})
}
