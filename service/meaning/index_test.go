package meaning

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"parley/engine/articles"
)

// BenchmarkNearest compares a question with the most articles, each of ten texts.
func BenchmarkNearest(b *testing.B) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, dimensions := range []int{384, 1536} {
		entries := make([]*entry, articles.MaxArticles)
		for i := range entries {
			v := make(vector, dimensions)
			for d := range v {
				v[d] = random.Float32() - 0.5
			}
			entries[i] = &entry{}
			entries[i].setVectors(slices.Repeat([]vector{normalize(v)}, 10))
		}
		b.Run(fmt.Sprint(dimensions), func(b *testing.B) {
			for b.Loop() {
				new(space).nearest(entries, entries[0].whole)
			}
		})
	}
}
