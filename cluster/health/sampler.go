package health

import (
	"context"
	"maps"
	"runtime"
	"slices"
	"time"

	"parley/engine/id"
	"parley/internal/backoff"
	"parley/internal/pace"
)

const (
	sampleEvery = time.Second
	// The timers within a sample take between one and two times minTimer. With equal ones, each might fire in the same part of a
	// period in which the process is throttled.
	minTimer  = 100 * time.Millisecond
	timerStep = 61 * time.Millisecond
	// queuesPerWrite is a generous estimate of how often a write of the log waits in the run queue of Go's scheduler.
	queuesPerWrite = 8
	// pauseFactor estimates a pause of the process from the longest delay of a timer, which includes only the end of the pause.
	pauseFactor = 4
)

// Delays are the times for which a node waits for its machine and its network. Nodes send them to each other as JSON.
type Delays struct {
	CPU  time.Duration `json:"cpu"`  // by which a timer is late
	Disk time.Duration `json:"disk"` // of a write of the log
	// Link is the round trip within which the node reaches a majority of the nodes, itself included. 0: unknown.
	Link time.Duration `json:"link,omitempty"`
}

// sample is what was measured in about a second, or longer if the process was stopped.
type sample struct {
	Delays
	length time.Duration
	queued time.Duration // the part of Disk or Link that may have been a wait for a CPU
	usage  float64       // part of its cores that the process has used
	wrote  bool          // false: Disk is unknown
	busy   bool          // the process has used more than a third of its cores, so it is late because of its own work
}

type sampler struct {
	now        func() time.Time
	cpuTime    func() time.Duration
	disk       Disk
	roundTrips func() map[id.ID]time.Duration

	wrote  bool // in the last sample
	spread time.Duration
}

// next takes a sample, and returns false if ctx ends first. An idle node that is not suspected uses one timer, which fires when the
// process is awake anyway.
func (p *sampler) next(ctx context.Context, suspected bool) (s sample, ok bool) {
	idle, used := !p.wrote && !suspected, p.cpuTime()
	var timers, queued, longest time.Duration
	for s.length < sampleEvery {
		p.spread = (p.spread + timerStep) % minTimer
		began, wait := p.now(), minTimer+p.spread
		if idle {
			wait = pace.Next(began, sampleEvery)
		}
		if !backoff.Sleep(ctx, wait) {
			return s, false
		}
		woke := p.now()
		late := max(0, woke.Sub(began)-wait)
		s.CPU, s.length, timers = s.CPU+late, s.length+wait+late, timers+1
		longest = max(longest, late)
		if idle {
			break
		}
		runtime.Gosched() // a goroutine that a timer wakes has skipped the run queue
		queued += max(0, p.now().Sub(woke))
	}
	s.Disk, s.wrote = p.disk.TakeWriteTime()
	s.Link = majorityRoundTrip(p.roundTrips())
	s.CPU, s.queued = s.CPU/timers, queuesPerWrite*queued/timers+pauseFactor*longest
	s.usage = (p.cpuTime() - used).Seconds() / s.length.Seconds()
	s.busy, p.wrote = s.usage > 1.0/3, s.wrote
	return s, true
}

// majorityRoundTrip returns Delays.Link. Of three nodes it is the faster link, so one slow node does not make the others look slow.
func majorityRoundTrip(peers map[id.ID]time.Duration) time.Duration {
	if len(peers) == 0 {
		return 0
	}
	return slices.Sorted(maps.Values(peers))[(len(peers)-1)/2]
}
