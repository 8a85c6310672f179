package replica_test

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
	"parley/engine/id"
)

// scrubbed counts the results of comparisons on all running nodes.
func (c *cluster) scrubbed(result string) (n float64) {
	c.t.Helper()
	for _, m := range c.nodes {
		if m.links == nil {
			continue
		}
		families, err := m.reg.Gather()
		if err != nil {
			c.t.Fatal(err)
		}
		for _, f := range families {
			for _, metric := range f.GetMetric() {
				if f.GetName() == "parley_replica_scrubs_total" && metric.GetLabel()[0].GetValue() == result {
					n += metric.GetCounter().GetValue()
				}
			}
		}
	}
	return n
}

// bending makes one node write a changed byte to events of shard 1 from the moment it is told to.
func bending(victim *atomic.Pointer[member]) func(*member, *journal.Options, *replica.Options) {
	return func(m *member, j *journal.Options, o *replica.Options) {
		o.ScrubEvery = 4 * time.Second
		o.Running = func(id.ID) bool { return true }
		j.Faults.Bend = func(shard uint16, _ uint64, data []byte) []byte {
			if shard != 1 || victim.Load() != m {
				return data
			}
			bent := append([]byte(nil), data...)
			bent[0] ^= 1
			return bent
		}
	}
}

// A replica whose rows differ from those of the others ends with the reason, is not opened again, and comes back as a new node
// that copies the data, whether or not it leads.
func TestScrubReplacesTheOddOne(t *testing.T) {
	for _, leads := range []bool{false, true} {
		t.Run(map[bool]string{false: "follower", true: "leader"}[leads], func(t *testing.T) {
			var victim atomic.Pointer[member]
			liveTuned(t, 3, bending(&victim), func(t *testing.T, c *cluster) {
				c.want(c.nodes...)
				c.write(1, 0)
				c.looking(100*time.Millisecond, "all compared", 30*time.Second, func() bool { return c.scrubbed("alike") >= float64(len(liveShards)) })
				odd := c.leader(1)
				if !leads {
					odd = c.nodes[(odd.n+1)%3]
				}
				victim.Store(odd)
				c.write(1, 1)
				c.until("applied by the odd one", time.Second, func() bool {
					l, err := odd.host.Load(1, conv(1), none)
					return err == nil && l.Version == 2
				})
				victim.Store(nil)
				c.looking(100*time.Millisecond, "ended", 30*time.Second, func() bool { return odd.ended.Load() != nil })
				if err := *odd.ended.Load(); !errors.Is(err, replica.ErrUnlike) {
					t.Errorf("ended with %v", err)
				}
				odd.stop()
				for _, m := range c.nodes {
					if m != odd && m.ended.Load() != nil {
						t.Fatalf("node %d ended too: %v", m.n, *m.ended.Load())
					}
				}
				c.write(1, 2)
				if _, err := journal.OpenStore(journaltest.Options(odd.fs)); !errors.Is(err, journal.ErrCondemned) {
					t.Fatalf("opened again: %v", err)
				}
				if err := journal.ClearCondemned(odd.fs, journaltest.Dir); err != nil {
					t.Fatal(err)
				}
				was := odd.id
				odd.start()
				if odd.id == was {
					t.Error("it came back as the same node")
				}
				before := c.scrubbed("alike")
				c.want(c.nodes...)
				c.write(1, 3)
				c.looking(100*time.Millisecond, "all compared again", 40*time.Second, func() bool { return c.scrubbed("alike") >= before+2*float64(len(liveShards)) })
			})
		})
	}
}

// With two replicas it is impossible to know which one is right. The difference is reported, and none is replaced.
func TestScrubOfTwoReplacesNothing(t *testing.T) {
	var victim atomic.Pointer[member]
	liveTuned(t, 2, bending(&victim), func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		victim.Store(c.nodes[1])
		c.write(1, 0)
		c.looking(100*time.Millisecond, "told", 30*time.Second, func() bool { return c.scrubbed("undecided") > 0 })
		c.pass(5 * time.Second)
		for _, m := range c.nodes {
			if m.ended.Load() != nil {
				t.Errorf("node %d ended: %v", m.n, *m.ended.Load())
			}
		}
		c.write(1, 1)
	})
}

// A node that has the only replica of another shard is not replaced.
func TestScrubKeepsTheOnlyCopy(t *testing.T) {
	var victim atomic.Pointer[member]
	liveTuned(t, 3, bending(&victim), func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		only := c.nodes[0]
		for _, m := range c.nodes {
			m.host.Want(2, []id.ID{only.id})
		}
		c.until("one replica of shard 2", 20*time.Second, func() bool {
			got, err := only.host.Members(2)
			return err == nil && len(got) == 1
		})
		victim.Store(only)
		c.write(1, 0)
		c.looking(100*time.Millisecond, "kept", 30*time.Second, func() bool { return c.scrubbed("kept") > 0 })
		if only.ended.Load() != nil {
			t.Errorf("ended: %v", *only.ended.Load())
		}
	})
}

// A member that is down may be lost permanently, so it is no reason to empty a damaged folder.
func TestDamagedFolderIsKeptWhileAnotherNodeIsDown(t *testing.T) {
	var down atomic.Pointer[id.ID]
	down.Store(new(id.ID))
	tune := func(_ *member, _ *journal.Options, o *replica.Options) {
		o.Running = func(node id.ID) bool { return node != *down.Load() }
	}
	liveTuned(t, 3, tune, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		damaged := c.nodes[0]
		down.Store(&c.nodes[2].id)
		if damaged.host.Condemn(journal.ErrCorrupt) {
			t.Error("the folder is condemned, although only one other node runs")
		}
		down.Store(new(id.ID))
		if !damaged.host.Condemn(journal.ErrCorrupt) {
			t.Error("the folder is kept, although both other nodes run")
		}
	})
}

// A folder that is marked as damaged and half emptied is still marked. One that is not marked is not changed.
func TestRenew(t *testing.T) {
	fs := vfs.NewMem()
	s, err := journal.OpenStore(journaltest.Options(fs))
	if err != nil {
		t.Fatal(err)
	}
	node := s.NodeID()
	if err := errors.Join(s.Close(), journal.ClearCondemned(fs, journaltest.Dir)); err != nil {
		t.Fatal(err)
	}
	if s, err = journal.OpenStore(journaltest.Options(fs)); err != nil || s.NodeID() != node {
		t.Fatalf("a good folder was renewed: %v", err)
	}
	if err := s.Condemn("a test says so"); err != nil {
		t.Fatal(err)
	}
	if err := journal.ClearCondemned(fs, journaltest.Dir); !errors.Is(err, journal.ErrLocked) {
		t.Errorf("renewed while it is open: %v", err)
	}
	if err := errors.Join(s.Close(), fs.Remove(journaltest.Dir+"/PARLEY")); err != nil {
		t.Fatal(err)
	}
	if _, err := journal.OpenStore(journaltest.Options(fs)); !errors.Is(err, journal.ErrCondemned) {
		t.Errorf("half emptied: %v", err)
	}
	if err := journal.ClearCondemned(fs, journaltest.Dir); err != nil {
		t.Fatal(err)
	}
	if s, err = journal.OpenStore(journaltest.Options(fs)); err != nil || s.NodeID() == node {
		t.Fatalf("not a new node: %v", err)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}
