package list

import (
	"slices"

	"parley/engine/id"
)

// HasOpen reports whether a conversation of a contact is known that has not ended. It reads only memory and never waits. False
// proves nothing, because it leaves out the shards that are in use or not read yet, and the events that the index lacks.
// shards is the number of shards of the cluster.
func (x *Index) HasOpen(contact id.ID, shards uint16) bool {
	for n := range shards {
		if x.shards[n].hasOpen(contact) {
			return true
		}
	}
	return false
}

func (s *shard) hasOpen(contact id.ID) bool {
	if !s.mu.TryLock() {
		return false
	}
	defer s.mu.Unlock()
	s.update()
	return slices.ContainsFunc(s.mu.groups.of(term{byContact, contact}), func(t *tracked) bool { return !t.entry.ended() })
}
