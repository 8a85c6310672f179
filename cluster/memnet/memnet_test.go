package memnet_test

import (
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"parley/cluster/link"
	"parley/cluster/link/linktest"
	"parley/cluster/memnet"
	"parley/engine/id"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func config(o linktest.Options) memnet.Config {
	return memnet.Config{Addr: o.Addr, Handler: o.Handler, Lanes: o.Lanes, QueueBytes: o.QueueBytes, Streams: o.Streams}
}

func TestConformanceInABubble(t *testing.T) {
	play := func(t *testing.T, test func(*testing.T, linktest.Net)) {
		synctest.Test(t, func(t *testing.T) {
			n := memnet.Run(memnet.Options{Seed: 1, Now: time.Now, Shape: memnet.Shape{Delay: time.Millisecond, Jitter: 3 * time.Millisecond}})
			t.Cleanup(n.Close)
			test(t, linktest.Net{Join: func(_ *testing.T, node id.ID, o linktest.Options) linktest.Links { return n.Join(node, config(o)) }})
		})
	}
	linktest.Run(t, play)
	linktest.RunRequests(t, play)
}

// clock is a clock that the test controls.
type clock struct{ now time.Time }

func newClock() *clock { return &clock{time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)} }

func (c *clock) Now() time.Time { return c.now }

// step handles the next event and advances the clock to it.
func (c *clock) step(n *memnet.Net) bool {
	at, ok := n.Next()
	if !ok {
		return false
	}
	if at.After(c.now) {
		c.now = at
	}
	return n.Step()
}

func TestConformanceInSteps(t *testing.T) {
	linktest.Run(t, func(t *testing.T, test func(*testing.T, linktest.Net)) {
		c := newClock()
		n := memnet.New(memnet.Options{Seed: 1, Now: c.Now, Shape: memnet.Shape{Delay: time.Millisecond, Jitter: 3 * time.Millisecond}})
		test(t, linktest.Net{
			Join: func(_ *testing.T, node id.ID, o linktest.Options) linktest.Links { return n.Join(node, config(o)) },
			Step: func() bool { return c.step(n) },
		})
	})
}

var _ linktest.Links = (*link.Links)(nil)
