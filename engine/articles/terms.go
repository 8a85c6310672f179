package articles

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"parley/engine/spelling"
)

// term is a folded piece of a text.
type term struct {
	text string
	kind kind
}

type kind uint8

const (
	space     kind = iota
	word           // letters and digits
	signs          // punctuation and symbols
	character      // of a script without spaces, with its marks
	pair           // of such characters
)

func kindOf(r rune) kind {
	switch {
	case r >= 'a' && r <= 'z':
		return word
	case unicode.IsSpace(r):
		return space
	case !spelling.IsWordPart(r):
		return signs
	case r >= '\u0e00' && (r == 'ー' || unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)):
		return character
	}
	return word
}

// split returns all terms of a text in their order. Scripts without spaces give each character and each pair of characters.
func split(text string) []term {
	text = spelling.Search(text)
	terms := make([]term, 0, len(text)/4)
	before, start, current := -1, 0, space // before is the start of the previous term if that is a character
	end := func(at int) {
		if current == character && before >= 0 {
			terms = append(terms, term{text[before:at], pair})
		}
		if current != space {
			terms = append(terms, term{text[start:at], current})
		}
		if before = -1; current == character {
			before = start
		}
	}
	for at, r := range text {
		k := kindOf(r)
		if k == current && k != character || current != space && r >= utf8.RuneSelf && unicode.IsMark(r) {
			continue
		}
		end(at)
		start, current = at, k
	}
	end(len(text))
	return terms
}

// keywords returns the terms that are no stop words in the language of the text, which is probably one of likely.
func keywords(text []term, likely languageSet) []term {
	languages := detect(text, likely)
	return slices.DeleteFunc(slices.Clone(text), func(t term) bool { return languages.ignores(t.stopIn()) })
}

// gist returns what a question and a title are compared by: the text without punctuation and, unless it has nothing else, without greetings.
func gist(text []term) string {
	var words, greetings []string
	for _, t := range text {
		switch {
		case t.kind == signs || t.kind == pair:
		case stopWords[t.text]&greeting != 0:
			greetings = append(greetings, t.text)
		default:
			words = append(words, t.text)
		}
	}
	if len(words) == 0 {
		words = greetings
	}
	return strings.Join(words, " ")
}

// trigram is three characters of a word that has a space at each end.
type trigram [3]rune

// trigrams returns the distinct trigrams of a term. Characters and their pairs have none, because they are only found as they are.
func (t term) trigrams() []trigram {
	if t.kind == character || t.kind == pair {
		return nil
	}
	runes := []rune(" " + t.text + " ")
	all := make([]trigram, len(runes)-2)
	for i := range all {
		all[i] = trigram(runes[i:])
	}
	slices.SortFunc(all, func(a, b trigram) int { return slices.Compare(a[:], b[:]) })
	return slices.Compact(all)
}
