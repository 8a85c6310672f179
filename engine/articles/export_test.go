package articles

// TouchAll makes Dirty return every row.
func (s *State) TouchAll() {
	for i := range s.all {
		s.Touch(rowArticle, i)
		s.Touch(rowCounts, i)
	}
}
