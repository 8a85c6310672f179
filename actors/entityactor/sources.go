package entityactor

import (
	"bytes"
	"cmp"
	"slices"

	"parley/engine/event"
	"parley/engine/id"
)

// sourceFilter tells for most new effects that the entity has not received them before, so that they need no read from disk. It has
// the highest seq of a limited number of sources. The id of a conversation begins with its time, so the lowest ids are dropped first.
type sourceFilter struct {
	highest []event.Source // sorted by kind and id
	partial bool           // only conversations with an id above floor are covered
	floor   id.ID
}

// maxSources returns the size of the filter for a kind of entity. A source takes 32 bytes.
func maxSources(k id.Kind) int {
	if k == id.Queue {
		return 1024
	}
	return 64
}

// mayContain returns false only if the effect was never added.
func (f *sourceFilter) mayContain(s event.Source) bool {
	if !f.covers(s.Ref) {
		return true
	}
	i, found := f.find(s.Ref)
	return found && s.Seq <= f.highest[i].Seq
}

// add records an effect. When the filter reaches limit sources, it drops a quarter of them.
func (f *sourceFilter) add(s event.Source, limit int) {
	if !f.covers(s.Ref) {
		return
	}
	i, found := f.find(s.Ref)
	if found {
		f.highest[i].Seq = max(f.highest[i].Seq, s.Seq)
		return
	}
	if f.highest = slices.Insert(f.highest, i, s); len(f.highest) >= limit {
		f.partial, f.floor = true, f.highest[limit/4].Ref.ID
		f.highest = slices.DeleteFunc(f.highest, func(s event.Source) bool { return !f.covers(s.Ref) })
	}
}

func (f *sourceFilter) covers(r id.Ref) bool {
	return !f.partial || r.Kind == id.Conversation && bytes.Compare(r.ID[:], f.floor[:]) > 0
}

func (f *sourceFilter) find(r id.Ref) (int, bool) {
	return slices.BinarySearchFunc(f.highest, r, func(s event.Source, r id.Ref) int {
		return cmp.Or(cmp.Compare(s.Ref.Kind, r.Kind), bytes.Compare(s.Ref.ID[:], r.ID[:]))
	})
}
