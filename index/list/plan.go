package list

import (
	"math"

	"parley/engine/id"
)

// plan names the terms whose postings contain all ended conversations of a shard that a filter selects.
type plan struct {
	terms    []sizedTerm
	postings int64

	// scopes has the scopes among the terms, if there are other terms too; see repeats.
	scopes map[id.ID]bool
}

type sizedTerm struct {
	term
	size
}

func (s *sizes) plan(terms ...term) (p plan) {
	for _, t := range terms {
		p.add(t, s.of(t))
	}
	return p
}

func (p *plan) add(t term, s size) {
	if s.postings > 0 {
		p.terms, p.postings = append(p.terms, sizedTerm{t, s}), p.postings+s.postings
	}
}

func (p *plan) include(o plan) {
	p.terms, p.postings = append(p.terms, o.terms...), p.postings+o.postings
}

// share is one in so many. A term costs a seek in each class, and the text of a posting costs one too. So all conversations are read
// instead of a plan that leaves out less than this share of them, and all texts instead of a plan that needs more than this share.
const share = 16

// choose returns the cheapest plan. scoped returns the plan of the scopes. With mine, only the viewer's own conversations are needed.
func (f *filter) choose(s *sizes, scoped func() plan, mine bool) plan {
	switch {
	case !f.contact.IsZero():
		return plan{terms: []sizedTerm{{term{byContact, f.contact}, size{newest: endOfTime, classes: allClasses}}}}
	case f.deletedFor != 0 && !f.everything:
		return s.plan(term{kind: deleted})
	}
	best := plan{postings: math.MaxInt64}
	if f.sla != 0 {
		best = s.plan(term{kind: missedTarget})
	}
	for _, terms := range f.narrowing(mine) {
		if p := s.plan(terms...); p.postings < best.postings {
			best = p
		}
	}
	// Planning by scopes does not pay for a few postings, nor if they would include all of the viewer's own anyway.
	own := (mine || f.owner != 0 && f.owner == f.self) && !f.narrowsScopes()
	if !own && best.postings >= int64(len(s[byScope])) {
		if p := scoped(); p.postings <= best.postings {
			best = p
		}
	}
	switch all := s.of(term{kind: listed}).postings; {
	case f.needsText(f.lists(mine)) && best.postings > all/share:
		return s.plan(term{kind: withText})
	case best.postings > all-all/share && !f.sortsByInbox: // see page.activeIn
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
	one(f.owner != 0, numbered(byOwner, f.owner))
	one(f.returnsTo != 0, numbered(byReturnsTo, f.returnsTo))
	one(f.score != 0, numbered(byScore, uint32(f.score)))
	if f.priority != nil {
		one(*f.priority != 0, numbered(byPriority, uint32(*f.priority)))
	}
	one(f.abandoned, term{kind: abandoned})
	one(f.merged != nil && *f.merged, term{kind: merged})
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
	if f.score == 0 && (f.ratedSince != 0 || f.commented) {
		groups = append(groups, []term{numbered(byScore, 1), numbered(byScore, 2), numbered(byScore, 3)})
	}
	if mine {
		groups = append(groups, f.own(nil))
	}
	return groups
}

// own returns the terms of the conversations in which the viewer took part, and of those that have one of some other owners.
func (f *filter) own(others map[uint32]bool) []term {
	terms := []term{numbered(byGuest, f.self)}
	if f.matchesOwner(f.self) {
		terms = append(terms, numbered(byOwner, f.self))
	}
	for n := range others {
		if n != f.self && f.matchesOwner(n) {
			terms = append(terms, numbered(byOwner, n))
		}
	}
	return terms
}

// teamTerms returns the terms of the conversations that the viewer may see in any queue: their own and those of their teams.
func (f *filter) teamTerms() []term {
	if f.team == nil {
		f.team = f.own(f.members)
	}
	return f.team
}

// repeats reports whether the posting of a term belongs to a conversation that another term of the plan has too.
func (f *filter) repeats(p *plan, t term, e *entry) bool {
	return p.scopes != nil && (t.kind == byOwner || t.kind == byGuest) && (p.scopes[scopeOf(e)] || t.kind == byGuest && f.members[e.owner])
}

// scoped returns the plan that reads the scopes which the filter selects. In place of those that the viewer does not see, it reads the
// conversations of the viewer and of their teams, if these are fewer. partly is that plan without the scopes that the viewer sees.
func (f *filter) scoped(s *sizes) (p, partly plan) {
	if f.seesAll && !f.narrowsScopes() && !f.parked && !f.sortsByInbox { // a large centre has thousands of scopes
		return s.plan(term{kind: listed}), plan{}
	}
	own := s.plan(f.teamTerms()...)
	for scope, size := range s[byScope] {
		e := inScope(scope)
		switch {
		case !f.matchesScope(&e):
		case f.sees(&e):
			p.add(term{byScope, scope}, size)
		case partly.postings <= own.postings:
			partly.add(term{byScope, scope}, size)
		}
	}
	if own.postings < partly.postings {
		partly = own
		partly.scopes = map[id.ID]bool{}
		for _, t := range p.terms {
			partly.scopes[t.of] = true
		}
	}
	p.include(partly)
	p.scopes = partly.scopes
	return p, partly
}
