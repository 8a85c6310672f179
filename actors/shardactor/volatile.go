package shardactor

import (
	"slices"

	"parley/actors"
	"parley/engine/id"
)

// volatile sends information that is not logged to the subscribers of an entity.
func (p *publisher) volatile(r id.Ref, v actors.Volatile) {
	t := p.topics[r]
	if t == nil {
		return
	}
	switch v.Kind {
	case actors.KindMarks:
		t.storeMarks(v)
	case actors.KindColleague:
		t.colleague = &v
	case actors.KindVisit:
		t.pages = append(t.pages[max(0, len(t.pages)-actors.MaxVisits+1):], v)
	}
	for sub := range t.subs {
		if !sub.opening && !sub.gone.Load() {
			sub.to.Volatile(v)
		}
	}
}

// marksKept is the maximum number of participants whose marks a topic keeps.
const marksKept = 64

// storeMarks stores marks for later subscribers. Marks never decrease.
func (t *topic) storeMarks(v actors.Volatile) {
	at := slices.IndexFunc(t.marks, func(m actors.Volatile) bool { return m.By == v.By })
	if at < 0 {
		t.marks = append(t.marks[max(0, len(t.marks)-marksKept+1):], v)
		return
	}
	t.marks[at] = v.HighestMarks(t.marks[at])
}
