package erasures

// TouchAll makes Dirty return every row.
func (s *State) TouchAll() {
	for k := range s.pending {
		s.dirty[k] = struct{}{}
	}
}
