package articles

import "parley/engine/id"

// TouchAll makes Dirty return every row.
func (s *State) TouchAll() {
	s.Touch(rowCategories, id.ID{})
	for i := range s.all {
		s.Touch(rowArticle, i)
		s.Touch(rowCounts, i)
	}
}
