package calls_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// talking runs clients that send texts once with a key on some nodes. It counts the results other than success.
func talking(c *threenodes.Cluster, on []*threenodes.Node, within time.Duration) (stop func() (said int, failed map[string]int, longest time.Duration)) {
	var mu sync.Mutex
	failed, said, longest := map[string]int{}, 0, time.Duration(0)
	done := make(chan struct{})
	var clients sync.WaitGroup
	for i, n := range on {
		for target := range loadTargets {
			clients.Go(func() {
				for k := 0; ; k++ {
					select {
					case <-done:
						return
					case <-time.After(time.Duration(testlevel.RaceSize(35, 7)) * time.Millisecond):
					}
					began := time.Now()
					a := n.AskKey(fakeRef(target), event.Customer(numberedID("c", i)), numberedID(fmt.Sprintf("k%d.%d", i, target), k), newText("%d.%d", i, k))
					mu.Lock()
					said++
					longest = max(longest, time.Since(began))
					if a.Err != nil {
						failed[a.Err.Error()]++
					}
					mu.Unlock()
				}
			})
		}
	}
	time.Sleep(within)
	return func() (int, map[string]int, time.Duration) {
		close(done)
		clients.Wait()
		return said, failed, longest
	}
}

// allAt has the fake entities' shards led by one node.
func allAt(c *threenodes.Cluster, n *threenodes.Node) {
	for target := range loadTargets {
		leadOn(c, fakeRef(target), n)
	}
}

// First the leadership moves, then the node drains. No client gets an error, not even those of the drained node.
func TestDrain(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 6, Before: useFakeEntities}, func(c *threenodes.Cluster) {
		a := c.Nodes[0]
		allAt(c, a)
		all := talking(c, c.Nodes[1:], 200*time.Millisecond)
		own := talking(c, []*threenodes.Node{a}, 200*time.Millisecond)
		a.Host.TransferAll()
		c.Eventually("nothing led any more", 5*time.Second, func() bool {
			for s := range uint16(id.DefaultShards) {
				if c.Leader(s) == a {
					return false
				}
			}
			return true
		})
		said, failed, longest := own()
		if len(failed) > 0 || said == 0 || longest > 300*time.Millisecond {
			t.Errorf("the node's own clients: %d said, %v, longest %v", said, failed, longest)
		}
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		if err := a.Actors.Drain(ctx); err != nil {
			t.Error(err)
		}
		if a := a.Ask(fakeRef(0), customer, newText("too late")); a.Err != actors.ErrStopped {
			t.Errorf("asked of a drained node: %v", a.Err)
		}
		a.Stop()
		time.Sleep(500 * time.Millisecond)
		said, failed, longest = all()
		if len(failed) > 0 || said == 0 || longest > 300*time.Millisecond {
			t.Errorf("the others' clients: %d said, %v, longest %v", said, failed, longest)
		}
	})
}

// The leader's node is killed. A command with a key waits for the election, but not longer.
func TestLeaderKilled(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 7, Before: useFakeEntities}, func(c *threenodes.Cluster) {
		allAt(c, c.Nodes[0])
		stop := talking(c, c.Nodes[1:], 200*time.Millisecond)
		c.Nodes[0].Kill()
		time.Sleep(2 * time.Second)
		said, failed, longest := stop()
		if len(failed) > 0 || longest > time.Second {
			t.Errorf("%d said, %v, longest %v", said, failed, longest)
		}
		t.Logf("%d said, longest %v", said, longest)
	})
}

// The leader's node is frozen and its connections stay open. Nobody waits longer than for the election. If votes are split, it
// can take more than 2 s; only commands that waited that long get an unknown outcome.
func TestLeaderFrozen(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 9, Before: useFakeEntities}, func(c *threenodes.Cluster) {
		allAt(c, c.Nodes[0])
		stop := talking(c, c.Nodes[1:], 200*time.Millisecond)
		c.Net.Freeze(c.Nodes[0].ID)
		time.Sleep(3 * time.Second)
		said, failed, longest := stop()
		unknown := failed[actors.ErrUnknown.Error()]
		if len(failed) > min(1, unknown) || unknown > 0 && longest < 2*time.Second || longest > 3*time.Second {
			t.Errorf("%d said, %v, longest %v", said, failed, longest)
		}
		t.Logf("%d said, longest %v", said, longest)
		c.Net.Thaw(c.Nodes[0].ID)
	})
}

// A node cannot reach the leader, or only in one direction, while a third node reaches both. Commands of its clients wait only
// until this is detected, also after the connection is restored, and no client has to repeat a command.
func TestLeaderOutOfSight(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 10, Before: useFakeEntities}, func(c *threenodes.Cluster) {
		a, b := c.Nodes[0], c.Nodes[1]
		allAt(c, a)
		for _, cut := range []struct {
			name string
			cut  func()
			last time.Duration
		}{
			{"the way back", func() { c.Net.Cut(a.ID, b.ID) }, time.Second},
			{"both ways, until the links break", func() { c.Net.CutBoth(a.ID, b.ID) }, 3500 * time.Millisecond},
		} {
			stop := talking(c, []*threenodes.Node{b}, 200*time.Millisecond)
			cut.cut()
			time.Sleep(cut.last)
			c.Net.HealBoth(a.ID, b.ID)
			time.Sleep(cut.last)
			said, failed, longest := stop()
			if len(failed) > 0 || longest > 1200*time.Millisecond || c.LeaderOf(fakeRef(0)) != a {
				t.Errorf("%s: %d said, %v, longest %v", cut.name, said, failed, longest)
			}
			t.Logf("%s: %d said, longest %v", cut.name, said, longest)
			time.Sleep(3 * time.Second) // until both nodes are connected directly again
		}
	})
}

// A node is ready only while every shard has a leader, so not while a majority is down.
func TestReady(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 8, Before: useFakeEntities}, func(c *threenodes.Cluster) {
		ready := func(n *threenodes.Node) error {
			ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
			defer cancel()
			return n.Actors.Ready(ctx)
		}
		c.Nodes[1].Kill()
		c.Settle()
		c.Nodes[2].Kill()
		time.Sleep(3 * time.Second)
		if ready(c.Nodes[0]) == nil {
			t.Error("ready alone")
		}
		c.Nodes[1].Start()
		c.Settle()
		if err := ready(c.Nodes[0]); err != nil {
			t.Error(err)
		}
	})
}
