//go:build unix

package faults_test

import (
	"fmt"
	"slices"
	"time"
)

// totals are the results of one run.
type totals struct {
	Seed      uint64 // of the first round
	Rounds    int
	Acked     int
	Lost      int
	Doubled   int
	Kills     int
	AllKilled int
	Pauses    int
	Cuts      int
	Breaks    int
	Slow      int
	Seconds   int
	// The time from a fault to the first acknowledgement of a shard whose leader was hit, in milliseconds: median and maximum.
	KillGap  [2]int64
	PauseGap [2]int64
	CutGap   [2]int64

	killGaps, pauseGaps, cutGaps []time.Duration
}

func (r *totals) add(l *load, lost, doubled int) {
	r.Rounds++
	r.Acked += len(l.mu.acked)
	r.Lost += lost
	r.Doubled += doubled
}

func (r *totals) finish() {
	r.KillGap, r.PauseGap, r.CutGap = middleAndMost(r.killGaps), middleAndMost(r.pauseGaps), middleAndMost(r.cutGaps)
}

func middleAndMost(d []time.Duration) [2]int64 {
	if len(d) == 0 {
		return [2]int64{}
	}
	slices.Sort(d)
	return [2]int64{d[len(d)/2].Milliseconds(), d[len(d)-1].Milliseconds()}
}

func (r totals) String() string {
	return fmt.Sprintf("%d rounds from seed %d in %d s: %d acknowledged, %d lost, %d duplicated; %d kills, %d times all, %d pauses, %d cuts, %d flapping, %d slow; gap p50 and max after a kill %v ms, a pause %v ms, a cut %v ms",
		r.Rounds, r.Seed, r.Seconds, r.Acked, r.Lost, r.Doubled, r.Kills, r.AllKilled, r.Pauses, r.Cuts, r.Breaks, r.Slow, r.KillGap, r.PauseGap, r.CutGap)
}
