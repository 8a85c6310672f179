package list

import (
	"iter"

	"parley/engine/msg/conv"
)

// groups divides the tracked conversations of a shard by status and owner, so that the lists which every console asks for read only their own.
type groups map[conv.Status]map[uint32][]*tracked

// add files a conversation by its entry.
func (g groups) add(t *tracked) {
	byOwner := g[t.entry.status]
	if byOwner == nil {
		byOwner = map[uint32][]*tracked{}
		g[t.entry.status] = byOwner
	}
	group := append(byOwner[t.entry.owner], t)
	byOwner[t.entry.owner], t.place = group, len(group)
}

// remove undoes add, before the entry changes.
func (g groups) remove(t *tracked) {
	if t.place == 0 {
		return
	}
	byOwner := g[t.entry.status]
	group := byOwner[t.entry.owner]
	last := len(group) - 1
	group[t.place-1], group[last].place = group[last], t.place
	group[last], t.place = nil, 0
	if byOwner[t.entry.owner] = group[:last]; last == 0 {
		delete(byOwner, t.entry.owner)
	}
}

// matching returns the groups whose status and owner a filter allows.
func (g groups) matching(f *filter) iter.Seq[[]*tracked] {
	return func(yield func([]*tracked) bool) {
		for status, byOwner := range g {
			switch {
			case !f.matchesStatus(status):
			case f.owner != 0:
				if !yield(byOwner[f.owner]) {
					return
				}
			default:
				for _, group := range byOwner {
					if !yield(group) {
						return
					}
				}
			}
		}
	}
}
