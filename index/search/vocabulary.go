package search

import "strings"

const (
	maxVocabulary = 30_000 // pieces at which a vocabulary is emptied
	longestPiece  = 24     // bytes; longer pieces seldom recur, and in texts without spaces they are whole messages
)

// vocabulary remembers the analysis of the pieces of texts, which are what stands between spaces. Most of them recur, and analysing
// them takes more than half of the time of a document. No word and no pair of characters spans a space, so the terms are those of the
// whole text. Their positions are not. Numbers may span spaces, see numbersOf.
type vocabulary map[string]*analysed

// analysed has the terms of a piece in the language in which it was last met.
type analysed struct {
	language     string
	words, stems terms
	addedTo      *mark // the document that last got these terms, and need not get them again
}

// mark identifies a document by its address. A pointer to its fields would keep all of their terms in memory.
type mark byte

// addPieces adds the words and the stems of a text.
func (f *fields) addPieces(text string) {
	for text != "" {
		end := 0
		for end < len(text) && text[end] != ' ' && text[end] != '\n' {
			end++
		}
		if end > 0 {
			if a := f.known.lookUp(f.language, text[:end]); a.addedTo != f.mark {
				a.addedTo = f.mark
				f.words.add(a.words...)
				f.stems.add(a.stems...)
			}
		}
		text = text[min(end+1, len(text)):]
	}
}

func (v vocabulary) lookUp(language, piece string) *analysed {
	if a := v[piece]; a != nil && a.language == language {
		return a
	}
	a := &analysed{language: language}
	a.words.addTokens(wordsOf(piece))
	a.stems.addTokens(stemsOf(language, piece))
	if len(piece) <= longestPiece {
		if len(v) == maxVocabulary {
			clear(v)
		}
		v[strings.Clone(piece)] = a
	}
	return a
}
