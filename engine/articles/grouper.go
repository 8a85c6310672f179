package articles

import (
	"cmp"
	"slices"
	"strings"
)

const (
	// minOverlap is the share of all words of two similar questions that both of them have.
	minOverlap = 0.6
	// stemLength is the number of letters by which words are compared, so that endings do not count.
	stemLength = 6
)

// Wording is what questions with the same words about their subject have in common.
type Wording struct {
	Words string // the beginnings of these words, sorted
	First int    // the position of the first such question in the order of Grouper.Add
	Count int
}

// Group is a set of similar questions.
type Group struct {
	Scope    string
	Wordings []*Wording // the most frequent first
	Count    int
}

// Grouper finds similar questions. The zero value is ready to use.
type Grouper struct {
	wordings map[scoped]*Wording
	order    []scoped
	added    int
}

type scoped struct{ scope, words string }

// Add adds a question. It is compared only with those of the same scope.
func (g *Grouper) Add(scope, text, language string) {
	words := subjectWords(text, language)
	for i, w := range words {
		letters := []rune(strings.TrimSuffix(w, "s"))
		words[i] = string(letters[:min(len(letters), stemLength)])
	}
	slices.Sort(words)
	key := scoped{scope, strings.Join(slices.Compact(words), " ")}
	if g.wordings == nil {
		g.wordings = map[scoped]*Wording{}
	}
	if g.wordings[key] == nil {
		g.wordings[key] = &Wording{Words: key.words, First: g.added}
		g.order = append(g.order, key)
	}
	g.wordings[key].Count++
	g.added++
}

// Groups returns the groups, the largest first. A wording is compared with the first one of each
// group only, so that a chain of similar questions does not join different subjects.
func (g *Grouper) Groups() []*Group {
	slices.SortStableFunc(g.order, func(a, b scoped) int {
		return cmp.Compare(g.wordings[b].Count, g.wordings[a].Count)
	})
	var groups []*Group
	var sizes []int              // for each group, the number of words of its first wording
	byWord := map[scoped][]int{} // the groups whose first wording has a word
	shared := make([]int, len(g.order))
	for _, key := range g.order {
		words := strings.Fields(key.words)
		clear(shared)
		best, most := len(groups), 0.0
		for _, w := range words {
			for _, n := range byWord[scoped{key.scope, w}] {
				shared[n]++
				overlap := float64(shared[n]) / float64(len(words)+sizes[n]-shared[n])
				if overlap >= minOverlap && overlap > most {
					best, most = n, overlap
				}
			}
		}
		if best == len(groups) {
			groups, sizes = append(groups, &Group{Scope: key.scope}), append(sizes, len(words))
			for _, w := range words {
				word := scoped{key.scope, w}
				byWord[word] = append(byWord[word], best)
			}
		}
		groups[best].Wordings = append(groups[best].Wordings, g.wordings[key])
		groups[best].Count += g.wordings[key].Count
	}
	slices.SortStableFunc(groups, func(a, b *Group) int { return cmp.Compare(b.Count, a.Count) })
	return groups
}
