package search

import (
	"github.com/RoaringBitmap/roaring/v2"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
)

// access says which documents a viewer may read. It is made once for a search, because each segment has the scopes of most agents.
type access struct {
	viewer   id.ID
	config   *centre.Config
	tookPart lookup
	// scopes finds the documents that the viewer sees by their scope. If hidden is set, it finds the others, because that takes fewer lookups.
	scopes []lookup
	hidden bool
}

func newAccess(viewer id.ID, config *centre.Config) *access {
	return &access{viewer: viewer, config: config, tookPart: lookup{field: fieldTraits, term: trait(traitReader, viewer[:]...)}}
}

func (a *access) sees(scope string) bool {
	return conversation.SeenBy(scopeView(scope), a.config, a.viewer)
}

// decide sets the lookups for an index that has the given scopes. A queue whose scopes are all seen, or all hidden, takes one lookup.
func (a *access) decide(scopes []string) {
	type queue struct{ seen, hidden []string }
	queues := map[string]*queue{}
	for _, s := range scopes {
		q := queues[queueOfScope(s)]
		if q == nil {
			q = &queue{}
			queues[queueOfScope(s)] = q
		}
		if a.sees(s) {
			q.seen = append(q.seen, s)
		} else {
			q.hidden = append(q.hidden, s)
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
	var seen, hidden []lookup
	for name, q := range queues {
		seen, hidden = add(seen, name, q.seen, q.hidden), add(hidden, name, q.hidden, q.seen)
	}
	if a.scopes, a.hidden = seen, len(hidden) < len(seen); a.hidden {
		a.scopes = hidden
	}
}

// keepReadable removes the documents that the viewer neither sees by their scope nor took part in.
func (m *matcher) keepReadable(a *access, docs *roaring.Bitmap) {
	byScope, tookPart := m.union(a.scopes...), m.union(a.tookPart)
	if a.hidden {
		byScope.AndNot(tookPart)
		docs.AndNot(byScope)
	} else {
		byScope.Or(tookPart)
		docs.And(byScope)
	}
}
