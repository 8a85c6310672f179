package articles

import (
	"parley/engine/id"
	"parley/engine/msg/art"
)

// The score of an article whose similarity is known. It has the scale of the scores of words, so
// that the cutoffs hold for both.
const (
	wordsWeight   = 0.3
	meaningWeight = 0.8
	unrelated     = 0.15 // the similarity that adds nothing
)

// addMeaning combines the scores of words, by slot, with the similarities that a gateway has
// computed. An article without one, such as a draft, keeps its score.
func (s *State) addMeaning(scores []float64, similar []*art.Similar) {
	for _, near := range similar {
		a := s.all[id.FromBytes(near.Id)]
		if a == nil {
			continue
		}
		meaning := max(0, float64(near.Similarity)-unrelated)
		scores[a.slot] = wordsWeight*scores[a.slot] + meaningWeight*meaning
	}
}
