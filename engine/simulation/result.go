package simulation

import (
	"math"
	"slices"
	"time"

	"parley/engine/id"
)

// Result has the figures of the conversations that arrived after the warm-up. Shares are 0 to 1, and 0 if nothing was counted.
type Result struct {
	Offered          int     `json:"offered"`
	Answered         int     `json:"answered"`
	Abandoned        int     `json:"abandoned"`
	Wait             Waits   `json:"wait_s"`
	WaitedShare      float64 `json:"waited_share"`  // of the offered conversations, those that were not answered at once
	ServiceLevel     float64 `json:"service_level"` // of the offered conversations, those answered within the threshold
	Occupancy        float64 `json:"occupancy"`     // agents' time with a conversation / (that + idle time while accepting)
	ETA              ETA     `json:"eta"`
	CapacityExceeded int     `json:"capacity_exceeded"` // assignments beyond the agent's limit, also during the warm-up
}

// Waits describes the waits of the answered conversations, in seconds. Percentiles are by nearest rank.
type Waits struct {
	Mean float64 `json:"mean"`
	P50  float64 `json:"p50"`
	P90  float64 `json:"p90"`
	P99  float64 `json:"p99"`
	Max  float64 `json:"max"`
}

// ETA describes how good the estimated waits were. Customers who left are not counted, because their full wait is unknown.
type ETA struct {
	Asked    int     `json:"asked"`     // answered customers who got a range when they began to wait
	Inside80 float64 `json:"inside_80"` // the share of them whose wait was in that range
}

// Estimate is the range that a customer got at the beginning of a wait, with the real wait.
type Estimate struct {
	Queue           id.ID
	Low, High, Wait time.Duration
}

// Holds reports whether the wait was in the range.
func (e Estimate) Holds() bool { return e.Low <= e.Wait && e.Wait <= e.High }

// stats collects the figures of a run. Its times are milliseconds.
type stats struct {
	Result
	warmup          time.Duration
	threshold       int64
	waits           []int64 // of answered conversations, without those of zero
	inTime, inRange int
	estimated       func(Estimate) // may be nil

	// Occupancy is measured from the warm-up or the first arrival, whichever is later.
	from, until           int64
	counted               int64 // time up to which the sums are complete
	busy, working         int   // agents with a conversation; those and the idle agents who accept conversations
	busyTime, workingTime float64
}

func newStats(sc Scenario) stats {
	s := stats{warmup: sc.Warmup, estimated: sc.Estimated, threshold: sc.Threshold.Milliseconds(), from: math.MaxInt64, until: math.MaxInt64}
	if sc.Until > 0 {
		s.until = sc.Until.Milliseconds()
	}
	return s
}

func (s *stats) arrived(c *customer) {
	s.from = min(s.from, max(s.warmup, c.At).Milliseconds())
	if c.At >= s.warmup {
		s.Offered++
	}
}

func (s *stats) abandoned(c *customer) {
	if c.At >= s.warmup {
		s.Abandoned++
	}
}

func (s *stats) answered(now int64, c *customer) {
	if c.At < s.warmup {
		return
	}
	s.Answered++
	wait := now - c.At.Milliseconds()
	if wait > 0 {
		s.waits = append(s.waits, wait)
	}
	if wait <= s.threshold {
		s.inTime++
	}
	if c.high > 0 {
		s.ETA.Asked++
		e := Estimate{Queue: c.Queue, Low: c.low, High: c.high, Wait: time.Duration(wait) * time.Millisecond}
		if e.Holds() {
			s.inRange++
		}
		if s.estimated != nil {
			s.estimated(e)
		}
	}
}

// countAgent adds an agent to the busy and working agents (n = 1), or takes the agent out of them (n = -1).
func (s *stats) countAgent(now int64, m *member, n int) {
	s.sumUntil(now)
	if m.workload > 0 {
		s.busy += n
	}
	if m.workload > 0 || m.accepting {
		s.working += n
	}
}

func (s *stats) sumUntil(now int64) {
	if passed := min(now, s.until) - max(s.counted, s.from); passed > 0 {
		s.busyTime += float64(passed) * float64(s.busy)
		s.workingTime += float64(passed) * float64(s.working)
	}
	s.counted = now
}

func (s *stats) result() Result {
	if s.until != math.MaxInt64 {
		s.sumUntil(s.until)
	}
	slices.Sort(s.waits)
	atOnce, sum := s.Answered-len(s.waits), 0.0
	for _, w := range s.waits {
		sum += float64(w)
	}
	percentile := func(p int) float64 {
		if rank := (s.Answered*p+99)/100 - atOnce; rank > 0 {
			return float64(s.waits[rank-1]) / 1000
		}
		return 0
	}
	r := s.Result
	r.Wait = Waits{Mean: ratio(sum/1000, float64(r.Answered)), P50: percentile(50), P90: percentile(90), P99: percentile(99), Max: percentile(100)}
	r.WaitedShare, r.ServiceLevel = ratio(r.Offered-atOnce, r.Offered), ratio(s.inTime, r.Offered)
	r.Occupancy, r.ETA.Inside80 = ratio(s.busyTime, s.workingTime), ratio(s.inRange, r.ETA.Asked)
	return r
}

func ratio[T int | float64](part, whole T) float64 {
	if whole == 0 {
		return 0
	}
	return float64(part) / float64(whole)
}
