package replica_test

import (
	"bytes"
	"errors"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
	"parley/engine/id"
)

// fillable gives every node a disk that a test can fill: with low, less than the reserve is free; with full, nothing.
type fillable struct{ low, full [4]atomic.Bool }

func (f *fillable) tune(m *member, j *journal.Options, _ *replica.Options) {
	j.FS = errorfs.Wrap(m.fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		switch op.Kind {
		case errorfs.OpFileWrite, errorfs.OpFileWriteAt, errorfs.OpCreate, errorfs.OpFilePreallocate:
			if f.full[m.n].Load() {
				return syscall.ENOSPC
			}
		}
		return nil
	}))
	j.ReserveBytes = 1000
	j.FreeBytes = func() (int64, error) {
		if f.low[m.n].Load() || f.full[m.n].Load() {
			return 10, nil
		}
		return 1 << 40, nil
	}
}

// disk gives a stopped node a copy of its disk, because the closed database in this process still uses the old one.
func (m *member) disk() {
	m.c.t.Helper()
	fs := vfs.NewMem()
	if _, err := vfs.Clone(m.fs, fs, journaltest.Dir, journaltest.Dir); err != nil {
		m.c.t.Fatal(err)
	}
	m.fs = fs
}

// versions checks that all running nodes have the same events of shard 1 in the end.
func (c *cluster) versions(want uint64) {
	c.t.Helper()
	c.until("the same everywhere", 10*time.Second, func() bool {
		for _, m := range c.nodes {
			if l, err := m.host.Load(1, conv(1), none); err != nil || l.Version != want || uint64(len(l.Events)) != want {
				return false
			}
		}
		return true
	})
}

// With less free space than the reserve, a leader refuses commands before they are queued. A follower continues, because
// others need it for acknowledgements. When there is space again, commands are accepted.
func TestDiskReserve(t *testing.T) {
	var f fillable
	liveTuned(t, 3, f.tune, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		c.write(1, 0)
		lead := c.leader(1)
		other := c.nodes[(lead.n+1)%3]
		f.low[other.n].Store(true)
		c.pass(2 * time.Second)
		c.write(1, 1)
		f.low[lead.n].Store(true)
		c.pass(2 * time.Second)
		b := event(lead.host, conv(1), 2)
		b.Shard, b.Epoch = 1, lead.opened(1)
		if err := lead.host.Propose(journal.Proposal{Batch: b}); !errors.Is(err, journal.ErrDiskFull) {
			t.Errorf("a command: %v", err)
		}
		if _, _, err := lead.host.PutFile(1, conv(1).ID, strings.NewReader("x"), 0); !errors.Is(err, journal.ErrDiskFull) {
			t.Errorf("an upload: %v", err)
		}
		if err := lead.host.Propose(journal.Proposal{Batch: journal.PurgedBatch(1, lead.opened(1), 1, time.Now())}); err != nil {
			t.Errorf("the shard's own batch, which may free space: %v", err)
		}
		if got := c.leader(1); got != lead {
			t.Error("leadership has moved")
		}
		f.low[lead.n].Store(false)
		c.pass(2 * time.Second)
		c.write(1, 2)
		f.low[other.n].Store(false)
		c.versions(3)
	})
}

// A replica without any free space ends at its next write, whether or not it leads. The others continue, no acknowledged data
// is lost, and when there is space again, it rejoins.
func TestDiskFull(t *testing.T) {
	for _, leads := range []bool{false, true} {
		t.Run(map[bool]string{false: "follower", true: "leader"}[leads], func(t *testing.T) {
			var f fillable
			// This does not run in a bubble, because a database that could not write is abandoned with its goroutines.
			c := newCluster(t, 3, f.tune)
			defer c.stop()
			c.want(c.nodes...)
			c.write(1, 0)
			victim := c.leader(1)
			if !leads {
				victim = c.nodes[(victim.n+1)%3]
			}
			f.full[victim.n].Store(true)
			c.fill(victim)
			if err := *victim.ended.Load(); !strings.Contains(err.Error(), "no space left") {
				t.Errorf("ended with %v", err)
			}
			victim.stop()
			c.until("led by another", 5*time.Second, func() bool { return c.leader(1) != nil })
			l, err := c.leader(1).host.Load(1, conv(1), none)
			if err != nil || l.Version == 0 {
				t.Fatalf("what was acknowledged is at version %d: %v", l.Version, err)
			}
			c.write(1, l.Version)
			if _, _, err := c.leader(1).host.PutFile(1, conv(1).ID, bytes.NewReader(content(1)), 0); err != nil {
				t.Errorf("an upload to the two that are left: %v", err)
			}
			f.full[victim.n].Store(false)
			victim.disk()
			victim.start()
			c.write(1, l.Version+1)
			c.versions(l.Version + 2)
		})
	}
}

// fill appends events to all shards until a node whose disk is full has ended.
func (c *cluster) fill(victim *member) {
	c.t.Helper()
	c.until("ended", 10*time.Second, func() bool {
		for _, s := range liveShards {
			if m := c.leader(s); m != nil {
				b := &journal.Batch{Shard: s, Entity: id.Ref{Kind: id.Shard}, Epoch: m.opened(s)}
				_ = m.host.Propose(journal.Proposal{Batch: b}) // by then it may have lost the leadership, or have ended
			}
		}
		return victim.ended.Load() != nil
	})
}
