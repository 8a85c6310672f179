package search

import (
	"strings"
	"sync"
)

const (
	maxVocabulary = 30_000 // pieces at which a vocabulary is emptied
	longestPiece  = 24     // bytes; longer pieces seldom recur, and in texts without spaces they are whole messages
)

// vocabulary remembers the analysis of the pieces of texts, which are what stands between spaces. Most of them recur, and analysing
// them takes more than half of the time of a document. No word and no pair of characters spans a space, so the terms are those of the
// whole text. Their positions are not. Numbers may span spaces, see numbersOf.
type vocabulary map[string]*analysed

// spareVocabulary passes a vocabulary from one search to the next.
type spareVocabulary struct {
	mu struct {
		sync.Mutex
		words      vocabulary
		generation int
	}
}

// borrow returns a vocabulary for one goroutine. It is empty while another one has the spare one.
func (s *spareVocabulary) borrow() (v vocabulary, giveBack func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if v, s.mu.words = s.mu.words, nil; v == nil {
		v = vocabulary{}
	}
	generation := s.mu.generation
	return v, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if generation == s.mu.generation && len(v) > len(s.mu.words) {
			s.mu.words = v
		}
	}
}

// forget drops the words, also those that are borrowed.
func (s *spareVocabulary) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.words, s.mu.generation = nil, s.mu.generation+1
}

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
