package detour_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/cluster/link"
	"parley/engine/id"
)

// soon is the longest time until two nodes that cannot reach each other communicate through a third one.
const soon = 900 * time.Millisecond

// Two nodes cannot reach each other, but a third one reaches both. They communicate through it, and directly again when their
// connection works.
func TestByAThird(t *testing.T) {
	play(t, 3, func(c *cluster) {
		a, b, third := c.nodes[0], c.nodes[1], c.nodes[2]
		a.reaches(b, link.Command, "straight")
		a.news()
		b.news()
		third.news()
		c.net.CutBoth(a.id, b.id)
		pass(soon)
		a.wants("down 2", "up 2")
		b.wants("down 1", "up 1")
		if by := a.Relayed(); len(by) != 1 || by[b.id] != third.id {
			t.Errorf("detours: %v", by)
		}
		for _, lane := range []link.Lane{link.Command, link.Push} {
			a.reaches(b, lane, "round")
			b.reaches(a, lane, "and back")
		}
		pass(10 * time.Second) // meanwhile the links close, without an effect
		a.reaches(b, link.Command, "still")
		for i := range 500 {
			a.Send(b.id, link.Command, fmt.Append(nil, i))
		}
		pass(10 * time.Millisecond)
		for i, got := range b.hears() {
			if want := fmt.Sprintf("1 command %d", i); got != want {
				t.Fatalf("heard %q, want %q", got, want)
			}
		}
		c.net.HealBoth(a.id, b.id)
		pass(5 * time.Second)
		a.wants("down 2", "up 2")
		b.wants("down 1", "up 1")
		third.wants()
		passed := third.metric("parley_detour_messages_total")
		a.reaches(b, link.Command, "straight again")
		if passed < 505 || passed != third.metric("parley_detour_messages_total") || a.metric("parley_detour_peers") != 0 {
			t.Errorf("%v messages passed on, %v at the end", passed, third.metric("parley_detour_messages_total"))
		}
	})
}

// A cut is detected in time whenever it happens between two of the rarer beats of a healthy cluster.
func TestCutBetweenCalmBeats(t *testing.T) {
	for after := 10 * time.Millisecond; after < 200*time.Millisecond; after += 60 * time.Millisecond {
		play(t, 3, func(c *cluster) {
			a, b := c.nodes[0], c.nodes[1]
			pass(5*time.Second + after)
			c.net.CutBoth(a.id, b.id)
			pass(soon)
			if len(a.Relayed()) != 1 || len(b.Relayed()) != 1 {
				c.t.Errorf("cut %v after a beat: detours %v and %v", after, a.Relayed(), b.Relayed())
			}
		})
	}
}

// The connection fails in one direction. The links stay open and half of the messages are lost. Both directions then use the
// third node.
func TestOneWayCut(t *testing.T) {
	play(t, 3, func(c *cluster) {
		a, b := c.nodes[0], c.nodes[1]
		a.news()
		b.news()
		c.net.Cut(a.id, b.id)
		pass(soon + 200*time.Millisecond)
		a.wants("down 2", "up 2")
		b.wants("down 1", "up 1")
		a.reaches(b, link.Command, "round")
		b.reaches(a, link.Push, "and back")
	})
}

// The side that detects the fault later answers on the path that the other side uses.
func TestAnsweredOnTheSameWay(t *testing.T) {
	play(t, 3, func(c *cluster) {
		a, b := c.nodes[0], c.nodes[1]
		a.news()
		b.news()
		c.net.CutBoth(a.id, b.id)
		for len(a.news()) == 0 && len(b.news()) == 0 {
			pass(time.Millisecond)
		}
		pass(time.Millisecond) // it has informed the others by then
		if a.metric("parley_detour_peers") == 0 {
			a, b = b, a
		}
		a.reaches(b, link.Command, "round")
		b.reaches(a, link.Command, "and back")
	})
}

// A node that is dead, frozen or cut off is unreachable for all others. It is reported down as the links report it, without a
// relay.
func TestSilentForAll(t *testing.T) {
	for name, fault := range map[string]func(*cluster, *node){
		"dead":    func(_ *cluster, n *node) { n.end() },
		"frozen":  func(c *cluster, n *node) { c.net.Freeze(n.id) },
		"cut off": func(c *cluster, n *node) { c.net.CutBoth(n.id, c.nodes[0].id); c.net.CutBoth(n.id, c.nodes[2].id) },
	} {
		t.Run(name, func(t *testing.T) {
			play(t, 3, func(c *cluster) {
				a, b, third := c.nodes[0], c.nodes[1], c.nodes[2]
				a.news()
				third.news()
				fault(c, b)
				if name == "dead" {
					pass(10 * time.Millisecond)
					a.wants("down 2")
					third.wants("down 2")
					pass(20 * time.Second)
					a.wants()
					third.wants()
					c.nodes = slices.Delete(c.nodes, 1, 2)
					return
				}
				pass(20 * time.Second)
				a.wants("down 2")
				third.wants("down 2")
			})
		})
	}
}

// The third node freezes, which its links detect only after 13 s. If there is another node, it becomes the relay. Otherwise
// the two nodes are down for each other within 2 s, as without a relay.
func TestThirdFreezes(t *testing.T) {
	for count := 3; count <= 4; count++ {
		play(t, count, func(c *cluster) {
			a, b := c.nodes[0], c.nodes[1]
			c.net.CutBoth(a.id, b.id)
			pass(5 * time.Second)
			a.news()
			third := c.nodes[2]
			if count == 4 && third.metric("parley_detour_messages_total") == 0 {
				a.reaches(b, link.Command, "by whom?")
				if third.metric("parley_detour_messages_total") == 0 {
					third = c.nodes[3]
				}
			}
			c.net.Freeze(third.id)
			pass(2 * time.Second)
			if count == 3 {
				a.wants("down 2")
				return
			}
			a.wants("down 2", "up 2")
			a.reaches(b, link.Command, "by the other")
		})
	}
}

// The third node dies. This is detected at once, and another relay is found.
func TestThirdDies(t *testing.T) {
	play(t, 3, func(c *cluster) {
		a, b, third := c.nodes[0], c.nodes[1], c.nodes[2]
		c.net.CutBoth(a.id, b.id)
		pass(5 * time.Second)
		a.news()
		third.end()
		pass(10 * time.Millisecond)
		if told := a.news(); len(told) != 2 || !slices.Contains(told, "down 2") || !slices.Contains(told, "down 3") {
			t.Errorf("told %q", told)
		}
		c.nodes = c.nodes[:2]
		c.join(4, detours)
		pass(time.Second)
		a.reaches(b, link.Command, "by the new one")
	})
}

// A frozen third node is no reason to change a working path, and neither are links that are all slow.
func TestNobodyLeavesAGoodWay(t *testing.T) {
	play(t, 4, func(c *cluster) {
		a, b := c.nodes[0], c.nodes[1]
		a.news()
		b.news()
		c.net.Freeze(c.nodes[2].id)
		pass(10 * time.Second)
		c.net.Thaw(c.nodes[2].id)
		for _, pause := range []time.Duration{300, 700, 2000} { // shorter than the time after which links close
			c.net.Freeze(a.id)
			pass(pause * time.Millisecond)
			c.net.Thaw(a.id)
			pass(time.Second)
		}
		a.wants()
		b.wants()
	})
}

// An older parley does not know relayed messages. It is neither a relay nor reached through one.
func TestOlderParley(t *testing.T) {
	for number := byte(1); number <= 3; number++ {
		play(t, 0, func(c *cluster) {
			for i := byte(1); i <= 3; i++ {
				lanes := detours
				if i == number {
					lanes = older
				}
				c.join(i, lanes)
			}
			pass(time.Second)
			a, b := c.nodes[0], c.nodes[1]
			a.reaches(b, link.Command, "straight")
			a.news()
			c.net.CutBoth(a.id, b.id)
			pass(5 * time.Second)
			a.wants("down 2")
			c.net.HealBoth(a.id, b.id)
			pass(5 * time.Second)
			a.wants("up 2")
		})
	}
}

// A node goes back to an older parley, which the others detect a second later. It is no longer used as a relay.
func TestBackToAnOlderParley(t *testing.T) {
	play(t, 3, func(c *cluster) {
		a, third := c.nodes[0], c.nodes[2]
		c.nodes[1].end()
		c.nodes = []*node{a, third}
		pass(time.Second)
		c.net.CutBoth(third.id, name(2))
		b := c.join(2, older)
		pass(time.Second)
		c.net.HealBoth(third.id, b.id)
		a.news()
		pass(10 * time.Second)
		a.wants()
		a.reaches(b, link.Command, "straight")
	})
}

// A node starts while another one cannot reach it.
func TestJoinedBehindACut(t *testing.T) {
	play(t, 2, func(c *cluster) {
		a := c.nodes[0]
		c.net.CutBoth(a.id, name(3))
		b := c.join(3, detours)
		pass(1500 * time.Millisecond)
		a.reaches(b, link.Command, "welcome")
		a.news()
		a.RemovePeer(b.id)
		a.wants("down 3")
		b.Send(a.id, link.Command, []byte("of a node that is no member any more"))
		pass(10 * time.Millisecond)
		if heard := a.hears(); len(heard) > 0 || a.metric("parley_detour_refused_total") == 0 {
			t.Errorf("heard %q", heard)
		}
	})
}

// Relayed messages of an unknown kind, or from and to unknown nodes, are counted and ignored.
func TestRefused(t *testing.T) {
	play(t, 3, func(c *cluster) {
		a, b := c.nodes[0], c.nodes[1]
		envelope := func(kind byte, who id.ID, lane link.Lane) []byte {
			return append(append([]byte{1, kind}, who[:]...), byte(lane), 'x')
		}
		const toPass, passed = 2, 3
		bad := [][]byte{
			{}, {1}, {2, 1}, {1, 99, 1, 2, 3}, {1, 1, 0xff}, {1, toPass, 1}, {1, passed, 1},
			envelope(toPass, name(3), link.Raft), envelope(toPass, name(3), link.Detour), envelope(passed, name(3), link.Raft),
			envelope(toPass, name(9), link.Command), envelope(toPass, b.id, link.Command), envelope(passed, name(9), link.Command),
			envelope(passed, a.id, link.Command), envelope(passed, b.id, link.Command),
		}
		for _, msg := range bad {
			a.links.Send(b.id, link.Detour, msg)
		}
		pass(10 * time.Millisecond)
		if n, heard := b.metric("parley_detour_refused_total"), b.hears(); n != float64(len(bad)) || len(heard) > 0 {
			t.Errorf("%v of %d refused, heard %q", n, len(bad), heard)
		}
		a.reaches(b, link.Command, "still here")
	})
}

// Messages over a direct link need no copy and no allocation.
func TestStraightCostsNothing(t *testing.T) {
	play(t, 1, func(c *cluster) {
		a, msg := c.nodes[0], []byte("hello")
		if n := testing.AllocsPerRun(100, func() { a.Send(name(2), link.Command, msg) }); n > 0 {
			t.Errorf("%v allocations", n)
		}
	})
}
