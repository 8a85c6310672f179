package pushes_test

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/internal/threenodes"
	"parley/actors/pushes"
	"parley/cluster/link"
	"parley/engine/event"
	"parley/engine/id"
)

// lossy reports messages as sent that it drops.
type lossy struct {
	pushes.Links
	mu    sync.Mutex
	count int
	drop  func(n int, to id.ID, msg []byte) bool
}

func (l *lossy) Send(to id.ID, lane link.Lane, msg []byte) bool {
	l.mu.Lock()
	l.count++
	drop := l.drop != nil && l.drop(l.count, to, msg)
	l.mu.Unlock()
	return drop || l.Links.Send(to, lane, msg)
}

// healedWithin is the time from a loss to its repair, if nothing else is lost. A lost subscription takes longest: it is repeated with the
// first heartbeat after 2 s.
const healedWithin = 3500 * time.Millisecond

// Every 50th message is lost in both directions, including heartbeats and the messages that repair a loss.
func TestEveryFiftiethIsLost(t *testing.T) {
	var reliable atomic.Bool
	o := threenodes.Options{Seed: 3, Pushes: func(_ *threenodes.Node, l pushes.Links) pushes.Links {
		return &lossy{Links: l, drop: func(n int, _ id.ID, _ []byte) bool { return n%50 == 0 && !reliable.Load() }}
	}}
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		x.Seed(1)
		talks, recorders := make([]id.Ref, 12), map[*recorder]id.Ref{}
		for i := range talks {
			talks[i] = x.Starts(i)
			for _, follower := range []*threenodes.Node{x, z} {
				e := &recorder{}
				recorders[e] = talks[i]
				follower.Actors.Subscribe(talks[i], e)
			}
		}
		for n := range 40 {
			for i, talk := range talks {
				y.Must(talk, event.Customer(threenodes.ContactRef(i).ID), post(fmt.Sprint(n)))
			}
			time.Sleep(20 * time.Millisecond)
		}
		time.Sleep(time.Second)
		reliable.Store(true)
		time.Sleep(healedWithin)
		for e, talk := range recorders {
			e.check(t)
			want(t, "told last", e.at(), y.Conversation(talk).Seq)
		}
		if metric(t, x, "parley_push_heals_total")+metric(t, z, "parley_push_heals_total") == 0 {
			t.Error("nothing was lost")
		}
	})
}

// The last push is lost, and so is the subscription that follows the next heartbeat.
func TestTheRepairIsLost(t *testing.T) {
	const subscribeKind, eventsKind = 1, 18
	var push, subscription atomic.Bool
	o := threenodes.Options{Seed: 11, Pushes: func(_ *threenodes.Node, l pushes.Links) pushes.Links {
		return &lossy{Links: l, drop: func(_ int, _ id.ID, msg []byte) bool {
			return msg[1] == eventsKind && push.Swap(false) || msg[1] == subscribeKind && subscription.Swap(false)
		}}
	}}
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		e, _, say := one(c)
		time.Sleep(healedWithin) // other subscriptions have found their leaders
		push.Store(true)
		subscription.Store(true)
		say("lost")
		c.Eventually("the subscription is lost", 1100*time.Millisecond, func() bool { return !subscription.Load() })
		want(t, "told", len(e.said()), 0)
		c.Eventually("healed", healedWithin, func() bool { return len(e.said()) == 1 })
		e.check(t)
	})
}

// The last push is lost and nothing follows it. The next heartbeat reveals that. If another push of the shard follows, of
// whatever entity, the gap is found at once.
func TestTheLastOneIsLost(t *testing.T) {
	var armed atomic.Bool
	const eventsKind = 18
	o := threenodes.Options{Seed: 11, Pushes: func(_ *threenodes.Node, l pushes.Links) pushes.Links {
		return &lossy{Links: l, drop: func(_ int, _ id.ID, msg []byte) bool {
			return msg[1] == eventsKind && armed.CompareAndSwap(true, false)
		}}
	}}
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		e, talk, say := one(c)
		x := c.Nodes[0]
		armed.Store(true)
		say("lost")
		time.Sleep(1100 * time.Millisecond)
		want(t, "told by the beat", len(e.said()), 1)
		beside := 2
		for ; beside < 1000; beside++ {
			if r := x.Starts(beside); id.ShardOf(r.Kind, r.ID, id.DefaultShards) == id.ShardOf(talk.Kind, talk.ID, id.DefaultShards) {
				x.Actors.Subscribe(r, &recorder{})
				time.Sleep(1500*time.Millisecond - time.Duration(time.Now().UnixNano())%time.Second) // between two heartbeats
				armed.Store(true)
				say("lost too")
				x.Must(r, event.Customer(threenodes.ContactRef(beside).ID), post("behind it"))
				c.Eventually("told at once", 100*time.Millisecond, func() bool { return len(e.said()) == 2 })
				break
			}
		}
		want(t, "another of the shard", beside < 1000, true)
		if metric(t, x, "parley_push_heals_total") < 2 {
			t.Error("nothing was lost")
		}
		e.check(t)
	})
}

// one is a conversation that z leads and x follows.
func one(c *threenodes.Cluster) (e *recorder, talk id.Ref, say func(text string)) {
	x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
	x.Seed(1)
	talk = x.Starts(1)
	leadOn(c, talk, z)
	e = &recorder{}
	x.Actors.Subscribe(talk, e)
	c.Eventually("opened", time.Second, func() bool { return e.at() > 0 })
	return e, talk, func(text string) { y.Must(talk, event.Customer(threenodes.ContactRef(1).ID), post(text)) }
}

// A leader whose numbers start again in the same term and session is detected by its next heartbeat, and so is a leader that
// has forgotten its subscribers.
func TestNumbersThatGoBack(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 4}, func(c *threenodes.Cluster) {
		e, _, say := one(c)
		x, z := c.Nodes[0], c.Nodes[2]
		for i := range 5 {
			say(fmt.Sprint("before ", i))
		}
		c.Eventually("told", time.Second, func() bool { return len(e.said()) == 5 })
		z.Pushes.Rewind(x.ID)
		say("after numbers went back")
		c.Eventually("healed", 1100*time.Millisecond, func() bool { return len(e.said()) == 6 })
		z.Pushes.Forget(x.ID)
		say("after all was forgotten")
		c.Eventually("healed", 1100*time.Millisecond, func() bool { return len(e.said()) == 7 })
		e.check(t)
		want(t, "opened", e.opened, 1)
	})
}

// For a node that receives nothing, volatile messages are dropped first; they have no numbers. Then pushes are dropped, and
// the node gets them again when it receives.
func TestSlowPeer(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 5}, func(c *threenodes.Cluster) {
		e, talk, say := one(c)
		x, z := c.Nodes[0], c.Nodes[2]
		typing := actors.Volatile{By: event.Customer(threenodes.ContactRef(1).ID), Kind: "typing", On: true}
		c.Nodes[1].Actors.Volatile(talk.ID, typing)
		c.Eventually("typing", time.Second, func() bool { return e.pushed() == 1 })
		z.Pushes.Clog(x.ID, pushes.MaxVolatileBytes+1)
		c.Nodes[1].Actors.Volatile(talk.ID, typing)
		say("behind it")
		c.Eventually("told", time.Second, func() bool { return len(e.said()) == 1 })
		want(t, "pushes", e.pushed(), 1)
		want(t, "healed", metric(t, x, "parley_push_heals_total"), 0)
		z.Pushes.Clog(x.ID, pushes.MaxPushBytes)
		say("not sent")
		time.Sleep(2500 * time.Millisecond)
		want(t, "told while it is slow", len(e.said()), 1)
		if metric(t, z, "parley_push_lost_total") == 0 {
			t.Error("nothing was lost")
		}
		z.Pushes.Unclog(x.ID, pushes.MaxPushBytes+pushes.MaxVolatileBytes+1)
		c.Eventually("healed", 3*time.Second, func() bool { return len(e.said()) == 2 })
		e.check(t)
	})
}

// When a subscriber dies, its subscriptions end. Those of a node that is cut off end within 10 s, and when it is back it gets
// what it missed.
func TestFollowerIsGone(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 6}, func(c *threenodes.Cluster) {
		e, _, say := one(c)
		x, z := c.Nodes[0], c.Nodes[2]
		want(t, "subscriptions", z.Pushes.Subscriptions(x.ID) > 0, true)
		cut := make(chan struct{})
		go func() { c.CutOff(x, 12*time.Second); close(cut) }()
		time.Sleep(11 * time.Second)
		want(t, "subscriptions of one that is cut off", z.Pushes.Subscriptions(x.ID), 0)
		say("while it is cut off")
		<-cut
		c.Eventually("told", 5*time.Second, func() bool { return len(e.said()) == 1 })
		e.check(t)
		x.Kill()
		time.Sleep(time.Second)
		want(t, "subscriptions of one that is dead", z.Pushes.Subscriptions(x.ID), 0)
	})
}

// A subscription of an older session arrives late on an earlier connection. It does not end the newer ones.
func TestLateSubscription(t *testing.T) {
	const subscribeKind = 1
	var late atomic.Pointer[[]byte]
	o := threenodes.Options{Seed: 13, Pushes: func(n *threenodes.Node, l pushes.Links) pushes.Links {
		return &lossy{Links: l, drop: func(_ int, to id.ID, msg []byte) bool {
			if n.Index == 0 && to == n.Nodes[2].ID && msg[1] == subscribeKind {
				late.CompareAndSwap(nil, &msg)
			}
			return false
		}}
	}}
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		e, _, say := one(c)
		x, z := c.Nodes[0], c.Nodes[2]
		c.Net.Break(x.ID, z.ID)
		time.Sleep(3500*time.Millisecond - time.Duration(time.Now().UnixNano())%time.Second) // between two heartbeats
		z.Pushes.Message(x.ID, *late.Load())
		say("at once")
		time.Sleep(50 * time.Millisecond)
		want(t, "told", len(e.said()), 1)
		e.check(t)
	})
}

// The marks of participants reach the leader from any node, and from there every subscriber, also one that comes later or has
// missed them.
func TestMarksEverywhere(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 10}, func(c *threenodes.Cluster) {
		e, talk, say := one(c)
		x, y, z := c.Nodes[0], c.Nodes[1], c.Nodes[2]
		say("read this")
		mark := actors.Volatile{By: event.Customer(threenodes.ContactRef(1).ID), Kind: "marks", DeliveredPub: 2, SeenPub: 2}
		y.Actors.Mark(talk.ID, mark)
		c.Eventually("told", 100*time.Millisecond, func() bool { return e.pushed() == 1 })
		late := &recorder{}
		y.Actors.Subscribe(talk, late)
		c.Eventually("told who came later", time.Second, func() bool { return late.pushed() == 1 })
		z.Pushes.Clog(x.ID, pushes.MaxVolatileBytes+1)
		mark.SeenPub = 3
		y.Actors.Mark(talk.ID, mark)
		time.Sleep(time.Second)
		want(t, "missed", e.pushed(), 1)
		z.Pushes.Forget(x.ID)
		c.Eventually("told again", 2*time.Second, func() bool { return e.pushed() == 2 && e.pushes[1].SeenPub == 3 })
		c.Eventually("kept", 7*time.Second, func() bool {
			for _, m := range z.Conversation(talk).Marks.GetOf() {
				if m.Seen == 3 {
					return true
				}
			}
			return false
		})
		e.check(t)
	})
}

// Volatile messages of a node are accepted only up to a quota. All other messages are not affected.
func TestFloodOfVolatileMessages(t *testing.T) {
	const volatileKind = 4
	var typed atomic.Pointer[[]byte]
	o := threenodes.Options{Seed: 13, Pushes: func(_ *threenodes.Node, l pushes.Links) pushes.Links {
		return &lossy{Links: l, drop: func(_ int, _ id.ID, msg []byte) bool {
			if msg[1] == volatileKind {
				typed.Store(&msg)
			}
			return false
		}}
	}}
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		e, talk, say := one(c)
		y, z := c.Nodes[1], c.Nodes[2]
		y.Actors.Volatile(talk.ID, actors.Volatile{By: event.Customer(threenodes.ContactRef(1).ID), Kind: "typing", On: true, Text: strings.Repeat("x", 8<<10)})
		c.Eventually("typing", time.Second, func() bool { return e.pushed() == 1 })
		for range 5000 {
			z.Pushes.Message(y.ID, *typed.Load())
		}
		say("still here")
		c.Eventually("told", 100*time.Millisecond, func() bool { return len(e.said()) == 1 })
		if n := e.pushed(); n > 600 {
			t.Errorf("%d of 5,000 came through", n)
		}
		if metric(t, z, "parley_push_refused_total") < 4000 {
			t.Error("not counted")
		}
		e.check(t)
	})
}

// Messages that cannot be decoded or are of an unknown kind are counted and change nothing.
func TestBytesThatAreNoMessage(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 7}, func(c *threenodes.Cluster) {
		e, _, say := one(c)
		x, z := c.Nodes[0], c.Nodes[2]
		for n := range 2000 {
			junk := make([]byte, n%64)
			for i := range junk {
				junk[i] = byte(n * (i + 7) >> 3)
			}
			if n%2 == 0 && len(junk) > 1 {
				junk[0], junk[1] = 1, byte(n/2%40)
			}
			x.Pushes.Message(z.ID, junk)
			z.Pushes.Message(x.ID, junk)
		}
		if metric(t, x, "parley_push_refused_total") < 500 {
			t.Error("not counted")
		}
		say("still here")
		c.Eventually("told", 3*time.Second, func() bool { return len(e.said()) == 1 })
		e.check(t)
	})
}
