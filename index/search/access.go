package search

import (
	"github.com/RoaringBitmap/roaring/v2"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/listing"
)

// access says which documents a search may find. It is made once for a search, because each segment has the scopes of most agents.
type access struct {
	search   *listing.Search
	config   *centre.Config
	tookPart lookup
	seen     selection // by the viewer
	inboxes  selection // of the search
}

// selection finds the documents of some scopes. If inverse is set, its lookups find the others, because that takes fewer of them.
type selection struct {
	lookups []lookup
	inverse bool
}

func newAccess(search *listing.Search, config *centre.Config) *access {
	return &access{search: search, config: config, tookPart: lookup{field: fieldTraits, term: trait(traitReader, padded(search.Viewer)...)}}
}

// byCluster reports whether the cluster itself searches. It has no viewer, and finds what anybody can find.
func byCluster(search *listing.Search) bool { return len(search.Viewer) == 0 }

func (a *access) sees(scope string) bool {
	if a.hides(id.FromBytes([]byte(queueOfScope(scope)))) {
		return false
	}
	return byCluster(a.search) || conversation.SeenBy(scopeView(scope), a.config, id.FromBytes(a.search.Viewer))
}

// hides reports whether a queue is one of a load test or of the probe. Only simulated agents find its conversations.
func (a *access) hides(queue id.ID) bool {
	return queue.OfLoadTest() && !byCluster(a.search) && !id.FromBytes(a.search.Viewer).OfLoadTest()
}

// withoutHidden selects the documents of all queues that are not hidden.
func (a *access) withoutHidden() selection {
	s := selection{inverse: true}
	for queue := range a.config.Queues {
		if a.hides(queue) {
			s.lookups = append(s.lookups, lookup{field: fieldTraits, term: trait(traitQueue, queue.Bytes()...)})
		}
	}
	return s
}

func (a *access) covers(scope string) bool {
	return !a.search.ByInbox() || a.search.Covers(scopeView(scope).Inbox)
}

// decide sets the lookups for an index that has the given scopes.
func (a *access) decide(scopes []string) {
	a.seen, a.inboxes = a.withoutHidden(), selection{inverse: true}
	if !a.config.SeesEveryQueue(id.FromBytes(a.search.Viewer)) { // a large centre has thousands of scopes
		a.seen = selectScopes(scopes, a.sees)
	}
	if a.search.ByInbox() {
		a.inboxes = selectScopes(scopes, a.covers)
	}
}

// selectScopes selects the scopes for which wanted is true. A queue whose scopes are all wanted, or none, takes one lookup.
func selectScopes(scopes []string, wanted func(scope string) bool) selection {
	type queue struct{ in, out []string }
	queues := map[string]*queue{}
	for _, s := range scopes {
		q := queues[queueOfScope(s)]
		if q == nil {
			q = &queue{}
			queues[queueOfScope(s)] = q
		}
		if wanted(s) {
			q.in = append(q.in, s)
		} else {
			q.out = append(q.out, s)
		}
	}
	add := func(to []lookup, queue string, some, others []string) []lookup {
		if len(others) == 0 {
			return append(to, lookup{field: fieldTraits, term: trait(traitQueue, []byte(queue)...)})
		}
		for _, s := range some {
			to = append(to, lookup{field: fieldScopes, term: s})
		}
		return to
	}
	var in, out []lookup
	for name, q := range queues {
		in, out = add(in, name, q.in, q.out), add(out, name, q.out, q.in)
	}
	if len(out) < len(in) {
		return selection{lookups: out, inverse: true}
	}
	return selection{lookups: in}
}

// keepSelected removes the documents that are not in a selection, unless one of the exceptions finds them.
func (m *matcher) keepSelected(s selection, docs *roaring.Bitmap, exceptions ...lookup) {
	byScope, excepted := m.union(s.lookups...), m.union(exceptions...)
	if s.inverse {
		byScope.AndNot(excepted)
		docs.AndNot(byScope)
	} else {
		byScope.Or(excepted)
		docs.And(byScope)
	}
}
