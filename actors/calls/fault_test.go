package calls_test

import (
	"context"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/calls"
	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
)

var customer = event.Customer(id.ID{1})

// lines returns the log of a fake entity as its node reads it.
func lines(t *testing.T, n *threenodes.Node, target int) (all []string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	for {
		list, err := n.Actors.History(ctx, actors.History{Target: fakeRef(target), After: uint64(len(all)), Limit: 1000})
		if err != nil {
			t.Fatal(err)
		}
		for i := range list {
			all = append(all, list[i].Body.(*textMessage).text)
		}
		if len(list) == 0 {
			return all
		}
	}
}

// An answer is lost. The caller gets an unknown outcome after 2 s, and a repeat with the same key returns what happened.
// Without the check of keys the command would be executed twice.
func TestUnknownThenTheSameKey(t *testing.T) {
	for _, fence := range []bool{true, false} {
		before := func(n *threenodes.Node, o *actornode.Options) {
			useFakeEntities(n, o)
			o.Faults.DedupeOff = !fence
		}
		threenodes.Run(t, threenodes.Options{Seed: 4, Before: before}, func(c *threenodes.Cluster) {
			a, b := c.Nodes[0], c.Nodes[1]
			leadOn(c, fakeRef(1), b)
			key := c.Key()
			c.Net.Cut(b.ID, a.ID)
			c.Net.Cut(c.Nodes[2].ID, a.ID) // otherwise it would come through the third node
			began := time.Now()
			answer := a.AskKey(fakeRef(1), customer, key, newText("hello"))
			took := time.Since(began)
			if answer.Err != actors.ErrUnknown || took < 2*time.Second || took > 2200*time.Millisecond {
				t.Errorf("answered %v after %v", answer.Err, took)
			}
			c.Net.Heal(b.ID, a.ID)
			c.Net.Heal(c.Nodes[2].ID, a.ID)
			c.Settle()
			c.Eventually("answered", 20*time.Second, func() bool { return a.AskKey(fakeRef(1), customer, key, newText("hello")).Err == nil })
			if got := lines(t, c.LeaderOf(fakeRef(1)), 1); (len(got) == 1) != fence {
				t.Errorf("fence %v: done %d times", fence, len(got))
			}
		})
	}
}

// An answer is lost while the connection stays up and the peer answers pings. The peer reports that the call is no longer in
// progress, and the command is repeated with the same key, or the read again.
func TestAnswerLost(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 6, Before: useFakeEntities}, func(c *threenodes.Cluster) {
		a, b := c.Nodes[0], c.Nodes[1]
		leadOn(c, fakeRef(1), b)
		c.Net.Cut(b.ID, a.ID)
		began := time.Now()
		written := a.Begin(fakeRef(1), customer, c.Key(), newText("hello"))
		read := make(chan []string, 1)
		go func() { read <- lines(t, a, 1) }()
		time.Sleep(500 * time.Millisecond)
		c.Net.Heal(b.ID, a.ID)
		if got := <-written; got.Err != nil || got.Refusal != nil {
			t.Errorf("answered %v %v", got.Err, got.Refusal)
		}
		<-read
		if took := time.Since(began); took > 1500*time.Millisecond {
			t.Errorf("answered after %v", took)
		}
		if got := lines(t, b, 1); len(got) != 1 {
			t.Errorf("done %d times", len(got))
		}
	})
}

// Clocks that differ by an hour have no effect.
func TestClocksApart(t *testing.T) {
	ahead := func(n *threenodes.Node) func() time.Time {
		return func() time.Time { return time.Now().Add(time.Duration(n.Index) * time.Hour) }
	}
	o := threenodes.Options{Seed: 5,
		Before: func(n *threenodes.Node, o *actornode.Options) { useFakeEntities(n, o); o.Now = ahead(n) },
		Calls:  func(n *threenodes.Node, o *calls.Options) { o.Now = ahead(n) },
	}
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		for _, to := range c.Nodes {
			leadOn(c, fakeRef(1), to)
			for _, from := range c.Nodes {
				began := time.Now()
				if a := from.Ask(fakeRef(1), customer, newText("hello")); a.Err != nil || time.Since(began) > time.Second {
					t.Errorf("asked on %d, led by %d: %v after %v", from.Index, to.Index, a.Err, time.Since(began))
				}
			}
		}
	})
}
