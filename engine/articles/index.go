package articles

import (
	"math"
	"regexp"
	"slices"
	"strings"
)

// index finds the documents that have a term, and the terms that are spelled alike. A change costs as much as its document is long, and
// nothing in the index depends on the other documents.
type index struct {
	entries       map[string]*entry
	numbered      []*entry // nil at the numbers in spare
	spare         []number
	spelled       map[trigram][]number // words and signs
	titles, leads gramIndex
	languages     []languageSet // of the document in each slot
	free          []slot
}

// slot is the number of a document in an index. MaxArticles is far below its limit.
type slot uint16

// number identifies an entry. A search counts trigrams in a small array by number, which is faster than visiting the entries.
type number int32

// entry is a term that at least one document has.
type entry struct {
	term
	number    number
	in        []posting // in no order
	size      int32     // the number of its trigrams
	stopIn    languageSet
	frequency float32 // counts within addTerms, and is zero otherwise

	// onlyInQuestions has the documents that have the term only in their example questions.
	onlyInQuestions map[slot]bool
}

// posting says how much a document is about a term, from 0 for a stop word to nearly fullStrength.
type posting struct {
	slot     slot
	strength uint16
}

const fullStrength = math.MaxUint16

func newIndex() *index {
	return &index{entries: map[string]*entry{}, spelled: map[trigram][]number{}, titles: gramIndex{}, leads: gramIndex{}}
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

// document has the terms of each field of an article.
type document struct {
	title, text, questions []term
	source                 string // of text
}

func documentOf(title, text string, questions []string) document {
	asked := WithoutLongNumbers(strings.Join(questions, "\n"))
	return document{split(title), split(text), split(asked), text}
}

// longNumber matches five or more digits in one word or in groups, such as 4711-0815.
var longNumber = regexp.MustCompile(`\p{Latin}*(\pN\p{Latin}*[\pP\pZ]?){5,}`)

// WithoutLongNumbers removes from an example question what may identify a customer or
// an order. If that were indexed, searches could find it out digit by digit.
func WithoutLongNumbers(question string) string {
	return longNumber.ReplaceAllString(question, " ")
}

// add indexes a document. Without a language tag, the language is detected.
func (x *index) add(title, text, language string, questions ...string) slot {
	d := documentOf(title, text, questions)
	languages := languageSetOf(language)
	if language == "" {
		languages = detect(slices.Concat(d.title, d.text[:min(len(d.text), detectWithin)]), 0)
	}
	at := slot(len(x.languages))
	if n := len(x.free); n > 0 {
		at, x.free = x.free[n-1], x.free[:n-1]
		x.languages[at] = languages
	} else {
		x.languages = append(x.languages, languages)
	}

	x.addTerms(at, d)
	x.titles.add(at, d.titleGrams())
	x.leads.add(at, d.lead())
	return at
}

func (x *index) addTerms(at slot, d document) {
	languages := x.languages[at]
	var distinct []*entry
	count := func(field []term, weight func(keywords int) float64) {
		entries := make([]*entry, len(field))
		keywords := 0
		for i, t := range field {
			entries[i] = x.entry(t)
			if !languages.ignores(entries[i].stopIn) {
				keywords++
			}
		}
		each := float32(weight(keywords))
		for _, e := range entries {
			if e.frequency == 0 {
				distinct = append(distinct, e)
			}
			e.frequency += each
		}
	}
	diluted := func(keywords int) float64 { return 1 / dilution(keywords) }
	count(d.title, func(int) float64 { return titleWeight })
	count(d.text, diluted)
	seen := len(distinct)
	count(d.questions, diluted)
	for _, e := range distinct[seen:] {
		if e.onlyInQuestions == nil {
			e.onlyInQuestions = map[slot]bool{}
		}
		e.onlyInQuestions[at] = true
	}
	for _, e := range distinct {
		p := posting{slot: at}
		if !languages.ignores(e.stopIn) {
			p.strength = uint16(fullStrength * e.frequency / (e.frequency + saturation))
		}
		e.in = append(e.in, p)
		e.frequency = 0
	}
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

// remove takes out a document that was added with these fields.
func (x *index) remove(at slot, title, text string, questions []string) {
	d := documentOf(title, text, questions)
	x.titles.remove(at, d.titleGrams())
	x.leads.remove(at, d.lead())
	x.free = append(x.free, at)
	done := map[string]bool{}
	for _, t := range slices.Concat(d.title, d.text, d.questions) {
		if done[t.text] {
			continue
		}
		done[t.text] = true
		e := x.entries[t.text]
		delete(e.onlyInQuestions, at)
		e.in = withoutSlot(e.in, at)
		if len(e.in) > 0 {
			continue
		}
		delete(x.entries, e.text)
		x.numbered[e.number], x.spare = nil, append(x.spare, e.number)
		for _, g := range e.trigrams() {
			x.spelled[g] = without(x.spelled[g], slices.Index(x.spelled[g], e.number))
			if len(x.spelled[g]) == 0 {
				delete(x.spelled, g)
			}
		}
	}
}

func withoutSlot(postings []posting, at slot) []posting {
	return without(postings, slices.IndexFunc(postings, func(p posting) bool { return p.slot == at }))
}

// without replaces an element by the last one.
func without[T any](list []T, i int) []T {
	last := len(list) - 1
	list[i] = list[last]
	return list[:last]
}
