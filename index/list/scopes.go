package list

import (
	"slices"
	"sync"

	"parley/engine/id"
)

// scopes has the scopes that any shard has had since the index was opened.
type scopes struct {
	mu struct {
		sync.Mutex
		byQueue map[uint32][]id.ID // the slices are only appended to
	}
}

// add records a scope. The caller holds the lock of the shard that has it, so a query of that shard cannot miss it.
func (s *scopes) add(scope id.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	queue := inScope(scope).queue
	if slices.Contains(s.mu.byQueue[queue], scope) {
		return
	}
	if s.mu.byQueue == nil {
		s.mu.byQueue = map[uint32][]id.ID{}
	}
	s.mu.byQueue[queue] = append(s.mu.byQueue[queue], scope)
}

func (s *scopes) of(queue uint32) []id.ID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.byQueue[queue]
}
