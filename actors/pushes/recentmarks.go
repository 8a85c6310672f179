package pushes

import (
	"slices"
	"time"

	"parley/actors"
)

// marksKeptFor covers the time in which a leader writes marks, and that in which the next leader is found.
const marksKeptFor = actors.MarksDelay + marksWait

// recentMarks has the highest marks of each participant that a leader has published, and may not have written yet.
type recentMarks []delayedMark

func (r *recentMarks) add(v actors.Volatile, now time.Time) {
	*r = slices.DeleteFunc(*r, func(m delayedMark) bool {
		if m.v.By == v.By {
			v = v.HighestMarks(m.v)
		}
		return m.v.By == v.By || now.Sub(m.since) > marksKeptFor
	})
	*r = append(*r, delayedMark{v, now})
}

// volatile passes information that is not logged to the listener.
func (f *follow) volatile(gen uint64, v actors.Volatile) {
	f.notify(gen, func() {
		if v.Kind == actors.KindMarks {
			f.mu.marks.add(v, f.p.opts.Now())
		}
		f.to.Volatile(v)
	})
}

// repeatMarks sends the recent marks to the leader of a term if it is a new one. The lock must be held.
func (f *follow) repeatMarks(term uint64) {
	if term == f.mu.term {
		return
	}
	marks := f.mu.marks
	f.mu.term, f.mu.marks = term, nil
	for _, m := range marks {
		now := f.p.opts.Now()
		if now.Sub(m.since) <= marksKeptFor && !f.p.deliverMark(f.ref.ID, m.v) {
			f.p.marks.keep(markKey{f.ref.ID, m.v.By}, m.v, now)
		}
	}
}
