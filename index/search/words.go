package search

import (
	"bytes"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/blevesearch/bleve/v2/analysis"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/ar" // registers its analyzer, as those below do
	"github.com/blevesearch/bleve/v2/analysis/lang/cjk"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/da"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/de"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/en"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/es"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/fi"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/fr"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/hu"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/it"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/nl"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/no"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/pl"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/pt"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/ro"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/ru"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/sv"
	_ "github.com/blevesearch/bleve/v2/analysis/lang/tr"
	split "github.com/blevesearch/bleve/v2/analysis/tokenizer/unicode"
	"github.com/blevesearch/bleve/v2/registry"

	"parley/engine/spelling"
)

// maxWord is the length in bytes of the longest word in the index. Longer ones are cut, in texts and in queries alike.
const maxWord = 64

// languages are those with an analyzer that reduces words to their stems. Other languages are searched by whole words.
var languages = []string{"ar", "da", "de", "en", "es", "fi", "fr", "hu", "it", "nl", "no", "pl", "pt", "ro", "ru", "sv", "tr"}

// analyzers loads each analyzer on first use, because some contain large tables.
var analyzers = func() map[string]func() analysis.Analyzer {
	all := map[string]func() analysis.Analyzer{}
	for _, l := range languages {
		all[l] = sync.OnceValue(func() analysis.Analyzer {
			a, err := registry.NewCache().AnalyzerNamed(l)
			if err != nil {
				panic(err) // a language that is not imported above
			}
			return a
		})
	}
	return all
}()

// language returns the analyzer of a conversation, by the language of its customer, or "" if there is none. Without a language it is English,
// because most such texts are names, numbers and English.
func language(tag string) string {
	l, _, _ := strings.Cut(strings.ToLower(tag), "-")
	switch l {
	case "", "c":
		return "en"
	case "nb", "nn":
		return "no"
	}
	if analyzers[l] == nil {
		return ""
	}
	return l
}

var (
	tokenizer = split.NewUnicodeTokenizer()
	width     = cjk.NewCJKWidthFilter()
	bigrams   = cjk.NewCJKBigramFilter(false)
)

// lastSign is the type of a token that repeats the last character of a Chinese, Japanese or Korean text, which begins no pair. A single character is
// thus found everywhere as the beginning of a token.
const lastSign analysis.TokenType = 100

// phoneMark begins the term of a telephone number. No word begins so.
const phoneMark = "+"

// maxPhone is the length in bytes of the longest telephone number with its signs. It bounds the terms of a long row of digits.
const maxPhone = 32

// phonesOf returns the telephone numbers of a text, however they are written. The groups of their digits are words too. A number may end
// at any space, as in "0170 1234567 2 parcels", so each such beginning is a number as well.
func phonesOf(text string) (all analysis.TokenStream) {
	for at := 0; at < len(text); at++ {
		if text[at] < '0' || text[at] > '9' {
			continue
		}
		add := func(s string) int {
			tail, length := spelling.Phone(s)
			if tail != "" {
				all = append(all, &analysis.Token{Term: []byte(phoneMark + tail), Start: at, End: at + length})
			}
			return length
		}
		length := add(text[at:])
		for end, r := range text[at : at+min(length, maxPhone)] {
			if unicode.IsSpace(r) {
				add(text[at : at+end])
			}
		}
		at += length
	}
	return all
}

// wordsOf splits a text into words as they are written, in lower case and without accents. Chinese, Japanese and Korean have no spaces, so
// two characters that stand side by side are a word. Start and End are positions in the text.
func wordsOf(text string) analysis.TokenStream {
	apart := []byte(strings.ReplaceAll(text, "’", "   ")) // as many bytes
	for i, b := range apart {                             // the tokenizer keeps shop.example and invoice_2026.pdf together
		if b == '.' || b == '_' || b == ':' || b == '\'' {
			apart[i] = ' '
		}
	}
	tokens := bigrams.Filter(width.Filter(whole(apart, tokenizer.Tokenize(apart))))
	kept := make(analysis.TokenStream, 0, len(tokens))
	for n, t := range tokens {
		_, length := utf8.DecodeLastRune(t.Term)
		last := t.Term[len(t.Term)-length:]
		if t.Term = folded(t.Term); len(t.Term) > 0 {
			kept = append(kept, t)
		}
		if t.Type == analysis.Double && (n == len(tokens)-1 || tokens[n+1].Start >= t.End) {
			if sign := folded(last); len(sign) > 0 {
				kept = append(kept, &analysis.Token{Term: sign, Start: t.End - length, End: t.End, Type: lastSign})
			}
		}
	}
	return kept
}

// whole adds what the tokenizer leaves out: Thai and other texts without spaces, which are split like Chinese, and digits of full width.
func whole(text []byte, known analysis.TokenStream) (all analysis.TokenStream) {
	at := 0
	for _, t := range append(known, &analysis.Token{Start: len(text), End: len(text)}) {
		for at < t.Start {
			r, length := utf8.DecodeRune(text[at:])
			from, kind := at, kindOf(r)
			for at += length; kind != 0 && at < t.Start; at += length {
				if r, length = utf8.DecodeRune(text[at:]); kindOf(r) != kind {
					break
				}
			}
			if kind != 0 {
				all = append(all, &analysis.Token{Term: text[from:at], Start: from, End: at, Type: kind})
			}
		}
		all, at = append(all, t), t.End
	}
	return all[:len(all)-1]
}

// kindOf returns the type of a token that the tokenizer does not make, or 0.
func kindOf(r rune) analysis.TokenType {
	switch {
	case unicode.IsDigit(r):
		return analysis.Numeric
	case unicode.IsLetter(r), unicode.IsMark(r):
		return analysis.Ideographic
	}
	return 0
}

func folded(term []byte) []byte {
	word := []byte(spelling.Search(string(term)))
	if len(word) > maxWord {
		word = bytes.ToValidUTF8(word[:maxWord], nil)
	}
	return word
}

// stemsOf returns the stems of the words of a text, without those that are too common to be searched for.
func stemsOf(language, text string) analysis.TokenStream {
	load := analyzers[language]
	if load == nil {
		return nil
	}
	return load().Analyze([]byte(text))
}
