package replica_test

import (
	"sync/atomic"
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/cluster/replica"
)

// A write counts while it hangs, and its node can hand over its leadership meanwhile.
func TestAHangingWrite(t *testing.T) {
	var hangs [3]atomic.Bool
	tune := func(m *member, j *journal.Options, _ *replica.Options) {
		j.Faults.BeforeCommit = func() {
			if hangs[m.n].Swap(false) {
				m.c.pass(10 * time.Second)
			}
		}
	}
	liveTuned(t, 3, tune, func(t *testing.T, c *cluster) {
		c.want(c.nodes...)
		c.write(1, 0)
		lead := c.leader(1)
		c.pass(time.Second)
		hangs[lead.n].Store(true)
		if err := lead.host.Propose(journal.Proposal{Batch: journal.PurgedBatch(1, lead.opened(1), 1, time.Now())}); err != nil {
			t.Fatal(err)
		}
		c.pass(2 * time.Second)
		if took, wrote := lead.host.TakeWriteTime(); !wrote || took.Round(time.Second) != 2*time.Second {
			t.Errorf("after 2 s: %v, %v", took, wrote)
		}
		next := c.nodes[(lead.n+1)%3]
		if err := lead.host.Transfer(1, next.host.NodeID()); err != nil {
			t.Fatal(err)
		}
		c.until("handed over", time.Second, func() bool { return next.opened(1) != 0 })
		c.pass(10 * time.Second)
		lead.host.TakeWriteTime()
		if took, wrote := lead.host.TakeWriteTime(); wrote {
			t.Errorf("without a write: %v", took)
		}
	})
}
