package articles

import (
	"iter"
	"math"
	"slices"
	"strings"
	"unicode"
)

// scope is the documents of an index that a reader may see. The others change no score.
type scope struct {
	*index
	has    []bool // by slot
	size   int
	likely languageSet // the languages of the documents
	shared []uint8     // by entry, how many trigrams it shares with the present keyword

	// needsKeyword leaves out the cosines of documents that are only faintly alike.
	// They help a model, but a person would find "shipping" for "clothing".
	needsKeyword bool
}

// scope returns a scope without documents.
func (x *index) scope() *scope {
	return &scope{index: x, has: make([]bool, len(x.languages)), shared: make([]uint8, len(x.numbered))}
}

func (s *scope) include(at slot) {
	s.has[at] = true
	s.size++
	s.likely |= s.languages[at]
}

// Bounds of the work for a question.
const (
	maxKeywords = 50  // later ones are ignored
	maxInexact  = 12  // later keywords only match as they are
	longestWord = 100 // bytes; a longer one only matches as it is
)

// leastLength is added to the squared length of each question, so that a single common word gives a low score.
const leastLength = 0.5

// inPassing is the strength below which a document makes a word less common than a short text with the word does. Long texts have most
// words somewhere, so that otherwise no word of a title would be rare among them.
const inPassing = fullStrength * 3 / 10

// The weights of the parts of a score.
const (
	keywordWeight     = 0.3
	coverageWeight    = 0.16
	titleCosineWeight = 0.15
	leadCosineWeight  = 0.45
)

// scores returns by slot how well each document fits a question: 0 if it has no
// keyword of it, and about 0.5 if the question is one rare word of its title.
// hasEach says whether it has each keyword, or a word with its stem.
func (s *scope) scores(question []term) (scores []float64, hasEach []bool) {
	titles := s.cosines(s.titles, question)
	leads := s.cosines(s.leads, question)
	wanted := distinct(keywords(question, s.likely), maxKeywords)
	scores = make([]float64, len(s.has))
	hasEach = make([]bool, len(s.has))
	for at, m := range s.matchKeywords(wanted) {
		scores[at] = keywordWeight*m.score + coverageWeight*m.coverage
		if m.hasKeyword || !s.needsKeyword && scores[at] > 0 {
			scores[at] += titleCosineWeight*titles[at] + leadCosineWeight*leads[at]
		}
		hasEach[at] = m.stems > 0 && int(m.stems) == len(wanted)
	}
	return scores, hasEach
}

// keywordMatch says how a document matches the keywords of a question.
type keywordMatch struct {
	// For score, each keyword adds its best match in the document, times its rarity. The sum
	// is divided by the length of the question as a vector of rarities, so a keyword that no
	// document has counts against all.
	score      float64
	coverage   float64 // the share of the question that the document has anywhere
	stems      uint8   // the number of keywords whose stem it has
	hasKeyword bool    // false if its words are only faintly alike
}

// matchKeywords returns its results by slot.
func (s *scope) matchKeywords(wanted []term) []keywordMatch {
	matches := make([]keywordMatch, len(s.has))
	length := leastLength
	// match is the best term of a document for a keyword. It has integers, so that no sum depends on the order of the documents.
	type match struct{ likeness, strength uint32 }
	best, matched := make([]match, len(s.has)), make([]slot, 0, s.size)
	for n, t := range wanted {
		for e, likeness := range s.alike(t, n < maxInexact) {
			for _, p := range e.in {
				if p.strength == 0 || !s.has[p.slot] {
					continue
				}
				m := &best[p.slot]
				if m.likeness == 0 {
					matched = append(matched, p.slot)
				}
				m.likeness, m.strength = max(m.likeness, likeness), max(m.strength, likeness*uint32(p.strength))
			}
		}
		var having uint64 // a document counts in part if it has a similar word, or mentions the word in passing
		for _, at := range matched {
			part := min(best[at].likeness, best[at].strength/inPassing)
			having += uint64(part * part)
		}
		rarity := s.rarity(float64(having) / (identical * identical))
		for _, at := range matched {
			m := &matches[at]
			m.score += rarity * float64(best[at].strength)
			m.coverage += rarity * rarity * float64(best[at].likeness)
			m.hasKeyword = m.hasKeyword || best[at].likeness >= plain
			if best[at].likeness >= sameStem {
				m.stems++
			}
			best[at] = match{}
		}
		length, matched = length+rarity*rarity, matched[:0]
	}
	unit := 1 / (math.Sqrt(length) * identical * fullStrength)
	for at := range matches {
		matches[at].score *= unit
		matches[at].coverage /= length * identical
	}
	return matches
}

// rarity is BM25's inverse frequency of a word that a number of documents have. It is 1 for a word of one document or of none, whatever the
// size of the scope. A word of all documents keeps a little weight, so that it still finds them.
func (s *scope) rarity(having float64) float64 {
	inverse := func(n float64) float64 { return math.Log(float64(max(1, s.size)+1) / (n + 0.5)) }
	return max(0.1, inverse(max(1, having))/inverse(1))
}

// distinct returns the first different terms.
func distinct(terms []term, most int) (first []term) {
	for _, t := range terms {
		if len(first) < most && !slices.Contains(first, t) {
			first = append(first, t)
		}
	}
	return first
}

// The likeness of two words, in thousandths.
const (
	identical  = 1000
	sameStem   = 800
	transposed = 600
	plain      = 150
	faint      = 40 // two short words with one trigram in common
)

// likenessOf returns how alike a term is to a keyword that has a number of trigrams, of which some are shared. It is the square of the
// cosine of their trigrams, which forgives typing errors and compounds. A code is only like what contains it or is contained in it,
// because one other digit makes it another code.
func likenessOf(e *entry, keyword string, trigrams, shared int32, code bool) uint32 {
	likeness := uint32(identical * shared * shared / (e.size * trigrams))
	switch {
	case likeness < faint || e.text == keyword:
		return likeness
	case code && (strings.Contains(e.text, keyword) || strings.Contains(keyword, e.text)):
		return likeness / 2
	case code:
		return 0
	case shared >= 3 && haveOneStem(e.text, keyword):
		return max(likeness, sameStem)
	case shared >= 2 && isTransposed(keyword, e.text):
		return max(likeness, transposed)
	}
	return likeness
}

// haveOneStem reports whether two words differ only in the last third, or by an ending that is shorter than the rest.
func haveOneStem(a, b string) bool {
	common, shorter, longer := 0, min(len(a), len(b)), max(len(a), len(b))
	for common < shorter && a[common] == b[common] {
		common++
	}
	return 3*common >= 2*longer || common == shorter && 2*common > longer
}

// isTransposed reports whether a keyword is a word, or its stem, with two letters
// swapped. That typing error changes four trigrams: "retrun" for "returns".
func isTransposed(keyword, word string) bool {
	const shortest, longestEnding = 6, 3 // "trial" is no error for "trail"
	if len(keyword) < shortest || len(word) < len(keyword) || len(word) > len(keyword)+longestEnding {
		return false
	}
	for i := range len(keyword) - 1 {
		if keyword[i] != word[i] {
			swapped := keyword[i] == word[i+1] && keyword[i+1] == word[i]
			return swapped && strings.HasPrefix(word[i+2:], keyword[i+2:])
		}
	}
	return false
}

// manyDocuments is the size of a scope above which faint likeness is ignored. Better matches fill the results there, and the faint ones
// would take most of the time.
const manyDocuments = 500

// alike yields the terms that match a keyword, with their likeness.
func (s *scope) alike(t term, inexact bool) iter.Seq2[*entry, uint32] {
	return func(yield func(*entry, uint32) bool) {
		if !inexact || t.kind != word || len(t.text) > longestWord {
			if e := s.entries[t.text]; e != nil {
				yield(e, identical)
			}
			return
		}
		trigrams, code := t.trigrams(), strings.ContainsFunc(t.text, unicode.IsDigit)
		least, leastShared := uint32(faint), uint8(1)
		if s.size > manyDocuments {
			least, leastShared = plain, uint8(min(2, len(trigrams)))
		}
		stem := ""
		if isArabic(t.text) {
			stem = arabicStem(t.text)
			leastShared = 1
		}
		var sharing []number
		clear(s.shared)
		for _, g := range trigrams {
			for _, n := range s.spelled[g] {
				if s.shared[n]++; s.shared[n] == leastShared {
					sharing = append(sharing, n)
				}
			}
		}
		for _, n := range sharing {
			e := s.numbered[n]
			likeness := likenessOf(e, t.text, int32(len(trigrams)), int32(s.shared[n]), code)
			if stem != "" && strings.Contains(e.text, stem) && arabicStem(e.text) == stem {
				likeness = identical
			}
			if likeness >= least && !yield(e, likeness) {
				return
			}
		}
	}
}

// literal returns by slot whether title and text have each of the first terms of a query, also as a stop word or as a part of a word.
func (s *scope) literal(query []term) []bool {
	query = distinct(query, maxKeywords)
	slices.SortFunc(query, func(a, b term) int { return len(b.text) - len(a.text) }) // long terms exclude most, and cost least
	left, size := s.has, s.size
	for _, t := range query {
		kept, n := make([]bool, len(left)), 0
		for e := range s.containing(t) {
			for _, p := range e.in {
				if left[p.slot] && !kept[p.slot] && !e.onlyInQuestions[p.slot] {
					kept[p.slot] = true
					n++
				}
			}
			if n == size {
				break
			}
		}
		if left, size = kept, n; size == 0 {
			break
		}
	}
	return left
}

// containing yields the terms of which a term is a part, some of them more than once.
func (x *index) containing(t term) iter.Seq[*entry] {
	return func(yield func(*entry) bool) {
		if e := x.entries[t.text]; e != nil && !yield(e) || t.kind == character || t.kind == pair {
			return
		}
		all := func(entries []number) bool {
			return !slices.ContainsFunc(entries, func(n number) bool { return strings.Contains(x.numbered[n].text, t.text) && !yield(x.numbered[n]) })
		}
		runes := []rune(t.text)
		if len(runes) >= len(trigram{}) {
			fewest := x.spelled[trigram(runes)]
			for i := range len(runes) - 2 {
				if entries := x.spelled[trigram(runes[i:])]; len(entries) < len(fewest) {
					fewest = entries
				}
			}
			all(fewest)
			return
		}
		for g, entries := range x.spelled { // each character of a word is the middle of a trigram
			if slices.Equal(g[1:1+len(runes)], runes) && !all(entries) {
				return
			}
		}
	}
}
