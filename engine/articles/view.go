package articles

import (
	"bytes"
	"slices"

	"parley/engine/event"
	"parley/engine/msg/art"
)

// View lists the versions of the articles, so that a subscriber reads only those that it lacks.
func (s *State) View() event.Message {
	v := &art.View{}
	for _, a := range s.all {
		if a.Visibility != art.Visibility_DRAFT {
			v.Articles = append(v.Articles, &art.ArticleVersion{Id: a.Id, Version: a.version})
		}
	}
	slices.SortFunc(v.Articles, func(a, b *art.ArticleVersion) int { return bytes.Compare(a.Id, b.Id) })
	return v
}
