package queue

import (
	"math"
	"time"

	"parley/engine/msg/que"
)

// From farPosition on, no estimate ends within a minute. A few long chats are enough to hold up so many customers, however quick the last
// assignments were.
const (
	farPosition = 6
	farWait     = time.Minute + time.Second
)

// ShortestEstimate returns the least wait that a customer at a position (1 = next) is told to allow for.
func ShortestEstimate(position int) time.Duration {
	if position < farPosition {
		return 0
	}
	return farWait
}

// WaitRange returns a range in whole seconds that contains about 80 % of the waits of customers at a position (1 = next). Both bounds are
// zero if there is no estimate.
func WaitRange(d *que.Digest, position int, now time.Time) (low, high time.Duration) {
	if low, high = calibratedRange(d, position, now); high == 0 {
		return 0, 0
	}
	return low, max(high, ShortestEstimate(position))
}

// paceError is the relative standard deviation of the pace during a wait. It matters only until the queue has calibrated its range.
const paceError = 0.25

// calibratedRange is WaitRange without ShortestEstimate.
//
// A wait is the sum of one gap between assignments for each position, so it has roughly a gamma distribution: wide at the head of the
// queue, and narrower further back. The bounds are its 10th and 90th percentile (Wilson and Hilferty, 1931), multiplied by the factors
// that the queue has learned.
func calibratedRange(d *que.Digest, position int, now time.Time) (low, high time.Duration) {
	if position < 1 || d.GetUnstaffed() {
		return 0, 0
	}
	const z90 = 1.2816
	n := float64(position)
	mean, variance := n*float64(Pace(d, now))/1000, 1/n+paceError*paceError
	seconds := func(z float64, factor int32) float64 {
		root := 1 - variance/9 + z*math.Sqrt(variance)/3
		if factor <= 0 { // the digest of an earlier release
			factor = unit
		}
		return min(mean*root*root*root*float64(factor)/unit, math.MaxInt32)
	}
	from, to := seconds(-z90, d.GetLowFactor()), seconds(z90, d.GetHighFactor())
	return time.Duration(min(from, to)) * time.Second, time.Duration(math.Ceil(to)) * time.Second
}

// stallStep is the step in which the time without an assignment grows, so that supervisors do not constantly receive a new estimate.
const stallStep = time.Minute

// Pace returns the expected time per position in milliseconds; 0 = unknown.
//
// While nobody is assigned, the time since the last assignment counts like one of the last 20 gaps. If it replaced their mean, the estimate
// would grow with every minute, multiplied by the position, and collapse with the next assignment.
func Pace(d *que.Digest, now time.Time) int64 {
	gap, since := d.GetAssignmentGapMs(), d.GetUnservedSince()
	if gap == 0 || since == 0 {
		return gap
	}
	unserved := time.Duration(now.UnixMilli()-since) * time.Millisecond
	return max(gap, ((maxRecent-1)*gap+unserved.Truncate(stallStep).Milliseconds())/maxRecent)
}
