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

		config  *centre.Config     // from which the following are derived
		homes   [][]id.ID          // of the read scopes
		members map[id.ID][][]byte // by viewer; see supervised
		visible map[id.ID]visibleQueues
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

// use drops what a change of the configuration may have outdated. The caller holds the lock.
func (s *scopes) use(config *centre.Config) {
	old := s.mu.config
	if old == config {
		return
	}
	s.mu.config = config
	if old != nil {
		if config.Version < old.Version { // of a query that began earlier; the other direction compares all agents
			old, config = config, old
		}
		d := centre.Diff(old, config) // Serving covers a queue that gets its first member or loses its last one
		if !d.Settings && !d.Roles && !d.Serving && len(d.Teams)+len(d.Inboxes) == 0 && len(old.Queues) == len(config.Queues) &&
			maps.Equal(old.APIKeys, config.APIKeys) {
			for _, agent := range d.Agents {
				delete(s.mu.members, agent)
				delete(s.mu.visible, agent)
			}
			return
		}
	}
	s.mu.homes, s.mu.members, s.mu.visible = nil, map[id.ID][][]byte{}, map[id.ID]visibleQueues{}
}

// supervisedBy is supervised with a cache.
func (s *scopes) supervisedBy(config *centre.Config, viewer id.ID) [][]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.use(config)
	members, known := s.mu.members[viewer]
	if !known {
		members = supervised(config, viewer)
		s.mu.members[viewer] = members
	}
	return members
}

// visibleTo returns the sorted queues in which the viewer of a filter may see a conversation because of its scope, or that any queue may have one.
func (s *scopes) visibleTo(f *filter) (queues []uint32, all bool) {
	switch {
	case f.everything, f.seesAll, f.viewer.IsZero():
		return nil, true
	case f.config == nil:
		return slices.Sorted(maps.Keys(f.queues)), false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.use(f.config)
	for _, r := range s.mu.readScopes[len(s.mu.homes):] {
		s.mu.homes = append(s.mu.homes, f.homes(r))
	}
	v := s.mu.visible[f.viewer]
	if v.decided < len(s.mu.readScopes) {
		queues = slices.Clone(v.queues)
		for n, r := range s.mu.readScopes[v.decided:] {
			if slices.ContainsFunc(s.mu.homes[v.decided+n], func(queue id.ID) bool { return f.config.Sees(f.viewer, queue) }) {
				queues = append(queues, r.queue)
			}
		}
		slices.Sort(queues)
		v = visibleQueues{slices.Compact(queues), len(s.mu.readScopes)}
		s.mu.visible[f.viewer] = v
	}
	return v.queues, len(v.queues) == len(s.mu.byQueue)
}
