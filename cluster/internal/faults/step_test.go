//go:build unix

package faults_test

import (
	"math/rand/v2"
	"slices"
	"syscall"
	"time"
)

// fault is one step of a round: nodes are killed, paused or continued, or the network between nodes is cut, slowed or
// interrupted.
func (g *group) fault(dice *rand.Rand, l *load, r *totals) {
	g.t.Helper()
	at := dice.IntN(len(g.nodes))
	p := g.nodes[at]
	switch kind := dice.IntN(20); {
	case kind == 0: // all at once
		for _, p := range g.nodes {
			if p.alive() {
				p.kill()
			}
		}
		r.AllKilled++
	case kind <= 8:
		g.network(kind, at, dice, l, r)
	case p.killed:
		g.start(p)
	case kind <= 13:
		led := l.shardsOf(at)
		p.kill()
		r.Kills++
		g.gap(l, led, time.Now(), &r.killGaps)
	case p.stopped && kind <= 16:
		p.signal(g.t, syscall.SIGCONT)
	case p.stopped:
		p.kill()
		r.Kills++
	default:
		led := l.shardsOf(at)
		p.signal(g.t, syscall.SIGSTOP)
		r.Pauses++
		g.gap(l, led, time.Now(), &r.pauseGaps)
	}
}

// network is a fault of the network of one node. Clients can still reach it.
func (g *group) network(kind, at int, dice *rand.Rand, l *load, r *totals) {
	other := (at + 1 + dice.IntN(2)) % len(g.nodes)
	switch kind {
	case 1, 2, 3: // cut off, with its clients
		led := l.shardsOf(at)
		g.wires.isolate(at)
		r.Cuts++
		g.gap(l, led, time.Now(), &r.cutGaps)
	case 4: // one direction
		g.wires.hold(at, other)
		r.Cuts++
	case 5: // two that cannot reach each other, and a third that reaches both
		g.wires.hold(at, other)
		g.wires.hold(other, at)
		r.Cuts++
	case 6: // flapping
		for range 5 {
			g.wires.each(at, (*relay).cut)
			wait(time.Duration(20+dice.IntN(150)) * time.Millisecond)
		}
		r.Breaks++
	case 7: // slow
		g.wires.each(at, func(r *relay) { r.slow(20 * time.Millisecond) })
		r.Slow++
	default:
		g.wires.free()
	}
}

// gap measures how long shards whose leader was hit acknowledge nothing while a majority is left, up to 3 s for each.
func (g *group) gap(l *load, led []uint16, hit time.Time, into *[]time.Duration) {
	if !g.majority() {
		return
	}
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for len(led) > 0 && time.Since(hit) < 3*time.Second {
		<-tick.C
		led = slices.DeleteFunc(led, func(s uint16) bool {
			at, ok := l.ackedSince(s, hit.Add(2*time.Millisecond)) // an answer may have been in flight
			if ok {
				*into = append(*into, at.Sub(hit))
			}
			return ok
		})
	}
	for range led {
		*into = append(*into, 3*time.Second)
	}
}

// majority reports whether two nodes are running and reach each other.
func (g *group) majority() bool {
	for a := range g.nodes {
		for b := range a {
			if g.fit(a) && g.fit(b) && g.wires.clear(a, b) {
				return true
			}
		}
	}
	return false
}

func (g *group) fit(node int) bool { return g.nodes[node].alive() && !g.nodes[node].stopped }

// clear reports whether two nodes reach each other without a fault.
func (w relays) clear(a, b int) bool {
	for _, key := range [][2]int{{a, b}, {b, a}} {
		r := w[key]
		r.mu.Lock()
		busy := r.mu.there || r.mu.back || r.mu.slow > 0
		r.mu.Unlock()
		if busy {
			return false
		}
	}
	return true
}
