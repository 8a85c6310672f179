package meaning

import (
	"errors"
	"math"
	"slices"
)

// sample is the question with which a server is tested.
const sample = "How long does it take to boil an egg?"

// unrelated are texts that have only their form in common. The first one is the sample.
var unrelated = []string{
	sample,
	"Why is the sky blue?",
	"my neighbour plays the trumpet every evening",
	"Who won the match yesterday?",
	"Medieval castles",
	"I can't remember the name of that poem",
	"Can penguins fly?",
	"tell me a joke",
	"Hello, I have a question",
	"Can you help me please?",
	"ok thanks",
	"What is the square root of 81?",
	"Volcanoes\nMagma rises through cracks in the crust, and cools to form new rock.",
	"Chess openings\nMove a pawn to the centre first. Then develop your knights and bishops.",
	"Pruning roses\nYou can cut them back in early spring, when the buds begin to swell.",
	"Elections\nThe parliament is elected every four years.",
}

// errOtherModel means that the server's vectors cannot be compared with its earlier ones.
var errOtherModel = errors.New("the server's vectors have changed, so all articles are indexed again")

// space makes the cosines of different models comparable. Unrelated texts have a cosine of about
// 0.05 in some models and of 0.75 in others, because all of their vectors share one part. A space
// removes that part, and knows how much the rest varies by chance.
type space struct {
	common vector // the mean of the unrelated texts, which is shorter than 1
	sample packed
	chance float32 // the cosine that unrelated texts seldom exceed: two standard deviations
}

// newSpace takes the server's vectors of the unrelated texts.
func newSpace(vectors [][]float32) *space {
	s := &space{common: make(vector, len(vectors[0]))}
	for _, v := range vectors {
		s.common.add(normalize(v), 1/float32(len(vectors)))
	}
	var projected []packed
	for _, raw := range vectors {
		v, _ := s.project(raw) // the vectors of one answer have the same length
		projected = append(projected, pack(v))
	}
	s.sample = projected[0]
	s.chance = 2 * deviation(projected)
	return s
}

// deviation returns the standard deviation of the cosines of all pairs of vectors.
func deviation(vectors []packed) float32 {
	var pairs, sum, squares float64
	for i, v := range vectors {
		for _, w := range vectors[:i] {
			cosine := float64(v.cosine(w))
			pairs++
			sum += cosine
			squares += cosine * cosine
		}
	}
	mean := sum / pairs
	return float32(math.Sqrt(max(0, squares/pairs-mean*mean)))
}

// project converts a vector of the server. Errors: errOtherModel.
func (s *space) project(raw []float32) (vector, error) {
	if len(raw) != len(s.common) {
		return nil, errOtherModel
	}
	v := normalize(slices.Clone(raw))
	v.add(s.common, -1)
	return normalize(v), nil
}

// verify checks a new vector of the sample. Some servers ignore the name of the model, and many
// models have vectors of the same length. Errors: errOtherModel.
func (s *space) verify(raw []float32) error {
	const same = 0.95 // servers do not compute exactly the same numbers each time
	v, err := s.project(raw)
	if err == nil && pack(v).cosine(s.sample) < same {
		return errOtherModel
	}
	return err
}
