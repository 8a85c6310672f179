package document

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/v2/ast"
)

const (
	maxQueryWords = 32 // people paste whole messages
	stemLength    = 5  // words count as the same if they share so many first letters
)

// Excerpt returns at most length code points of the words of an article, on one line. It begins
// at the sentence that fits a query best, or at the start, and ends with that section unless it is
// very short. An ellipsis marks a cut. Tables and the descriptions of pictures are used only if
// the match is there alone, or if the article has nothing else.
func Excerpt(text, query string, length int) string {
	stems := stemsOf(query)
	sentences := chooseSentences(text, stems)
	if len(sentences) == 0 || length < 1 {
		return ""
	}
	best, match := bestSentence(sentences, stems)
	var rest []rune
	for _, sentence := range sentences[best:] {
		if len(rest) > match+length || sentence == "" && len(rest) >= length/3 {
			break
		}
		rest = append(rest, []rune(sentence)...)
	}
	rest = []rune(strings.TrimRight(string(rest), " "))
	if len(rest) > length && match > length*2/3 {
		start := match - length/3
		start += 1 + slices.Index(rest[start:match], ' ')
		rest = append([]rune("…"), rest[start:]...)
	}
	if len(rest) <= length {
		return strings.TrimSpace(string(rest))
	}
	cut := string(rest[:length-1])
	space := strings.LastIndexByte(cut, ' ')
	if space > len(cut)/2 {
		cut = cut[:space]
	}
	return strings.TrimRight(cut, " .,:;·") + "…"
}

// chooseSentences returns the prose of an article, or all of it if the best sentence has a stem
// that the prose lacks.
func chooseSentences(text string, stems []string) []string {
	root, source := parse(text)
	all := sentencesOf(root, source)
	if !reduceToProse(root, source) {
		return all
	}
	prose := sentencesOf(root, source)
	if len(prose) == 0 {
		return all
	}
	best, _ := bestSentence(all, stems)
	inBest := strings.ToLower(all[best])
	inProse := strings.ToLower(strings.Join(prose, ""))
	for _, stem := range stems {
		if strings.Contains(inBest, stem) && !strings.Contains(inProse, stem) {
			return all
		}
	}
	return prose
}

// sentencesOf divides the words of an article at the ends of lines and sentences. Each part ends
// with what separates it from the next one. An empty part precedes each heading.
func sentencesOf(root ast.Node, source []byte) []string {
	var all []string
	for block := range root.Children() {
		words := writer{source: source}.block(block)
		if block.Kind() == ast.KindHeading {
			all = append(all, "")
			last, _ := utf8.DecodeLastRuneInString(words)
			if isAlphanumeric(last) {
				words += ":"
			}
		}
		for line := range strings.Lines(words) {
			line = strings.Join(strings.Fields(line), " ")
			if line != "" {
				all = append(all, strings.Split(sentenceEnds.Replace(line)+" ", "\n")...)
			}
		}
	}
	return all
}

var sentenceEnds = strings.NewReplacer(". ", ". \n", "? ", "? \n", "! ", "! \n", "。", "。\n")

// stemsOf returns the beginnings of the words of a query, and pairs of characters in the scripts
// that have no spaces.
func stemsOf(query string) []string {
	var stems []string
	separator := func(r rune) bool { return !isAlphanumeric(r) && !unicode.IsMark(r) }
	for field := range strings.FieldsFuncSeq(strings.ToLower(query), separator) {
		word := []rune(field)
		if !unicode.In(word[0], unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai) {
			stems = append(stems, string(word[:min(len(word), stemLength)]))
			continue
		}
		for i := range max(1, len(word)-1) {
			stems = append(stems, string(word[i:min(len(word), i+2)]))
		}
	}
	return stems[:min(len(stems), maxQueryWords)]
}

// bestSentence returns the index of the sentence that has the most stems, and the code point in it
// at which the weightiest one begins. Long and rare stems weigh more.
func bestSentence(sentences []string, stems []string) (best, match int) {
	whole := strings.ToLower(strings.Join(sentences, ""))
	weights := make([]float64, len(stems))
	for i, stem := range stems {
		weights[i] = float64(len(stem)*len(stem)) / float64(4+strings.Count(whole, stem))
	}
	highest := 0.0
	for i, sentence := range sentences {
		sentence = strings.ToLower(sentence)
		score, weightiest, at := 0.0, 0.0, 0
		for j, stem := range stems {
			before, _, found := strings.Cut(sentence, stem)
			if !found {
				continue
			}
			score += weights[j]
			if weights[j] > weightiest {
				weightiest, at = weights[j], utf8.RuneCountInString(before)
			}
		}
		if score > highest {
			highest, best, match = score, i, at
		}
	}
	return best, match
}
