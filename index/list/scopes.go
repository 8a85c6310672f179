package list

import (
	"maps"
	"slices"
	"sync"

	"parley/engine/centre"
	"parley/engine/id"
)

// scopes has the scopes that any shard has had since the index was opened, and caches in which queues each viewer sees some of them.
// Deciding that for each query would cost more than the conversations of one queue.
type scopes struct {
	mu struct {
		sync.Mutex
		byQueue    map[uint32][]id.ID // the slices are only appended to
		readScopes []readScope        // likewise
		config     *centre.Config     // by which visible was decided
		visible    map[id.ID]visibleQueues
	}
}

type visibleQueues struct {
	queues  []uint32 // sorted, and never modified
	decided int      // how many of the read scopes
}

func readScopeOf(scope id.ID) readScope {
	e := inScope(scope)
	return readScope{e.queue, e.inbox, e.topic}
}

// add records a scope. The caller holds the lock of the shard that has it, so a query of that shard cannot miss it.
func (s *scopes) add(scope id.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := readScopeOf(scope)
	known := s.mu.byQueue[r.queue]
	if slices.Contains(known, scope) {
		return
	}
	if !slices.ContainsFunc(known, func(other id.ID) bool { return readScopeOf(other) == r }) {
		s.mu.readScopes = append(s.mu.readScopes, r)
	}
	if s.mu.byQueue == nil {
		s.mu.byQueue = map[uint32][]id.ID{}
	}
	s.mu.byQueue[r.queue] = append(known, scope)
}

func (s *scopes) of(queue uint32) []id.ID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.byQueue[queue]
}

// visibleTo returns the sorted queues in which the viewer of a filter may see a conversation because of its scope, or that any queue may have one.
func (s *scopes) visibleTo(f *filter) (queues []uint32, all bool) {
	switch {
	case f.everything:
		return nil, true
	case f.config == nil:
		return slices.Sorted(maps.Keys(f.queues)), false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.mu.config != f.config {
		s.mu.config, s.mu.visible = f.config, map[id.ID]visibleQueues{}
	}
	v := s.mu.visible[f.viewer]
	if v.decided < len(s.mu.readScopes) {
		queues = slices.Clone(v.queues)
		for _, r := range s.mu.readScopes[v.decided:] {
			if d := f.decideAnew(r); d.stays || d.returns {
				queues = append(queues, r.queue)
			}
		}
		slices.Sort(queues)
		v = visibleQueues{slices.Compact(queues), len(s.mu.readScopes)}
		s.mu.visible[f.viewer] = v
	}
	return v.queues, len(v.queues) == len(s.mu.byQueue)
}
