package calls_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/actors/internal/threenodes"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/testlevel"
)

const (
	loadTargets   = 6
	stormClients  = 8
	stormCommands = 60
)

// randomLoad is clients that send texts to fake entities through any node and repeat each under its key until it is answered.
// Meanwhile leaders change, connections are cut and nodes are killed.
type randomLoad struct {
	*threenodes.Cluster
	dice  *rand.Rand
	nodes chan struct{} // taken while a node is stopped, started or asked; a lock would stop the bubble's time
	mu    sync.Mutex
	acked map[string]bool // by fake entity and word
}

func TestStorm(t *testing.T) {
	for seed := range uint64(testlevel.RaceSize(1, 3)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			threenodes.Run(t, threenodes.Options{Seed: seed, Before: useFakeEntities}, func(c *threenodes.Cluster) {
				s := &randomLoad{Cluster: c, dice: rand.New(rand.NewPCG(seed, 1)), nodes: make(chan struct{}, 1), acked: map[string]bool{}}
				s.play()
			})
		})
	}
}

func (s *randomLoad) play() {
	var clients sync.WaitGroup
	for i := range stormClients {
		dice := rand.New(rand.NewPCG(uint64(i), s.dice.Uint64()))
		clients.Go(func() { s.client(i, dice) })
	}
	ended := make(chan struct{})
	go func() { clients.Wait(); close(ended) }()
	for over := false; !over; {
		select {
		case <-ended:
			over = true
		case <-time.After(time.Duration(200+s.dice.IntN(800)) * time.Millisecond):
			s.fault()
		}
	}
	s.Settle()
	s.AtRest()
	s.check()
}

// fault causes one random fault and ends it.
func (s *randomLoad) fault() {
	n := s.Nodes[s.dice.IntN(threenodes.Nodes)]
	other := s.Nodes[(n.Index+1+s.dice.IntN(threenodes.Nodes-1))%threenodes.Nodes]
	d := time.Duration(300+s.dice.IntN(4000)) * time.Millisecond
	switch s.dice.IntN(7) {
	case 0, 1:
		for target := range loadTargets {
			s.HandOver(id.ShardOf(id.Contact, fakeRef(target).ID, id.DefaultShards), s.dice)
		}
	case 2:
		s.Net.Cut(n.ID, other.ID)
		if s.dice.IntN(2) == 0 {
			s.Net.Cut(other.ID, n.ID)
		}
		time.Sleep(d)
		s.Net.HealBoth(n.ID, other.ID)
	case 3:
		s.CutOff(n, d)
	case 4:
		s.Net.Freeze(n.ID)
		time.Sleep(d)
		s.Net.Thaw(n.ID)
	default:
		s.nodes <- struct{}{}
		n.Kill()
		<-s.nodes
		time.Sleep(d)
		s.nodes <- struct{}{}
		n.Start()
		<-s.nodes
	}
}

// client sends its texts one after another and repeats each until it is answered.
func (s *randomLoad) client(i int, dice *rand.Rand) {
	by := event.Customer(numberedID("client", i))
	for n := range stormCommands {
		target, word := dice.IntN(loadTargets), fmt.Sprintf("%d.%d", i, n)
		if dice.IntN(2) == 0 {
			word = fmt.Sprintf("pass %d %s", dice.IntN(loadTargets), word)
		}
		key := numberedID(fmt.Sprintf("key%d", i), n)
		for !s.say(fakeRef(target), by, key, word, dice) {
			time.Sleep(time.Duration(dice.IntN(100)) * time.Millisecond)
		}
		s.mu.Lock()
		s.acked[fmt.Sprintf("%d %s", target, word)] = true
		s.mu.Unlock()
		time.Sleep(time.Duration(dice.IntN(300)) * time.Millisecond)
	}
}

func numberedID(name string, n int) id.ID {
	i := threenodes.Named(name)
	i[15], i[14] = byte(n), byte(n>>8)
	return i
}

// say sends a text through a running node. It returns false if the text has to be sent again.
func (s *randomLoad) say(target id.Ref, by event.Author, key id.ID, text string, dice *rand.Rand) bool {
	n := s.Nodes[dice.IntN(threenodes.Nodes)]
	s.nodes <- struct{}{}
	if n.Down() {
		<-s.nodes
		return false
	}
	got := n.Begin(target, by, key, newText("%s", text))
	<-s.nodes
	a := <-got
	switch {
	case a.Err == nil:
		if a.Refusal != nil {
			s.T.Errorf("%s refused: %v", text, a.Refusal)
		}
		return true
	case !threenodes.Again(a.Err):
		s.T.Errorf("%s: %v", text, a.Err)
	}
	select {
	case b := <-got:
		s.T.Errorf("%s was answered twice: %v and %v", text, a, b)
	default:
	}
	return false
}

// check compares the logs with the acknowledged texts.
func (s *randomLoad) check() {
	passed := map[string]int{} // from and to: how many
	var logs [loadTargets][]string
	for target := range logs {
		logs[target] = lines(s.T, s.Nodes[target%threenodes.Nodes], target)
		for _, l := range logs[target] {
			if rest, ok := strings.CutPrefix(l, "pass "); ok {
				to, _, _ := strings.Cut(rest, " ")
				passed[fmt.Sprintf("%d to %s", target, to)]++
			}
		}
	}
	said := map[string]int{}
	for target, log := range logs {
		arrived := map[int]int{} // from: how many
		for _, l := range log {
			var from, n int
			if _, err := fmt.Sscanf(l, "from %d %d", &from, &n); err != nil {
				said[fmt.Sprintf("%d %s", target, l)]++
				continue
			}
			if arrived[from]++; arrived[from] != n {
				s.T.Errorf("fake entity %d heard effect %d of fake entity %d as its %dth", target, n, from, arrived[from])
				arrived[from] = n
			}
		}
		for from := range logs {
			if want := passed[fmt.Sprintf("%d to %d", from, target)]; arrived[from] != want {
				s.T.Errorf("fake entity %d heard %d effects of fake entity %d, which passed on %d", target, arrived[from], from, want)
			}
		}
	}
	for what := range s.acked {
		if said[what] != 1 {
			s.T.Errorf("%q was acknowledged and stands in the log %d times", what, said[what])
		}
	}
	if len(said) != len(s.acked) || len(said) != stormClients*stormCommands {
		s.T.Errorf("%d things in the log, %d acknowledged", len(said), len(s.acked))
	}
}
