package loadtest_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/id"
	"parley/gateway/hub"
	"parley/internal/testlevel"
)

var (
	roundsFlag = flag.Int("storm.rounds", testlevel.Size(1, 8), "seeds of each test, and for each number of nodes")
	seedFlag   = flag.Uint64("storm.seed", 1, "the first seed")
)

const (
	customers = 6
	agents    = 3
	lines     = 25 // of each customer
)

// loadRound is one round of the load test.
type loadRound struct {
	*threenodes.Cluster
	dice *rand.Rand
	hubs []*hub.Hub    // by node, nil while it is down
	gate chan struct{} // full while nodes change, or one is chosen: a lock would hold up the bubble's time
	done chan struct{} // closed when the customers have sent all messages
	over chan struct{} // closed when the round has ended, perhaps early; all simulated people stop then
	seen map[string]int

	opened func(*threenodes.Node) // called after each start of a node; may be nil

	ledger struct {
		sync.Mutex
		acked map[string]id.Ref // acknowledged messages and their conversations
	}
	recorders  []*recorder // guarded by the gate
	people     []*customer
	duplicates []*duplicate
	agents     []*simulatedAgent
}

// TestStorm runs a contact centre on three nodes, and on five nodes whose shards move, under every fault that is possible in a
// bubble.
func TestStorm(t *testing.T) {
	testlevel.Slow(t)
	seen := map[string]int{}
	for i := range *roundsFlag {
		for _, nodes := range []int{3, 5}[:testlevel.RaceSize(1, 2)] {
			seed := *seedFlag + uint64(i)
			t.Run(fmt.Sprintf("%d nodes, seed %d", nodes, seed), func(t *testing.T) {
				skew := skews(seed, nodes)
				o := threenodes.Options{Nodes: nodes, Seed: seed, Before: func(n *threenodes.Node, o *actornode.Options) {
					o.Now = func() time.Time { return time.Now().Add(skew[n.Index]) }
				}}
				threenodes.Run(t, o, func(c *threenodes.Cluster) {
					newRound(c, seed, seen).play()
				})
			})
		}
	}
	t.Log(seen)
	for _, kind := range slices.Concat(faultNames, degradations, mergeOutcomes, []string{"refused as busy"}) {
		if *roundsFlag >= 10 && seen[kind] == 0 {
			t.Errorf("never happened: %s", kind)
		}
	}
}

// skews returns how far the clocks of the nodes are off: a little, and in every fourth round one of them by an hour.
func skews(seed uint64, nodes int) []time.Duration {
	dice := rand.New(rand.NewPCG(seed, 3))
	all := make([]time.Duration, nodes)
	for i := range all {
		all[i] = time.Duration(dice.IntN(900)) * time.Millisecond
	}
	if seed%4 == 0 {
		all[dice.IntN(nodes)] += time.Hour
	}
	return all
}

func newRound(c *threenodes.Cluster, seed uint64, seen map[string]int) *loadRound {
	s := &loadRound{Cluster: c, dice: rand.New(rand.NewPCG(seed, uint64(len(c.Nodes)))), hubs: make([]*hub.Hub, len(c.Nodes)),
		gate: make(chan struct{}, 1), done: make(chan struct{}), over: make(chan struct{}), seen: seen}
	s.ledger.acked = map[string]id.Ref{}
	return s
}

func (s *loadRound) play() {
	defer s.end()
	for _, n := range s.Nodes {
		s.open(n)
	}
	s.Nodes[0].Seed(agents)
	s.Settle()
	var talking, serving sync.WaitGroup
	s.startMerging(&serving)
	for i := range agents {
		d := newDesk(s, i)
		s.agents = append(s.agents, d)
		serving.Go(d.serve)
	}
	for i := range customers {
		c := newCustomer(s, i)
		s.people = append(s.people, c)
		talking.Go(c.talk)
	}
	go func() { talking.Wait(); close(s.done) }()
	for over := false; !over; {
		select {
		case <-s.done:
			over = true
		case <-time.After(time.Duration(200+s.dice.IntN(1500)) * time.Millisecond):
			if s.dice.IntN(4) == 0 {
				s.degrade()
			} else {
				s.fault()
			}
		}
	}
	s.Settle()
	serving.Wait()
	s.check()
}

// end stops all simulated people.
func (s *loadRound) end() {
	close(s.over)
	for _, e := range s.recorders {
		e.Lock()
		e.gone = true
		e.Unlock()
	}
	for _, h := range s.hubs {
		if h != nil {
			h.Close()
		}
	}
}

// open starts the gateway of a node that runs.
func (s *loadRound) open(n *threenodes.Node) {
	s.hubs[n.Index] = hub.New(hub.Options{Backend: n.Actors, Now: time.Now, Workers: 1})
	if s.opened != nil {
		s.opened(n)
	}
}

// shut closes the gateway of a node and the sessions there.
func (s *loadRound) shut(n *threenodes.Node) {
	s.hubs[n.Index].Close()
	s.hubs[n.Index] = nil
}

// pick calls f with a running node, which is not stopped meanwhile.
func (s *loadRound) pick(dice *rand.Rand, do func(n *threenodes.Node)) {
	select {
	case s.gate <- struct{}{}:
	case <-s.over:
		runtime.Goexit() // used by clients; the round itself no longer sends commands
	}
	defer func() { <-s.gate }()
	for at := dice.IntN(len(s.Nodes)); ; at = (at + 1) % len(s.Nodes) {
		if s.hubs[at] != nil {
			do(s.Nodes[at])
			return
		}
	}
}

// acked records that a message in a conversation was acknowledged.
func (s *loadRound) acked(talk id.Ref, text string) {
	s.ledger.Lock()
	defer s.ledger.Unlock()
	s.ledger.acked[text] = talk
}

// pass lets the bubble's time pass.
func pass(d time.Duration) { time.Sleep(d) }
