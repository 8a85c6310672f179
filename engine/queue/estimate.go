package queue

import (
	"math"
	"time"

	"parley/engine/msg/que"
)

// minGaps is the number of gaps between assignments from which there is an estimate.
const minGaps = 3

// maxEmpty is how much of a gap counts in which nobody waited. A longer time shows that customers are rare, and not that agents are slow.
// It is about the length of a chat.
const maxEmpty = 10 * time.Minute

// WaitRange returns a range that contains about 80 % of the waits of customers who enter a queue at a position (1 = next). It is not
// rounded. Both bounds are zero if there is no estimate.
//
// The wait is the sum of one gap between assignments for each position. So the range is wide at the head of the queue, where a single
// gap decides, and approaches 0.7 to 1.4 times the expected wait further back, where the error of the mean gap remains. The constants
// were fitted to simulations: see engine/simulation/DESIGN.md.
func WaitRange(d *que.Digest, position int) (low, high time.Duration) {
	if position < 1 || d.GetUnstaffed() {
		return 0, 0
	}
	n := float64(position)
	expected := n * float64(d.GetAssignmentGapMs()) * float64(time.Millisecond)
	bound := func(factor float64) time.Duration { return time.Duration(min(expected*factor, 1<<62)) }
	return bound(0.7 * n / (n + 6)), bound(1.4 + 0.5/math.Sqrt(n))
}

// assignmentGap returns the mean time between the last assignments in milliseconds; 0 = unknown. The longest gap is left out, because it
// may be a night.
//
// perAssignment cannot replace it: that counts only time in which somebody waits, so it is almost zero as long as agents are free, and
// stays so for the first ten customers who have to wait.
func (m *Machine) assignmentGap() int64 {
	at, took := m.head.AssignedAt, m.head.Took
	if len(at) <= minGaps {
		return 0
	}
	var sum, longest int64
	for back := 1; back < len(at); back++ {
		limit := maxEmpty.Milliseconds()
		if back <= len(took) { // it is unknown for the assignments of earlier releases
			limit += took[len(took)-back]
		}
		gap := min(at[len(at)-back]-at[len(at)-back-1], limit)
		sum, longest = sum+gap, max(longest, gap)
	}
	return max(0, (sum-longest)/int64(len(at)-2))
}
