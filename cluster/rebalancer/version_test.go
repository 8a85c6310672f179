package rebalancer_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/rebalancer"
)

// upgrade stops a node and starts it with another version.
func (n *node) upgrade(newest int) {
	n.kill()
	n.newest = newest
	n.start()
}

func (n *node) raise(order rebalancer.VersionRaise) (rebalancer.VersionRaise, error) {
	leader, _ := n.host.Leader(0)
	return n.rebalancer.AskRaise(context.Background(), n.asks, leader, order)
}

// A cluster starts with the version of its first node, accepts nodes of the next one, and can be raised when all nodes support
// it.
func TestVersionIsRaisedOnce(t *testing.T) {
	inBubble(t, func(w *world) {
		a := w.addNewest("a", 3)
		w.until("version 3 from the start", 10*time.Second, func() bool { return w.Version() == 3 })
		b, c := w.addNewest("b", 3), w.addNewest("c", 4)
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
		held := func(by *node, order rebalancer.VersionRaise, who string) {
			t.Helper()
			if _, err := by.raise(order); err == nil || !strings.Contains(err.Error(), who) {
				t.Errorf("raised while held back: %v", err)
			}
		}
		held(b, rebalancer.VersionRaise{}, "b supports 3")
		b.upgrade(4)
		a.kill()
		w.pass(10 * time.Second)
		held(b, rebalancer.VersionRaise{}, "a supports 3 and is gone")
		for _, by := range []*node{b, c} { // either of them may have to ask the other
			done, err := by.raise(rebalancer.VersionRaise{WithoutGone: true})
			switch {
			case by == b && (err != nil || done.From != 3 || done.To != 4):
				t.Errorf("raised %+v, %v", done, err)
			case by == c && err == nil:
				t.Error("raised twice")
			}
		}
		a.start()
		w.until("a hears that it is too old", 10*time.Second, a.older.Load)
		w.pass(20 * time.Second)
		if n := a.leads(); n > 0 {
			t.Errorf("a node older than the cluster's version leads %d shards", n)
		}
		a.upgrade(4)
		w.until("on three nodes of the new version", time.Minute, func() bool { return w.settled(a, b, c) })

		w.mu.Lock()
		w.version = 0 // all nodes that knew the version are gone, but the log has it
		w.mu.Unlock()
		w.until("read from the log", 10*time.Second, func() bool { return w.Version() == 4 })
		if v := rebalancer.VersionIn(a.host.Load); v != 4 {
			t.Errorf("the store says %d", v)
		}
		for _, n := range []*node{a, c} {
			n.stop()
			o := journaltest.Options(n.fs)
			o.Newest = 3
			if _, err := journal.OpenStore(o); !errors.Is(err, journal.ErrNewer) {
				t.Errorf("a program of version 3 opens the folder of %s: %v", n.name, err)
			}
		}
	})
}

// A shard in which a newer parley has written events is led by a node that supports them and stays there. If there is none,
// the leader does not change.
func TestUnsupportedShardMovesToANewerNode(t *testing.T) {
	inBubble(t, func(w *world) {
		a := w.addNewest("a", 3)
		w.until("led by the first", 5*time.Second, func() bool { return a.leads() == held })
		b, c := w.addNewest("b", 3), w.addNewest("c", 3)
		w.until("on three nodes", time.Minute, func() bool { return w.settled(a, b, c) })
		const shard = 0
		all := []*node{a, b, c} // ids are random; with so few shards, any of the three may lead none
		i := slices.IndexFunc(all, func(n *node) bool { return n.host.Term(shard) != 0 })
		a, b, c = all[i], all[(i+1)%3], all[(i+2)%3]
		a.kill()
		a.beyond = func() (all []rebalancer.UnsupportedEntity) {
			if a.host.Term(shard) != 0 {
				all = append(all, rebalancer.UnsupportedEntity{Shard: shard, Version: 4})
			}
			return all
		}
		a.start()
		w.until("as before", time.Minute, func() bool { return w.settled(a, b, c) })
		w.pass(30 * time.Second)
		if a.host.Term(shard) == 0 {
			t.Error("handed to a node that knows no more")
		}
		s := c.rebalancer.Status(context.Background(), c.asks)
		if len(s.Closed) != 1 || s.Closed[0].Node != a.name {
			t.Errorf("closed: %+v", s.Closed)
		}
		c.upgrade(4)
		w.until("led by the newer", 20*time.Second, func() bool { return c.host.Term(shard) != 0 })
		w.pass(30 * time.Second)
		if c.host.Term(shard) == 0 {
			t.Error("it was handed back")
		}
		if s := c.rebalancer.Status(context.Background(), c.asks); len(s.Closed) != 0 {
			t.Errorf("closed: %+v", s.Closed)
		}
		c.kill() // the only leader that supports them dies; no other node leads the shard for long
		w.until("elected", 10*time.Second, func() bool { return a.host.Term(shard) != 0 || b.host.Term(shard) != 0 })
		c.start()
		a.upgrade(4)
		b.upgrade(4)
		w.until("all upgraded", time.Minute, func() bool { return w.settled(a, b, c) })
	})
}
