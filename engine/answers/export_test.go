package answers

// TouchAll makes Dirty return every row.
func (s *State) TouchAll() {
	for i := range s.all {
		s.Touch(rowAnswer, i)
		s.Touch(rowUses, i)
	}
	for i := range s.views {
		s.Touch(rowView, i)
	}
}
