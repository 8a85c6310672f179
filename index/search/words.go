package search

import (
	"bytes"
	"slices"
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

// addressMark begins the term of an e-mail address. No word begins with it.
const addressMark = "@"

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// addressesOf returns the e-mail addresses of a text. Only Latin letters count, because Chinese and Japanese put no spaces around an address.
func addressesOf(text string) (all analysis.TokenStream) {
	allowed := func(signs string) func(rune) bool {
		return func(r rune) bool {
			return unicode.In(r, unicode.Latin, unicode.Digit) || strings.ContainsRune(signs, r)
		}
	}
	isSign := func(r rune) bool { return !isLetterOrDigit(r) }
	for done := 0; ; {
		before, after, found := strings.Cut(text[done:], "@")
		if !found {
			return all
		}
		local := strings.TrimLeftFunc(before[len(strings.TrimRightFunc(before, allowed("._%+-'’"))):], isSign)
		domain := strings.TrimRightFunc(after[:len(after)-len(strings.TrimLeftFunc(after, allowed(".-")))], isSign)
		if done += len(before) + 1; local != "" && strings.Contains(domain, ".") {
			all = append(all, &analysis.Token{Term: folded([]byte(addressMark + local + "@" + domain)), Start: done - 1 - len(local), End: done + len(domain)})
		}
	}
}

// wholesOf returns the terms of a text that consist of several words: numbers and e-mail addresses.
func wholesOf(text string) analysis.TokenStream { return append(numbersOf(text), addressesOf(text)...) }

// sequenceOf returns the words of a text in their order, each once.
func sequenceOf(text string) analysis.TokenStream {
	return slices.DeleteFunc(wordsOf(text), func(t *analysis.Token) bool { return t.Type == lastSign })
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

// folded returns the term of a word: in lower case, without accents, and with the digits 0 to 9.
func folded(term []byte) []byte {
	word := []byte(spelling.Search(string(term)))
	if len(word) > maxWord {
		word = bytes.ToValidUTF8(word[:maxWord], nil)
	}
	return word
}

// stemsOf returns the stems of the words of a text, folded like words, without those that are too common to be searched for.
func stemsOf(language, text string) analysis.TokenStream {
	load := analyzers[language]
	if load == nil {
		return nil
	}
	stems := load().Analyze([]byte(text))
	for _, t := range stems {
		t.Term = folded(t.Term)
	}
	return slices.DeleteFunc(stems, func(t *analysis.Token) bool { return len(t.Term) == 0 })
}
