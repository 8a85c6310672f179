package articles

import (
	"iter"
	"math"
	"regexp"
	"slices"
	"strings"
)

// The lead of a document is its title, its example questions and the beginning
// of its text. A whole long text would have nearly all common trigrams. The
// bounds are in code points.
const (
	leadOfText      = 1000
	leadOfQuestions = 3000
	leadOfQuery     = 500
)

// gram is a packed trigram, or one or two characters of a script without spaces.
type gram uint64

const runeBits = 21

// then appends a character, and keeps the last three.
func (g gram) then(r rune) gram { return (g<<runeBits | gram(r)) & (1<<(3*runeBits) - 1) }

// appendGrams appends the grams of the first code points of a text. Stop words
// count, because they tell "where is my order" from "how do I order".
func appendGrams(grams []gram, text []term, length int) []gram {
	end := len(grams) + length
	for _, t := range text {
		if len(grams) >= end {
			return grams[:end]
		}
		if t.kind == signs || stopWords[t.text]&greeting != 0 || t.kind != word && t.stopIn() != 0 {
			continue
		}
		g := gram(' ')
		for i, r := range arabicStem(t.text) {
			g = g.then(r)
			if i > 0 && t.kind == word {
				grams = append(grams, g)
			}
		}
		grams = append(grams, g.then(' '))
	}
	return grams[:min(len(grams), end)]
}

// linkTarget matches the address of a link or a picture, which readers do not see.
var linkTarget = regexp.MustCompile(`\]\([^\s)]*\)`)

func (d document) titleGrams() []gram { return appendGrams(nil, d.title, maxTitle) }

// lead returns the grams of the lead of a document.
func (d document) lead() []gram {
	grams := slices.Repeat(d.titleGrams(), titleWeight)
	grams = appendGrams(grams, d.questions, leadOfQuestions)
	text := d.text
	if strings.Contains(d.source, "](") {
		text = split(linkTarget.ReplaceAllString(d.source, "]"))
	}
	return appendGrams(grams, text, leadOfText)
}

// frequencies sorts grams, and yields each with its logarithmic frequency.
func frequencies(grams []gram) iter.Seq2[gram, float64] {
	slices.Sort(grams)
	return func(yield func(gram, float64) bool) {
		count := 0.0
		for i, g := range grams {
			count++
			if i+1 < len(grams) && grams[i+1] == g {
				continue
			}
			if !yield(g, 1+math.Log(count)) {
				return
			}
			count = 0
		}
	}
}

// gramIndex has one field of each document as a unit vector of grams.
type gramIndex map[gram][]posting

func (x gramIndex) add(at slot, field []gram) {
	vector := frequencies(field)
	squares := 0.0
	for _, weight := range vector {
		squares += weight * weight
	}
	scale := fullStrength / math.Sqrt(squares)
	for g, weight := range vector {
		x[g] = append(x[g], posting{at, uint16(weight * scale)})
	}
}

func (x gramIndex) remove(at slot, field []gram) {
	for g := range frequencies(field) {
		x[g] = withoutSlot(x[g], at)
		if len(x[g]) == 0 {
			delete(x, g)
		}
	}
}

// leastSample is the number of documents that a smaller scope counts as. Among
// very few, every gram that a document has would seem common.
const leastSample = 10

// cosines returns by slot the cosine of a question with a field. Only the
// question is weighted by rarity, and twice, so that the vector of a document
// does not depend on the other documents.
func (s *scope) cosines(field gramIndex, question []term) []float64 {
	cosines := make([]float64, len(s.has))
	squares := 0.0
	for g := range frequencies(appendGrams(nil, question, leadOfQuery)) {
		postings := field[g]
		having := 0
		for _, p := range postings {
			if s.has[p.slot] {
				having++
			}
		}
		rarity := 1 + math.Log(float64(max(s.size, leastSample)+1)/float64(having+1))
		weight := rarity * rarity
		squares += weight * weight
		for _, p := range postings {
			cosines[p.slot] += weight * float64(p.strength)
		}
	}
	scale := 1 / (math.Sqrt(max(1, squares)) * fullStrength)
	for at := range cosines {
		cosines[at] *= scale
	}
	return cosines
}
