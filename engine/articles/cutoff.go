package articles

import (
	"cmp"
	"slices"

	"parley/engine/msg/art"
	"parley/engine/spelling"
)

// cutoff says which articles fit a question.
type cutoff struct {
	best   float64 // none does unless one has this score,
	margin float64 // and this margin over the articles that would not be suggested
	score  float64 // the least score of each
	share  float64 // its least share of the best score
}

// nearlyBest is the share of the best score that a nearly as good article has.
const nearlyBest = 0.5

var (
	// A suggestion that does not help costs the customer time.
	forCustomer = cutoff{best: 0.19, margin: 0.14, share: nearlyBest}
	// A person who searches judges the results, but wants none that only shares a few letters.
	forSearch = cutoff{best: 0.08, score: 0.06, share: 0.1}
	// A model reads weak results at no cost to the customer.
	forModel = cutoff{best: 0.04, share: 0.05}
)

// marginWeight is the part of the runners-up's mean score that the margin subtracts.
// It is below 1, so that many articles may fit if they fit well.
const marginWeight = 0.6

// ranking has the scores of the readable articles for one question.
type ranking struct {
	readable     []*article
	scores       []float64 // by slot
	hasAllWords  []bool    // by slot; all false unless the search is literal
	best, margin float64
	hasTitle     bool // the question is the title of an article
	byMeaning    bool
}

// sameGist and sameTitle put an article whose title is the question before all others.
const sameGist, sameTitle = 1000, 2000

// rank scores the readable articles. With literal, it also looks for all words of the question.
func (s *State) rank(
	readable []*article, question string, similar []*art.Similar, literal bool,
) *ranking {
	scope := s.index.scope()
	scope.needsKeyword = literal
	for _, a := range readable {
		scope.include(a.slot)
	}
	terms := split(question)
	scores, hasEachKeyword := scope.scores(terms)
	r := &ranking{readable: readable, scores: scores, byMeaning: len(similar) > 0}
	if r.byMeaning {
		s.addMeaning(r.scores, scope, similar)
	}
	if literal {
		r.hasAllWords = scope.literal(terms)
	} else {
		r.hasAllWords = make([]bool, len(r.scores))
	}
	top := highest(r.scores, maxSuggested+runnersUp, 0)
	r.best = top[0]
	r.margin = r.best - marginWeight*mean(top[maxSuggested:])

	folded, asked := spelling.Search(question), gist(terms)
	for _, a := range readable {
		if r.scores[a.slot] == r.best && hasEachKeyword[a.slot] {
			r.margin = r.best // "vouchers" is answered, however many articles are about them
		}
		switch {
		case a.title == folded:
			r.scores[a.slot] += sameTitle
		case a.gist == asked && asked != "":
			r.scores[a.slot] += sameGist
		default:
			continue
		}
		r.hasTitle = true
	}
	return r
}

// reaches reports whether the best score is good enough for any results.
func (r *ranking) reaches(least cutoff) bool {
	return r.best >= least.best && r.margin >= least.margin
}

// hasAnswer reports whether a customer would get a suggestion.
func (r *ranking) hasAnswer() bool { return r.hasTitle || r.reaches(forCustomer) }

// results returns the articles that fit, the best one first. One that has all words of a
// literal search fits whatever its score, and the others must then be nearly as good as the best.
func (r *ranking) results(least cutoff) []*article {
	switch {
	case slices.Contains(r.hasAllWords, true):
		least.share = nearlyBest
	case r.byMeaning:
		least.share = min(least.share, nearlyBestByMeaning)
	}
	enough := max(least.score, least.share*r.best)
	if !r.reaches(least) {
		enough = sameGist
	}
	var found []*article
	for _, a := range r.readable {
		if r.scores[a.slot] >= enough || r.hasAllWords[a.slot] {
			found = append(found, a)
		}
	}
	slices.SortFunc(found, func(a, b *article) int {
		if r.scores[a.slot] == r.scores[b.slot] {
			return byTitle(a, b)
		}
		return cmp.Compare(r.scores[b.slot], r.scores[a.slot])
	})
	return found
}

// highest returns the n highest values in descending order. Missing and lower ones are the floor.
func highest(values []float64, n int, floor float64) []float64 {
	top := slices.Repeat([]float64{floor}, n)
	for _, value := range values {
		if value > top[0] {
			top[0] = value
			slices.Sort(top)
		}
	}
	slices.Reverse(top)
	return top
}

func mean(values []float64) float64 {
	sum := 0.0
	for _, value := range values {
		sum += value
	}
	return sum / float64(len(values))
}
