package report

import "encoding/binary"

// with adds a change to a timeline, which may be nil. A change that is not later than the last one replaces its
// activity, so no time counts twice after a clock was set back.
func (x *Timeline) with(at int64, a Activity) *Timeline {
	if x == nil {
		x = &Timeline{}
	}
	last := len(x.Times) - 1
	if last >= 0 && at <= x.Times[last] {
		x.Activities[last] = a
	} else {
		x.Times, x.Activities = append(x.Times, at), append(x.Activities, a)
	}
	return x
}

// Cut removes the first n changes, which must not be all, and returns them packed.
//
// The format is the two sums, and for each change its distance from the one before with its activity in two bits.
// All are varints.
func (x *Timeline) Cut(n int) (packed []byte) {
	packed = binary.AppendUvarint(packed, uint64(x.BusyBefore))
	packed = binary.AppendUvarint(packed, uint64(x.WorkingBefore))
	var before int64
	for i, at := range x.Times[:n] {
		packed = binary.AppendUvarint(packed, uint64(at-before)<<2|uint64(x.Activities[i]))
		before = at
	}
	reader := x.Reader()
	worked := reader.WorkedUntil(x.Times[n])
	x.Times, x.Activities = x.Times[n:], x.Activities[n:]
	x.BusyBefore, x.WorkingBefore = worked.Busy, worked.Working
	return packed
}

// Unpack replaces the timeline with a result of Cut. It reuses its memory.
func (x *Timeline) Unpack(packed []byte) {
	rest := varints(packed)
	x.BusyBefore, x.WorkingBefore = int64(rest.next()), int64(rest.next())
	times, activities := x.Times[:0], x.Activities[:0]
	var at int64
	for len(rest) > 0 {
		change := rest.next()
		at += int64(change) >> 2
		times, activities = append(times, at), append(activities, Activity(change&3))
	}
	x.Times, x.Activities = times, activities
}

// Worked is for how many milliseconds an agent has been busy, and busy or idle, since the first change.
// The work in an interval is the difference of two, so a report does not read the changes between them.
type Worked struct{ Busy, Working int64 }

func (w Worked) plus(a Activity, ms int64) Worked {
	switch a {
	case Activity_BUSY:
		return Worked{w.Busy + ms, w.Working + ms}
	case Activity_IDLE:
		return Worked{w.Busy, w.Working + ms}
	}
	return w
}

// TimelineReader goes forward through a timeline.
type TimelineReader struct {
	times      []int64
	activities []Activity
	before     Worked // the first of the times
}

// Reader returns a reader at the start of the timeline, which may be nil.
func (x *Timeline) Reader() TimelineReader {
	return TimelineReader{x.GetTimes(), x.GetActivities(), Worked{x.GetBusyBefore(), x.GetWorkingBefore()}}
}

// WorkedUntil returns the work before a time, which must not be earlier than that of the call before.
func (r *TimelineReader) WorkedUntil(at int64) Worked {
	for len(r.times) > 1 && r.times[1] <= at {
		r.before = r.before.plus(r.activities[0], r.times[1]-r.times[0])
		r.times, r.activities = r.times[1:], r.activities[1:]
	}
	if len(r.times) == 0 || at <= r.times[0] {
		return r.before
	}
	return r.before.plus(r.activities[0], at-r.times[0])
}
