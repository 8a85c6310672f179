package list

import "parley/engine/id"

// plan names the terms whose postings contain all ended conversations of a shard that a filter selects.
type plan struct {
	terms []term
	size  int64 // of their postings together

	// scopes has the scopes among the terms, if there are other terms too. The postings of those are skipped if they are in one of the scopes.
	scopes map[id.ID]bool
}

func (s *sizes) plan(terms ...term) (p plan) {
	for _, t := range terms {
		p.add(t, s.of(t))
	}
	return p
}

func (p *plan) add(t term, size int64) {
	if size > 0 {
		p.terms, p.size = append(p.terms, t), p.size+size
	}
}

// A term costs a seek in each class, and the text of a posting costs one too. So the postings of all conversations are read instead if the
// plan has a large share of them and more than fewTerms terms, or needs texts.
const (
	fewTerms       = 8
	largeShare     = 4  // one in so many
	largeTextShare = 16 // likewise
)

// choose returns the cheapest plan. scoped is the result of scoped. With mine, only the viewer's own conversations are needed.
func (f *filter) choose(s *sizes, scoped plan, mine bool) plan {
	switch {
	case !f.contact.IsZero():
		return plan{terms: []term{{byContact, f.contact}}}
	case f.deletedFor != 0 && !f.everything:
		return s.plan(term{kind: deleted})
	}
	best := scoped
	for _, terms := range f.narrowing(mine) {
		if p := s.plan(terms...); p.size < best.size {
			best = p
		}
	}
	switch all := s.of(term{kind: listed}); {
	case f.needsText(mine) && best.size*largeTextShare > all:
		return s.plan(term{kind: withText})
	case len(best.terms) > fewTerms && best.size*largeShare > all:
		best = s.plan(term{kind: listed})
	}
	if f.everything {
		best.add(term{kind: deleted}, s.of(term{kind: deleted}))
	}
	if f.everything && f.endedBefore == 0 {
		best.add(term{kind: erasedOnly}, s.of(term{kind: erasedOnly}))
	}
	return best
}

// narrowing returns groups of terms. Each group contains all that the filter selects, and no conversation twice.
func (f *filter) narrowing(mine bool) (groups [][]term) {
	one := func(applies bool, t term) {
		if applies {
			groups = append(groups, []term{t})
		}
	}
	one(true, term{kind: listed})
	one(f.owner != 0, numbered(byOwner, f.owner))
	one(f.score != 0, numbered(byScore, uint32(f.score)))
	one(f.abandoned, term{kind: abandoned})
	one(f.unsentAt != 0, term{kind: unsent})
	for _, l := range f.labels {
		one(true, numbered(byLabel, l))
	}
	if f.owners != nil {
		var owners []term
		for n := range f.owners {
			owners = append(owners, numbered(byOwner, n))
		}
		groups = append(groups, owners)
	}
	if mine {
		groups = append(groups, f.own())
	}
	return groups
}

// own returns the terms of the conversations in which the viewer took part.
func (f *filter) own() []term { return []term{numbered(byOwner, f.self), numbered(byGuest, f.self)} }

// scoped returns the plan that reads the scopes which the filter selects, and whether the viewer sees all of their conversations.
// Of scopes that the viewer does not see, it reads the viewer's own conversations.
func (f *filter) scoped(s *sizes) (p plan, seesAll bool) {
	seesAll, hidden := true, false
	for scope, size := range s[byScope] {
		e := inScope(scope)
		if !f.matchesScope(&e) {
			continue
		}
		some, all := f.seesScope(&e)
		if some {
			p.add(term{byScope, scope}, size)
		}
		seesAll, hidden = seesAll && all, hidden || !some
	}
	if hidden {
		p.scopes = make(map[id.ID]bool, len(p.terms))
		for _, t := range p.terms {
			p.scopes[t.of] = true
		}
		for _, t := range f.own() {
			p.add(t, s.of(t))
		}
	}
	return p, seesAll
}
