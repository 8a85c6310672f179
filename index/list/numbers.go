package list

import (
	"bytes"
	"sync"

	"parley/engine/id"
)

func compareIDs(a, b id.ID) int { return bytes.Compare(a[:], b[:]) }

// dictionary assigns numbers to queues and agents, because a number needs a quarter of the memory of an id. 0 is the zero ID.
type dictionary struct {
	mu sync.RWMutex
	of map[id.ID]uint32
	at []id.ID
}

func (d *dictionary) number(i id.ID) uint32 {
	if i.IsZero() {
		return 0
	}
	if n, ok := d.known(i); ok {
		return n
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if n, ok := d.of[i]; ok {
		return n
	}
	if d.of == nil {
		d.of, d.at = map[id.ID]uint32{}, make([]id.ID, 1)
	}
	n := uint32(len(d.at))
	d.of[i], d.at = n, append(d.at, i)
	return n
}

// known returns the number of an ID that occurs in a conversation.
func (d *dictionary) known(i id.ID) (uint32, bool) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	n, ok := d.of[i]
	return n, ok
}

func (d *dictionary) id(n uint32) id.ID {
	d.mu.RLock()
	defer d.mu.RUnlock()
	if int(n) < len(d.at) {
		return d.at[n]
	}
	return id.ID{}
}

// sets assigns a number to each set of agents, labels or queues, because a conversation has few of them and the same sets occur
// often. 0 is the empty set.
type sets struct {
	mu sync.RWMutex
	of map[string]uint32
	at [][]id.ID
}

// number returns the number of a set. The ids must be sorted, and are copied.
func (s *sets) number(members []id.ID) uint32 {
	if len(members) == 0 {
		return 0
	}
	key := make([]byte, 0, 64)
	for _, m := range members {
		key = append(key, m[:]...)
	}
	s.mu.RLock()
	n, ok := s.of[string(key)]
	s.mu.RUnlock()
	if ok {
		return n
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if n, ok := s.of[string(key)]; ok {
		return n
	}
	if s.of == nil {
		s.of, s.at = map[string]uint32{}, make([][]id.ID, 1)
	}
	n = uint32(len(s.at))
	s.of[string(key)], s.at = n, append(s.at, append([]id.ID{}, members...))
	return n
}

// members returns the set with a number.
func (s *sets) members(n uint32) []id.ID {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if int(n) < len(s.at) {
		return s.at[n]
	}
	return nil
}

// with reports for each number whether the set contains the member.
func (s *sets) with(member id.ID) flags {
	s.mu.RLock()
	defer s.mu.RUnlock()
	f := make(flags, len(s.at))
	for n, members := range s.at {
		for _, m := range members {
			f[n] = f[n] || m == member
		}
	}
	return f
}

// flags has a value for each number. It is false for numbers that were assigned later.
type flags []bool

func (f flags) has(n uint32) bool { return int(n) < len(f) && f[n] }

// with returns the flags with that of n set.
func (f flags) with(n uint32) flags {
	if grow := int(n) + 1 - len(f); grow > 0 {
		f = append(f, make(flags, grow)...)
	}
	f[n] = true
	return f
}
