package queue

import (
	"math"
	"time"

	"parley/engine/msg/que"
)

// minGaps is the number of gaps between assignments from which there is an estimate.
const minGaps = 3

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
	at := m.head.AssignedAt
	if len(at) <= minGaps {
		return 0
	}
	var longest int64
	for i := range at[1:] {
		longest = max(longest, at[i+1]-at[i])
	}
	return max(0, (at[len(at)-1]-at[0]-longest)/int64(len(at)-2))
}
