package search

import (
	"strings"

	"github.com/blevesearch/bleve/v2/analysis"
)

// maxVocabulary is the number of pieces at which a vocabulary is emptied.
const maxVocabulary = 50_000

// vocabulary remembers the analysis of the pieces of texts, which are what stands between spaces. Most of them recur, and analysing
// them takes more than half of the time of a document. No word and no pair of characters spans a space, so the terms are those of the
// whole text. Their positions are not.
type vocabulary map[piece]analysed

type piece struct{ language, text string }

type analysed struct{ words, stems analysis.TokenStream }

// analyse adds the words and the stems of a text.
func (v vocabulary) analyse(language, text string, words, stems *terms) {
	for s := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ' ' || r == '\n' }) {
		known, ok := v[piece{language, s}]
		if !ok {
			if len(v) == maxVocabulary {
				clear(v)
			}
			known = analysed{wordsOf(s), stemsOf(language, s)}
			v[piece{language, strings.Clone(s)}] = known
		}
		words.addAll(known.words)
		stems.addAll(known.stems)
	}
}
