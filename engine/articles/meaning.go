package articles

import (
	"slices"

	"parley/engine/id"
	"parley/engine/msg/art"
)

// The score of an article whose similarity is known. It has the scale of the scores of words, so
// that the cutoffs hold for both.
const (
	wordsWeight   = 0.36
	meaningWeight = 0.80
)

// An article has to stand out, because in a bank any question about money is somewhat like many
// articles. So a part of the mean similarity of those after the best one is subtracted.
const (
	runnersUp       = 5
	runnersUpWeight = 0.5
	unrelated       = -0.1 // the similarity of a runner-up that a small knowledge base lacks
)

// nearlyBestByMeaning replaces nearlyBest, because that subtraction widens the gaps.
const nearlyBestByMeaning = 0.2

// MaxSimilar is the number of nearest articles that a gateway names.
const MaxSimilar = 200

// addMeaning combines the scores of words, by slot, with the similarities that a gateway has
// computed. An article that has no vector, such as a draft, keeps its score.
func (s *State) addMeaning(scores []float64, readable *scope, similar []*art.Similar) {
	var slots []slot
	var similarities []float64
	for _, near := range similar {
		a := s.all[id.FromBytes(near.Id)]
		if a != nil && readable.has[a.slot] {
			slots = append(slots, a.slot)
			similarities = append(similarities, float64(near.Similarity))
		}
	}
	baseline := runnersUpWeight * mean(highest(similarities, 1+runnersUp, unrelated)[1:])
	words := slices.Clone(scores)
	// The other articles are further away, which must not favour them. But if a filter
	// has left hardly any of the nearest, the others need their words to be found at all.
	if len(similar) == MaxSimilar && len(slots) > runnersUp {
		for _, a := range s.all {
			if a.Visibility != art.Visibility_DRAFT {
				scores[a.slot] *= wordsWeight
			}
		}
	}
	for i, at := range slots {
		scores[at] = wordsWeight*words[at] + meaningWeight*max(0, similarities[i]-baseline)
	}
}
