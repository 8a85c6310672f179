package clientshare_test

import (
	"log/slog"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"parley/node/clientshare"
)

// route returns the node at which a client arrives that one node has sent to another.
type route func(c *cluster, from, to int) int

func direct(_ *cluster, _, to int) int    { return to }
func sticky(_ *cluster, from, _ int) int  { return from }
func roundRobin(c *cluster, _, _ int) int { return c.moves % len(c.loads) }
func random(c *cluster, _, _ int) int     { return c.rand.IntN(len(c.loads)) }

// cluster simulates nodes that all plan at the same moment, from the same counts.
type cluster struct {
	loads    []clientshare.Load
	planners []*clientshare.Planner
	due      []time.Time
	route    route
	rand     *rand.Rand
	now      time.Time
	moves    int
	batch    int // the largest plan
}

func newCluster(seed uint64, r route, clients ...int) *cluster {
	c := &cluster{route: r, rand: rand.New(rand.NewPCG(seed, 1)), now: time.Unix(0, 0)}
	for _, n := range clients {
		c.add(n)
	}
	return c
}

func (c *cluster) add(clients int) {
	run := c.rand.Uint64()
	c.loads = append(c.loads, clientshare.Load{Run: run, URL: strconv.Itoa(len(c.loads)), Clients: clients, Capacity: 1e4})
	c.planners = append(c.planners, clientshare.New(run, slog.New(slog.DiscardHandler)))
	c.due = append(c.due, c.now.Add(c.planners[0].Interval()))
}

// pass lets time pass, and returns the number of moves in it.
func (c *cluster) pass(d time.Duration) int {
	before := c.moves
	for range d / time.Second {
		c.now = c.now.Add(time.Second)
		seen := slices.Clone(c.loads)
		for i, p := range c.planners {
			if c.now.Before(c.due[i]) {
				continue
			}
			if seen[i].Clients < clientshare.MinClients {
				p.Hold()
			} else if plan := p.Plan(c.now, seen[i], slices.Concat(seen[:i], seen[i+1:])); len(plan) > 0 {
				c.send(i, plan)
				p.Moved(len(plan))
			}
			c.due[i] = c.now.Add(p.Interval())
		}
	}
	return c.moves - before
}

func (c *cluster) send(from int, plan []string) {
	c.batch = max(c.batch, len(plan))
	for _, url := range plan {
		to, _ := strconv.Atoi(url)
		c.moves++
		c.loads[from].Clients--
		c.loads[c.route(c, from, to)].Clients++
	}
}

func (c *cluster) clients() (all []int) {
	for _, l := range c.loads {
		all = append(all, l.Clients)
	}
	return all
}

// even reports whether all nodes are within 20 % of the mean.
func (c *cluster) even() bool {
	var mean float64
	for _, n := range c.clients() {
		mean += float64(n) / float64(len(c.loads))
	}
	return !slices.ContainsFunc(c.clients(), func(n int) bool { return math.Abs(float64(n)-mean) > 0.2*mean })
}

func TestSharesBecomeEven(t *testing.T) {
	tests := []struct {
		name    string
		route   route
		clients []int
		within  time.Duration
	}{
		{"a rolling restart", direct, []int{75, 45, 0}, 30 * time.Second},
		{"one to three", direct, []int{500, 0, 0}, 30 * time.Second},
		{"three to six", direct, []int{40, 40, 40, 0, 0, 0}, 30 * time.Second},
		{"nine to ten", direct, append(slices.Repeat([]int{50}, 9), 0), 30 * time.Second},
		{"10,000 from one to six", direct, []int{10_000, 0, 0, 0, 0, 0}, 5 * time.Minute},
		{"round robin after a rolling restart", roundRobin, []int{75, 45, 0}, 30 * time.Second},
		{"round robin from one to three", roundRobin, []int{300, 0, 0}, 30 * time.Second},
		{"round robin from three to six", roundRobin, []int{100, 100, 100, 0, 0, 0}, 30 * time.Second},
		{"round robin with 10,000", roundRobin, []int{10_000, 0, 0}, 5 * time.Minute},
		{"a random balancer", random, []int{3400, 3300, 3300, 0, 0, 0}, 5 * time.Minute},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			for seed := range uint64(20) {
				c := newCluster(seed, tt.route, tt.clients...)
				c.pass(tt.within)
				if !c.even() || c.batch > 50 {
					t.Fatalf("seed %d: clients %v, up to %d moves in a second", seed, c.clients(), c.batch)
				}
				c.pass(2 * time.Minute)
				if moves := c.pass(time.Hour); moves > 0 {
					t.Fatalf("seed %d: %d further moves, clients %v", seed, moves, c.clients())
				}
			}
		})
	}
}

// A node that gets too many clients has to send them on, which shows as more moves than the new nodes need.
func TestNodesThatSendAtOnceDoNotOvershoot(t *testing.T) {
	for seed := range uint64(20) {
		c := newCluster(seed, direct, 300, 300, 300, 300, 0, 100)
		moves := c.pass(time.Hour)
		if arrived := c.loads[4].Clients + c.loads[5].Clients - 100; moves != arrived || !c.even() {
			t.Fatalf("seed %d: %d moves for clients %v", seed, moves, c.clients())
		}
	}
}

func TestNothingMoves(t *testing.T) {
	tests := []struct {
		name    string
		clients []int
		change  func(loads []clientshare.Load)
	}{
		{"nearly even", []int{110, 100, 90}, func([]clientshare.Load) {}},
		{"few clients", []int{9, 0, 0}, func([]clientshare.Load) {}},
		{"alone", []int{100}, func([]clientshare.Load) {}},
		{"the sender is overloaded", []int{100, 0, 0}, func(l []clientshare.Load) { l[0].Overloaded = true }},
		{"another node is overloaded", []int{100, 0, 0}, func(l []clientshare.Load) { l[2].Overloaded = true }},
		{"the full node takes no part", []int{100, 10, 10}, func(l []clientshare.Load) { l[0].Capacity = 0 }},
		{"the empty node takes no part", []int{100, 100, 0}, func(l []clientshare.Load) { l[2].Capacity = 0 }},
		{"a node is smaller", []int{100, 100, 10}, func(l []clientshare.Load) { l[2].Capacity /= 10 }},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			c := newCluster(1, direct, tt.clients...)
			tt.change(c.loads)
			if moves := c.pass(time.Hour); moves > 0 {
				t.Errorf("%d moves", moves)
			}
		})
	}
}

func TestMovesThatDoNotHelpStop(t *testing.T) {
	c := newCluster(1, sticky, 5000, 5000, 0)
	const trial = 2 * 3 * 50 // two nodes, three rounds
	if moves := c.pass(24 * time.Hour); moves > 10*trial {
		t.Errorf("%d moves on the first day", moves)
	}
	if moves := c.pass(24 * time.Hour); moves > 4*trial {
		t.Errorf("%d moves on the second day", moves)
	}
	c.route = direct
	c.add(0)
	c.pass(5 * time.Minute)
	if !c.even() {
		t.Errorf("a new node has not ended the pause: clients %v", c.clients())
	}
}

func TestABalancerThatNoticesANewNodeLate(t *testing.T) {
	c := newCluster(1, sticky, 150, 150, 0)
	c.pass(15 * time.Second)
	c.route = roundRobin
	c.pass(30 * time.Second)
	if !c.even() {
		t.Errorf("clients %v", c.clients())
	}
}
