package articles

import (
	"math"
	"slices"
	"strings"
)

// index finds the documents that have a term, and the terms that are spelled alike. A change costs as much as its document is long, and
// nothing in the index depends on the other documents.
type index struct {
	entries   map[string]*entry
	numbered  []*entry // nil at the numbers in spare
	spare     []number
	spelled   map[trigram][]number // words and signs
	languages []languageSet        // of the document in each slot
	free      []slot
}

// slot is the number of a document in an index. MaxArticles is far below its limit.
type slot uint16

// number identifies an entry. A search counts trigrams in a small array by number, which is faster than visiting the entries.
type number int32

// entry is a term that at least one document has.
type entry struct {
	term
	number number
	in     []posting // in no order
	size   int32     // the number of its trigrams
	stopIn languageSet
	tally  int32 // counts within add, and is zero otherwise
}

// posting says how much a document is about a term, from 0 for a stop word to nearly fullStrength.
type posting struct {
	slot     slot
	strength uint16
}

const fullStrength = math.MaxUint16

func newIndex() *index {
	return &index{entries: map[string]*entry{}, spelled: map[trigram][]number{}}
}

// The strength of a term grows with its frequency and saturates, as in BM25F.
const (
	titleWeight = 3 // a term of the title counts as often as this, however long the text is
	saturation  = 2 // the frequency that gives half of fullStrength
)

// dilution returns by how much the frequency of a term is divided in a text with a number of keywords: by 1 for a few sentences, and by
// at most 4, so that the text of a long article can still lead to a suggestion.
func dilution(keywords int) float64 {
	return min(4, 0.25+0.75*math.Sqrt(float64(keywords)/20))
}

// add indexes a document. Without a language tag, the language is detected.
func (x *index) add(title, text, language string) slot {
	head, body := split(title), split(text)
	languages := languageSetOf(language)
	if language == "" {
		languages = detect(slices.Concat(head, body[:min(len(body), detectWithin)]), 0)
	}
	at := slot(len(x.languages))
	if n := len(x.free); n > 0 {
		at, x.free = x.free[n-1], x.free[:n-1]
		x.languages[at] = languages
	} else {
		x.languages = append(x.languages, languages)
	}

	var distinct []*entry
	const inTitle = 1 << 20 // the bits below count the text
	count := func(terms []term, unit int32) (keywords int) {
		for _, t := range terms {
			e := x.entry(t)
			if e.tally == 0 {
				distinct = append(distinct, e)
			}
			e.tally += unit
			if !languages.ignores(e.stopIn) {
				keywords++
			}
		}
		return keywords
	}
	count(head, inTitle)
	diluted := dilution(count(body, 1))
	for _, e := range distinct {
		p := posting{slot: at}
		if !languages.ignores(e.stopIn) {
			frequency := float64(titleWeight*(e.tally/inTitle)) + float64(e.tally%inTitle)/diluted
			p.strength = uint16(fullStrength * frequency / (frequency + saturation))
		}
		e.in, e.tally = append(e.in, p), 0
	}
	return at
}

// entry returns the entry of a term, and makes one for a new term.
func (x *index) entry(t term) *entry {
	e := x.entries[t.text]
	if e == nil {
		e = &entry{term: term{strings.Clone(t.text), t.kind}, stopIn: t.stopIn()} // a copy, so that the folded text can be freed
		e.number = number(len(x.numbered))
		if n := len(x.spare); n > 0 {
			e.number, x.spare = x.spare[n-1], x.spare[:n-1]
		} else {
			x.numbered = append(x.numbered, nil)
		}
		x.entries[e.text], x.numbered[e.number] = e, e
		for _, g := range t.trigrams() {
			x.spelled[g] = append(x.spelled[g], e.number)
			e.size++
		}
	}
	return e
}

// remove takes out a document that was added with this title and text.
func (x *index) remove(at slot, title, text string) {
	x.free = append(x.free, at)
	done := map[string]bool{}
	for _, t := range append(split(text), split(title)...) {
		if done[t.text] {
			continue
		}
		done[t.text] = true
		e := x.entries[t.text]
		if e.in = without(e.in, slices.IndexFunc(e.in, func(p posting) bool { return p.slot == at })); len(e.in) > 0 {
			continue
		}
		delete(x.entries, e.text)
		x.numbered[e.number], x.spare = nil, append(x.spare, e.number)
		for _, g := range e.trigrams() {
			if x.spelled[g] = without(x.spelled[g], slices.Index(x.spelled[g], e.number)); len(x.spelled[g]) == 0 {
				delete(x.spelled, g)
			}
		}
	}
}

// without replaces an element by the last one.
func without[T any](list []T, i int) []T {
	last := len(list) - 1
	list[i] = list[last]
	return list[:last]
}
