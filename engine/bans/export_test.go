package bans

// TouchAll makes Dirty return every row.
func (s *State) TouchAll() {
	for i := range s.all {
		s.Touch(rowBan, i)
	}
}
