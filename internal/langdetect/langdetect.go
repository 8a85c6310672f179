// Package langdetect guesses the language of a short text.
package langdetect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/blevesearch/bleve/v2/analysis"
	"github.com/blevesearch/bleve/v2/analysis/lang/da"
	"github.com/blevesearch/bleve/v2/analysis/lang/de"
	"github.com/blevesearch/bleve/v2/analysis/lang/en"
	"github.com/blevesearch/bleve/v2/analysis/lang/es"
	"github.com/blevesearch/bleve/v2/analysis/lang/fi"
	"github.com/blevesearch/bleve/v2/analysis/lang/fr"
	"github.com/blevesearch/bleve/v2/analysis/lang/hu"
	"github.com/blevesearch/bleve/v2/analysis/lang/it"
	"github.com/blevesearch/bleve/v2/analysis/lang/nl"
	"github.com/blevesearch/bleve/v2/analysis/lang/no"
	"github.com/blevesearch/bleve/v2/analysis/lang/pl"
	"github.com/blevesearch/bleve/v2/analysis/lang/pt"
	"github.com/blevesearch/bleve/v2/analysis/lang/ro"
	"github.com/blevesearch/bleve/v2/analysis/lang/sv"
	"github.com/blevesearch/bleve/v2/analysis/lang/tr"
)

// Most messages to a contact centre have one or two sentences. Detectors that count groups of letters are often wrong about so little text, so
// this one looks at the script, and then counts the most common words of each language.

const (
	sample     = 2000 // code points that are read
	leastWords = 2    // that decide for a language
)

// ClearLead is the lead, in words, from which a text is certainly not English.
const ClearLead = 3

// scripts are those that nearly decide the language. The first entry of a script counts whose letters, if it has any, are in the text.
var scripts = []struct {
	language string
	script   *unicode.RangeTable
	letters  string
}{
	{"ur", unicode.Arabic, "ٹڈڑںے"}, {"fa", unicode.Arabic, "پچژگکی"}, {"ar", unicode.Arabic, ""}, {"he", unicode.Hebrew, ""},
	{"uk", unicode.Cyrillic, "іїєґ"}, {"ru", unicode.Cyrillic, ""}, {"el", unicode.Greek, ""}, {"hi", unicode.Devanagari, ""}, {"th", unicode.Thai, ""},
	{"ko", unicode.Hangul, ""}, {"ja", unicode.Hiragana, ""}, {"ja", unicode.Han, "のはをがにでますし"}, {"zh", unicode.Han, ""},
}

// vocabulary has the common words of a language.
type vocabulary struct {
	language string
	words    analysis.TokenMap
}

// vocabularies are the stop words of the search, and the greetings that these lack.
var vocabularies = sync.OnceValue(func() (all []vocabulary) {
	for _, l := range []struct {
		language  string
		stop      []byte
		greetings string
	}{
		{"en", en.EnglishStopWords, "hello hi dear please thanks thank regards"},
		{"de", de.GermanStopWords, "hallo guten bitte danke grüße grüßen"},
		{"fr", fr.FrenchStopWords, "bonjour merci cordialement oui où"},
		{"es", es.SpanishStopWords, "hola gracias saludos favor dónde"},
		{"pl", pl.PolishStopWords, "dzień dobry proszę dziękuję pozdrawiam"},
		{"it", it.ItalianStopWords, "buongiorno grazie saluti"},
		{"nl", nl.DutchStopWords, "hallo bedankt groeten"},
		{"pt", pt.PortugueseStopWords, "olá obrigado obrigada favor"},
		{"sv", sv.SwedishStopWords, "hej tack hälsningar"},
		{"da", da.DanishStopWords, "hej tak hilsen"},
		{"no", no.NorwegianStopWords, "hei takk hilsen"},
		{"fi", fi.FinnishStopWords, "hei kiitos"},
		{"hu", hu.HungarianStopWords, "köszönöm üdvözlettel"},
		{"ro", ro.RomanianStopWords, "bună mulțumesc"},
		{"tr", tr.TurkishStopWords, "merhaba teşekkürler"},
	} {
		words := analysis.NewTokenMap()
		_ = words.LoadBytes(l.stop) // it reads from memory
		words.LoadLine(l.greetings)
		all = append(all, vocabulary{l.language, words})
	}
	return all
})

// Detect returns the language of a text, or "", and by how many words it leads before English.
func Detect(text string) (language string, lead int) {
	text = strings.ToLower(fmt.Sprintf("%.*s", sample, text))
	var words []string
	for field := range strings.FieldsSeq(text) {
		if !strings.ContainsAny(field, "@/") { // addresses are in no language
			words = append(words, strings.FieldsFunc(field, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) })...)
		}
	}
	letters := []rune(strings.Join(words, ""))
	for _, s := range scripts {
		n := 0
		for _, r := range letters {
			if unicode.Is(s.script, r) {
				n++
			}
		}
		if n*3 > len(letters) && (s.letters == "" || strings.ContainsAny(text, s.letters)) {
			return s.language, ClearLead
		}
	}
	slices.Sort(words)
	words = slices.DeleteFunc(slices.Compact(words), func(w string) bool { return len(w) < 2 })
	counts := map[string]int{}
	ranking := slices.Clone(vocabularies())
	for _, v := range ranking {
		for _, w := range words {
			if v.words[w] {
				counts[v.language]++
			}
		}
	}
	slices.SortStableFunc(ranking, func(a, b vocabulary) int { return cmp.Compare(counts[b.language], counts[a.language]) })
	best := ranking[0].language
	if counts[best] < leastWords || counts[best] == counts[ranking[1].language] {
		return "", 0
	}
	return best, counts[best] - counts["en"]
}
