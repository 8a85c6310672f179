package queue

import (
	"time"

	"parley/engine/entity"
	"parley/engine/msg/que"
	"parley/engine/routing"
)

// A queue learns from the customers who had to wait: how long an assignment takes when no agent is free, and how far the range of the
// estimate must reach. engine/simulation/DESIGN.md has the reasons and the measurements. Evolve uses only integers, so that all replicas
// have the same state.

const (
	atOnce   = time.Second // a conversation that is offered or assigned within this time did not have to wait
	opening  = time.Minute // after a time without agents, in which those who have come fill their free capacity
	minWaits = 3           // from which there is an estimate, if the gaps between their assignments add up to minTime
	minTime  = time.Minute

	// The pace is a moving average over maxWeight assignments. After staleAfter without a wait, other agents may be at work, and the old
	// pace counts only as much as staleWeight assignments.
	maxWeight   = 40
	staleWeight = 8
	staleAfter  = time.Hour

	// maxEmpty is how much of a gap counts in which nobody waited. A longer time shows that customers are rare, and not that agents are
	// slow. It is about the length of a chat.
	maxEmpty = 10 * time.Minute

	unit     = 1_000_000 // a factor of 1
	maxRatio = 10        // by which a factor differs from 1, and a long gap from the pace
)

// addEstimate records in the event of a new wait what its customer is told.
func (m *Machine) addEstimate(w *que.Waiting, position int, env *entity.Env) {
	if env.ClusterVersion < 5 { // nodes of older versions would drop the fields
		return
	}
	d := que.Digest{Unstaffed: m.unstaffed(), UnservedSince: m.unservedSince()}
	m.fillEstimate(&d)
	low, high := calibratedRange(&d, position, env.Now)
	w.Position, w.LowS, w.HighS = int32(position), int32(low/time.Second), int32(high/time.Second)
}

// fillEstimate sets the fields of a digest from which waits are estimated.
func (m *Machine) fillEstimate(d *que.Digest) {
	c := m.head.Calibration
	if c == nil { // the cluster has an older version
		d.AssignmentGapMs = m.assignmentGap()
	} else if c.Waits >= minWaits && c.PaceUs >= minTime.Microseconds()/c.Waits {
		d.AssignmentGapMs, d.LowFactor, d.HighFactor = max(1, m.pace()/1000), c.LowFactor, c.HighFactor
	}
}

// trackWait gives a new attempt the estimate of its event, or that of the attempt before it.
func (m *Machine) trackWait(w routing.Waiting, ev *que.Waiting, at int64) {
	if ev.Position > 0 {
		w.EnteredAt, w.Position, w.LowS, w.HighS = at, ev.Position, ev.LowS, ev.HighS
		if m.head.Calibration == nil {
			m.head.Calibration = &que.Calibration{LowFactor: unit, HighFactor: unit}
		}
	} else if old := m.waiting[w.Conversation]; old != nil && !w.Aside() && !w.Rank.GetAway() {
		w.EnteredAt, w.Position, w.LowS, w.HighS = old.EnteredAt, old.Position, old.LowS, old.HighS
	}
}

// hadToWait reports whether no agent was free for a conversation that is offered or assigned at a time.
func (m *Machine) hadToWait(w *routing.Waiting, at int64) bool {
	if w.EnteredAt <= m.head.StaffedAt {
		return w.EnteredAt > 0 && at-m.head.StaffedAt >= opening.Milliseconds()
	}
	return at-w.EnteredAt >= atOnce.Milliseconds()
}

// calibrate learns from an assignment. took is Left.took. Customers who leave teach nothing, because their full wait is unknown.
func (m *Machine) calibrate(w *routing.Waiting, took, at int64) {
	c := m.head.Calibration
	if c == nil {
		return
	}
	if took == 0 || !m.hadToWait(w, at) {
		c.AssignedSince++
		return
	}
	if at-took-c.At > staleAfter.Milliseconds() {
		c.Weight = min(c.Weight, staleWeight)
	}
	pace := m.pace()
	gap := min(took*1000, max(maxEmpty.Microseconds(), maxRatio*pace)) // it may be a night
	c.Waits, c.Weight = c.Waits+1, min(c.Weight+1, maxWeight)
	c.PaceUs, c.At, c.AssignedSince = pace+(gap-pace)/int64(c.Weight), at, 0

	if w.HighS == 0 || w.EnteredAt <= m.head.StaffedAt {
		return // the customer had no range, or it was withdrawn
	}
	// A step is about 1 % of a factor. It is larger in a new queue. It is smaller far back, where many customers get the same wrong range
	// before the first of them is assigned.
	wait, steps := at-w.EnteredAt, min(20+c.Waits/10, 100)+int64(w.Position)
	c.LowFactor = adjust(c.LowFactor, wait < int64(w.LowS)*1000, -steps)
	c.HighFactor = adjust(c.HighFactor, wait > int64(w.HighS)*1000, steps)
}

// adjust moves the factor of a bound outwards by 0.9 / steps if a wait was beyond the bound, and otherwise inwards by 0.1 / steps. So the
// factor rests where one wait in ten is beyond it (adaptive conformal inference: Gibbs and Candès, 2021).
func adjust(factor int32, missed bool, steps int64) int32 {
	f, tenths := int64(factor), int64(-1)
	if missed {
		tenths = 9
	}
	// Multiplying by (2 + x) / (2 - x) instead of 1 + x lets a step back undo a step exactly.
	return int32(min(max(f*(20*steps+tenths)/(20*steps-tenths), unit/maxRatio), unit*maxRatio))
}

// pace returns the time per assignment while no agent is free, in microseconds.
//
// Agents are at least as fast as they have been since the last wait, so the pace of a night does not apply to a rush at noon. That must
// show in the last assignments and also over a longer time, because a burst only fills free capacity.
func (m *Machine) pace() int64 {
	c, at := m.head.Calibration, m.head.AssignedAt
	if c.AssignedSince == 0 {
		return c.PaceUs
	}
	sustained := (max(0, at[len(at)-1]-c.At) + maxEmpty.Milliseconds()) * 1000 / c.AssignedSince
	return min(c.PaceUs, max(sustained, m.assignmentGap()*1000))
}

// assignmentGap returns the mean time between the last assignments in milliseconds; 0 = unknown. The longest gap is left out, because it
// may be a night.
func (m *Machine) assignmentGap() int64 {
	at, took := m.head.AssignedAt, m.head.Took
	if len(at) <= minWaits {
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
