//go:build unix

package faults_test

import (
	"slices"
	"testing"
	"time"

	"parley/cluster/internal/sim"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// manyRounds are enough for every kind of fault to occur.
const manyRounds = 50

// TestFaults kills, pauses and cuts off real nodes under load. After each round it looks for every acknowledged key on every
// node: each must be there once, and in the same order on all nodes.
func TestFaults(t *testing.T) {
	testlevel.Slow(t)
	began := time.Now()
	g := newGroup(t, "")
	run := totals{Seed: *seedFlag}
	var old []*load
	for i := range *roundsFlag {
		seed := *seedFlag + uint64(i)
		l := g.round(seed, &run)
		lost, doubled := g.check(l)
		run.add(l, lost, doubled)
		if lost+doubled > 0 {
			t.Errorf("round with seed %d: %d lost, %d doubled of %d", seed, lost, doubled, len(l.mu.acked))
		}
		if old = append(old, l); t.Failed() {
			break
		}
	}
	for _, l := range old { // keys of a round are still there after all rounds
		if lost, doubled := g.check(l); lost+doubled > 0 {
			t.Errorf("in the end: %d lost, %d doubled of %d", lost, doubled, len(l.mu.acked))
			run.Lost, run.Doubled = run.Lost+lost, run.Doubled+doubled
		}
	}
	run.Seconds = int(time.Since(began).Seconds())
	run.finish()
	t.Log(run)
	if *roundsFlag >= manyRounds && slices.Contains([]int{run.Kills, run.Pauses, run.AllKilled, run.Cuts, run.Breaks, run.Slow}, 0) {
		t.Errorf("a kind of fault never happened: %v", run)
	}
}

// The checks detect planted faults.
func TestFaultsPlanted(t *testing.T) {
	if *roundsFlag < manyRounds {
		testlevel.Proof(t)
	}
	for _, c := range []struct {
		plant string
		found func(lost, doubled int) bool
	}{
		{ackEarly, func(lost, _ int) bool { return lost > 0 }},
		{forgetKeys, func(_, doubled int) bool { return doubled > 0 }},
	} {
		t.Run(c.plant, func(t *testing.T) {
			g := newGroup(t, c.plant)
			g.settle = 2 * time.Second
			for i := range uint64(15) {
				if c.found(g.check(g.round(*seedFlag+i, &totals{}))) {
					t.Logf("found in round %d", i+1)
					return
				}
			}
			t.Error("not found in 15 rounds")
		})
	}
}

// round lets clients write, causes one to four faults of nodes and network, ends them, and waits until every shard has
// acknowledged a write again.
func (g *group) round(seed uint64, r *totals) *load {
	g.t.Helper()
	dice := sim.Rand(seed, "faults")
	l := startLoad(g.controls(), sim.Rand(seed, "load"))
	g.until("every shard writes", func() bool { return g.allAcked(l, time.Time{}) })
	wait(time.Duration(100+dice.IntN(400)) * time.Millisecond)
	for range 1 + dice.IntN(4) {
		g.fault(dice, l, r)
		wait(time.Duration(dice.IntN(900)) * time.Millisecond)
	}
	g.heal()
	healed := time.Now()
	g.until("every shard writes again", func() bool { return g.allAcked(l, healed) })
	l.end()
	return l
}

// controls returns the addresses for clients.
func (g *group) controls() (addrs []string) {
	for _, p := range g.nodes {
		addrs = append(addrs, p.config.Control)
	}
	return addrs
}

func (g *group) allAcked(l *load, since time.Time) bool {
	for _, s := range shards {
		if _, ok := l.ackedSince(s, since); !ok {
			return false
		}
	}
	return true
}

// wait lets real time pass, because these are real processes.
func wait(d time.Duration) {
	t := time.NewTimer(d)
	<-t.C
}

// check waits until all nodes have the same data, and looks for every acknowledged key on each.
func (g *group) check(l *load) (lost, doubled int) {
	g.t.Helper()
	for i, c := range l.mu.convs {
		var logs [][]id.ID
		want := map[id.ID]bool{}
		for key, conv := range l.mu.acked {
			if conv == i {
				want[key] = true
			}
		}
		late := time.Now().Add(g.settle)
		for tick := time.NewTicker(10 * time.Millisecond); ; <-tick.C {
			logs = logs[:0]
			for _, p := range g.nodes {
				logs = append(logs, p.must(g.t, controlRequest{Op: "look", Shard: c.shard, Conv: c.id}).Keys)
			}
			if same(logs) && missing(logs[0], want) == 0 || time.Now().After(late) {
				tick.Stop()
				break
			}
		}
		if !same(logs) && g.nodes[0].config.Plant != noSync { // nodes that forget what they have acknowledged may differ for good
			g.t.Errorf("conversation %s of shard %d: the nodes have %d, %d, %d keys, and not the same", c.id, c.shard, len(logs[0]), len(logs[1]), len(logs[2]))
		}
		for _, log := range logs {
			lost += missing(log, want)
			doubled += repeated(log)
		}
	}
	return lost, doubled
}

func same(logs [][]id.ID) bool {
	for _, log := range logs[1:] {
		if !slices.Equal(log, logs[0]) {
			return false
		}
	}
	return true
}

func missing(log []id.ID, want map[id.ID]bool) int {
	found := 0
	seen := map[id.ID]bool{}
	for _, key := range log {
		if want[key] && !seen[key] {
			found++
		}
		seen[key] = true
	}
	return len(want) - found
}

func repeated(log []id.ID) (n int) {
	seen := map[id.ID]bool{}
	for _, key := range log {
		if seen[key] {
			n++
		}
		seen[key] = true
	}
	return n
}

// The checks report errors in made-up data.
func TestChecksSee(t *testing.T) {
	a, b, c := id.ID{1}, id.ID{2}, id.ID{3}
	want := map[id.ID]bool{a: true, b: true}
	for _, tt := range []struct {
		name             string
		log              []id.ID
		missing, doubled int
	}{
		{"all there, and one nobody was told of", []id.ID{a, c, b}, 0, 0},
		{"one lost", []id.ID{a, c}, 1, 0},
		{"one twice", []id.ID{a, b, a}, 0, 1},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if m, d := missing(tt.log, want), repeated(tt.log); m != tt.missing || d != tt.doubled {
				t.Errorf("%d missing, %d doubled", m, d)
			}
		})
	}
	if same([][]id.ID{{a, b}, {b, a}}) {
		t.Error("another order is the same")
	}
}
