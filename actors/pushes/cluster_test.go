package pushes_test

import (
	"sync"

	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
)

// A subscriber on one node receives the events of an entity that another node leads, also after a third node takes over.
func TestFollowedOnOneNodeLedOnAnother(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 1}, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		x.Seed(1)
		talk := x.Starts(1)
		leadOn(c, talk, z)
		e := &recorder{}
		cancel := x.Actors.Subscribe(talk, e)
		c.Eventually("opened", time.Second, func() bool { return e.at() > 0 })
		customer := event.Customer(threenodes.ContactRef(1).ID)
		for i := range 5 {
			y.Must(talk, customer, post(fmt.Sprint("message ", i)))
		}
		c.Eventually("told", 100*time.Millisecond, func() bool { return len(e.said()) == 5 })
		z.Kill()
		start := time.Now()
		y.Must(talk, customer, post("after"))
		c.Eventually("told after the leader died", 2*time.Second, func() bool { return len(e.said()) == 6 })
		t.Log("heard after ", time.Since(start))
		e.check(t)
		want(t, "opened", e.opened, 1)
		cancel()
	})
}

// Two nodes cannot reach each other, but a third one reaches both. A customer on one of them writes and receives events of a
// conversation that the other one leads, within a second of the cut, and without a gap or a repetition before, during and
// after it.
func TestFollowedOutOfSight(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 12}, func(c *threenodes.Cluster) {
		e, talk, _ := one(c)
		x, z := c.Nodes[0], c.Nodes[2]
		customer := event.Customer(threenodes.ContactRef(1).ID)
		n := 0
		says := func(within time.Duration) {
			t.Helper()
			began := time.Now()
			x.Must(talk, customer, post(fmt.Sprint("message ", n)))
			n++
			c.Eventually("told", within, func() bool { return len(e.said()) == n })
			if took := time.Since(began); took > within {
				t.Errorf("acknowledged and told after %v", took)
			}
		}
		for range 2 {
			says(100 * time.Millisecond)
			c.Net.CutBoth(x.ID, z.ID)
			says(1200 * time.Millisecond)
			for range 50 {
				says(300 * time.Millisecond) // soon after it, each side may detect once more that it has missed something
				time.Sleep(100 * time.Millisecond)
			}
			c.Net.HealBoth(x.ID, z.ID)
			for range 50 {
				says(300 * time.Millisecond)
				time.Sleep(100 * time.Millisecond)
			}
		}
		e.check(t)
		want(t, "opened", e.opened, 1)
	})
}

// name changes the name of the centre through a node.
func name(n *threenodes.Node, to string) actors.Answer {
	s := proto.CloneOf(n.Actors.Config().Settings)
	if s == nil {
		s = &centre.Settings{}
	}
	s.Name = to
	return n.Ask(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: s}})
}

// A change of the configuration reaches every node at once, whichever node makes it and whichever leads shard 0. The node that
// made it answers only when it has the new version. Versions never go back.
func TestConfigurationEverywhere(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 2}, func(c *threenodes.Cluster) {
		c.Lead(0, c.Nodes[2])
		x := c.Nodes[0]
		var mu sync.Mutex
		var last uint64
		x.Actors.OnConfig(func(now *centre.Config) {
			mu.Lock()
			defer mu.Unlock()
			if now.Version <= last {
				t.Errorf("version %d after %d", now.Version, last)
			}
			last = now.Version
		})
		x.Seed(3)
		for round := range 4 {
			by := c.Nodes[round%2]
			to := fmt.Sprint("shop ", round)
			if a := name(by, to); a.Err != nil || a.Refusal != nil {
				t.Fatal(a.Err, a.Refusal)
			}
			want(t, "where it was answered", by.Actors.Config().Settings.Name, to)
			c.Eventually("everywhere", 100*time.Millisecond, func() bool {
				for _, n := range c.Nodes {
					if !n.Down() && n.Actors.Config().Settings.GetName() != to {
						return false
					}
				}
				return true
			})
			if round == 1 {
				c.Nodes[2].Kill()
				c.Settle()
			}
		}
		reads := metric(t, c.Nodes[0], "parley_push_refused_total")
		want(t, "refused", reads, 0)
	})
}
