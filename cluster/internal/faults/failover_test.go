//go:build unix

package faults_test

import (
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"parley/cluster/internal/sim"
	"parley/internal/testlevel"
)

// probeEvery is the longest pause between two writes of a probe, and thus the precision of the measured gaps.
const probeEvery = 20 * time.Millisecond

// TestFailover measures how long a shard acknowledges nothing after its leader was killed, which closes its connections, and
// after it was frozen, which only timers detect. It uses one probe per shard and node that writes rarely, because the load of
// TestFaults would dominate the result.
func TestFailover(t *testing.T) {
	if *failoversFlag == 0 {
		testlevel.Elsewhere(t, "make proofs, or -faults.failovers=N")
	}
	g := newGroup(t, "")
	dice := sim.Rand(*seedFlag, "failovers")
	l := startProbes(g.controls(), dice)
	var killed, frozen []time.Duration
	for range *failoversFlag {
		killed = append(killed, g.failover(l, dice, (*process).kill)...)
		frozen = append(frozen, g.failover(l, dice, func(p *process) { p.signal(t, syscall.SIGSTOP) })...)
	}
	l.end()
	if lost, doubled := g.check(l); lost+doubled > 0 {
		t.Errorf("%d lost, %d doubled of %d", lost, doubled, len(l.mu.acked))
	}
	t.Logf("%d acknowledged; after a kill %+v; after SIGSTOP %+v", len(l.mu.acked), spread(killed), spread(frozen))
}

// failover causes a fault on a node that leads shards, measures the gaps of these shards, and ends the fault.
func (g *group) failover(l *load, dice *rand.Rand, hit func(*process)) (gaps []time.Duration) {
	g.t.Helper()
	calm := time.Now()
	g.until("every shard writes", func() bool { return g.allAcked(l, calm) })
	wait(time.Second) // replicas that were behind have caught up
	var at int
	for at = dice.IntN(len(g.nodes)); len(l.shardsOf(at)) == 0; {
		at = (at + 1) % len(g.nodes)
	}
	led := l.shardsOf(at)
	now := time.Now()
	hit(g.nodes[at])
	g.gap(l, led, now, &gaps)
	g.heal()
	return gaps
}

// startProbes starts one client for each shard and node, which uses only that node, so that one that hangs does not delay the
// others.
func startProbes(addrs []string, dice *rand.Rand) *load {
	l := newLoad(addrs, len(shards), dice)
	for conv := range shards {
		for at := range addrs {
			own := rand.New(rand.NewPCG(dice.Uint64(), dice.Uint64()))
			l.done.Go(func() { l.probe(conv, at, own) })
		}
	}
	return l
}

// probe writes a new key from time to time until the load is stopped.
func (l *load) probe(conv, at int, dice *rand.Rand) {
	c, to := l.mu.convs[conv], clientConn{addr: l.addrs[at]}
	defer to.close()
	for !l.pause(time.Duration(1+dice.IntN(int(probeEvery/time.Millisecond))) * time.Millisecond) {
		l.once(&to, at, conv, controlRequest{Op: "write", Shard: c.shard, Conv: c.id, Key: randomID(dice)})
	}
}

// spread returns the median, the 99th percentile and the maximum.
func spread(d []time.Duration) (s struct{ P50, P99, Max time.Duration }) {
	if slices.Sort(d); len(d) > 0 {
		s.P50, s.P99, s.Max = d[len(d)/2], d[len(d)*99/100], d[len(d)-1]
	}
	return s
}
