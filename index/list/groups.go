package list

import (
	"iter"
	"maps"
	"slices"

	"parley/engine/id"
)

// groups files the tracked conversations of a shard under their terms, as postings file those on disk.
type groups [termKinds]map[id.ID][]*tracked

// place is the position of a tracked conversation in the group of a term.
type place struct {
	term
	at int32
}

func (g *groups) of(t term) []*tracked { return g[t.kind][t.of] }

func (g *groups) size(terms []term) (n int) {
	for _, t := range terms {
		n += len(g.of(t))
	}
	return n
}

// appendTerms appends the terms of a tracked conversation, each once.
func (t *tracked) appendTerms(all []term) []term {
	e := &t.entry
	all = appendListedTerms(append(all, term{byContact, e.contact}), e)
	for _, a := range e.present {
		if guest := numbered(byGuest, a); !slices.Contains(all, guest) {
			all = append(all, guest)
		}
	}
	if e.returnsTo != 0 {
		all = append(all, numbered(byReturnsTo, e.returnsTo))
	}
	if e.deleted != 0 {
		all = append(all, term{kind: deleted})
	}
	if t.posted != nil {
		all = append(all, term{kind: superseded})
	}
	return all
}

// file moves a conversation to the groups of its entry, and reports whether these have changed. Most events change none.
func (g *groups) file(t *tracked) bool {
	terms := t.appendTerms(make([]term, 0, 8))
	if slices.EqualFunc(terms, t.places, func(t term, p place) bool { return t == p.term }) {
		return false
	}
	g.remove(t)
	t.places = slices.Grow(t.places, len(terms))
	for _, to := range terms {
		if g[to.kind] == nil {
			g[to.kind] = map[id.ID][]*tracked{}
		}
		group := g.of(to)
		g[to.kind][to.of], t.places = append(group, t), append(t.places, place{to, int32(len(group))})
	}
	return true
}

// remove takes a conversation out of its groups. The last one of each group takes its place.
func (g *groups) remove(t *tracked) {
	for _, p := range t.places {
		group := g.of(p.term)
		last := len(group) - 1
		moved := group[last]
		moved.places[slices.Index(moved.places, place{p.term, int32(last)})].at = p.at
		group[p.at], group[last] = moved, nil
		if g[p.kind][p.of] = group[:last]; last == 0 {
			delete(g[p.kind], p.of)
		}
	}
	t.places = t.places[:0]
}

// fewTracked is the number of conversations of a shard that are tested without looking for a better plan.
const fewTracked = 8

// matching returns groups that contain all conversations which a scan selects. A conversation may be in several of them.
func (g *groups) matching(s *scan) iter.Seq[[]*tracked] {
	return func(yield func([]*tracked) bool) {
		if terms, ok := g.choose(s); ok {
			for _, t := range terms {
				if !yield(g.of(t)) {
					return
				}
			}
			return
		}
		for scope, group := range g[byScope] {
			if e := inScope(scope); s.matchesScope(&e) && !yield(group) {
				return
			}
		}
	}
}

// choose returns the terms with the fewest conversations that contain all which a scan selects. It returns false if only the scopes tell.
func (g *groups) choose(s *scan) (best []term, ok bool) {
	if len(s.narrowed) == 0 {
		return s.queueTerms()
	}
	fewest := 0
	consider := func(terms []term) {
		if n := g.size(terms); !ok || n < fewest {
			best, fewest, ok = terms, n, true
		}
	}
	for _, terms := range s.narrowed {
		consider(terms)
	}
	if fewest > fewTracked {
		if terms, narrows := s.queueTerms(); narrows {
			consider(terms)
		}
	}
	return best, ok
}

// queueTerms returns the matching scopes of the filter's queue, or else those of the viewer's queues with the terms of what the viewer sees
// elsewhere. It returns false if that leaves out no queue. The terms are valid until the next call.
func (s *scan) queueTerms() ([]term, bool) {
	queues := []uint32{s.queue}
	if s.terms = s.terms[:0]; s.queue == 0 {
		if s.everything || s.seesAll {
			return nil, false
		}
		queues = slices.Collect(maps.Keys(s.queues))
		s.terms = append(s.terms, s.teamTerms()...)
	}
	for _, queue := range queues {
		for _, scope := range s.index.scopes.of(queue) {
			if e := inScope(scope); s.matchesScope(&e) {
				s.terms = append(s.terms, term{byScope, scope})
			}
		}
	}
	return s.terms, true
}
