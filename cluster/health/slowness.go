package health

import (
	"slices"
	"time"

	"parley/cluster/member"
)

const (
	// A sample is slow above these delays.
	slowCPU  = 20 * time.Millisecond
	slowDisk = 40 * time.Millisecond
	// A node is compared with the others when it has been slow for suspectAfter. One sample counts for maxWeight at most, so
	// two pauses of any length are not enough.
	suspectAfter = 6 * time.Second
	maxWeight    = 2500 * time.Millisecond
	compareEvery = 4 * time.Second
	// Another node is faster if its delay is less than that of this node by this factor.
	slowFactor = 4
	// Time without writes says little about a disk, and counts so many times less than time with fast ones.
	idleDiscount = 8
)

// signal is the history of one kind of delay.
type signal struct {
	recent [5]time.Duration
	score  time.Duration // slow time less the other time, from 0 to suspectAfter
}

func (g *signal) add(delay, length time.Duration, slow bool) {
	copy(g.recent[1:], g.recent[:])
	g.recent[0] = delay
	if slow {
		g.score = min(suspectAfter, g.score+min(length, maxWeight))
	} else {
		g.score = max(0, g.score-length)
	}
}

func (g *signal) mean() (mean time.Duration) {
	for _, d := range g.recent {
		mean += d / time.Duration(len(g.recent))
	}
	return mean
}

func (g *signal) median() time.Duration {
	return slices.Sorted(slices.Values(g.recent[:]))[len(g.recent)/2]
}

// slowness decides whether this node is slow.
type slowness struct {
	cpu, disk signal
	compareIn time.Duration
	undecided bool         // the last sample was slow, but the node has not been slow for long enough to be compared
	fault     member.Fault // empty: it is not
	faster    int          // number of faster nodes at the last comparison
}

// add takes a sample, and reports whether the node should be compared with the others now.
func (w *slowness) add(s sample) bool {
	starved := s.CPU > slowCPU && !s.busy
	slowWrites := s.Disk-s.queued > slowDisk && s.wrote && !starved
	w.cpu.add(s.CPU, s.length, starved)
	if s.wrote {
		w.disk.add(s.Disk, s.length, slowWrites)
	} else {
		w.disk.score = max(0, w.disk.score-s.length/idleDiscount)
	}
	if w.fault == member.CPUStarved && w.cpu.score == 0 || w.fault == member.DiskSlow && w.disk.score == 0 {
		w.fault = ""
	}
	suspected := max(w.cpu.score, w.disk.score) == suspectAfter
	w.undecided = (starved || slowWrites) && !suspected
	w.compareIn = max(0, w.compareIn-s.length)
	return suspected && w.compareIn == 0
}

// compare finds a fault if at least half of the other nodes are faster. It compares this node's median with their means, so that a
// single long delay on either side speaks for this node. Without answers the last result stays.
func (w *slowness) compare(others []Delays) {
	if w.compareIn = compareEvery; len(others) == 0 {
		return
	}
	fault, own, delay := member.DiskSlow, w.disk.median(), func(d Delays) time.Duration { return d.Disk }
	if w.cpu.score == suspectAfter {
		fault, own, delay = member.CPUStarved, w.cpu.median(), func(d Delays) time.Duration { return d.CPU }
	}
	w.fault, w.faster = "", 0
	for _, other := range others {
		if delay(other) < own/slowFactor {
			w.faster++
		}
	}
	if 2*w.faster >= len(others) {
		w.fault = fault
	}
}
