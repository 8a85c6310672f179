package articles

import (
	"strings"
	"unicode/utf8"
)

// Arabic joins the definite article and possessive endings to short stems, so
// two forms of a word share too few trigrams. The affixes are folded as by
// spelling.Search, and longer ones come first.
var (
	arabicPrefixes = strings.Fields("وال بال كال فال لل ال")
	arabicSuffixes = strings.Fields("ات ها نا كم هم ون ين ان ي ك ه ت")
)

// shortestStem is the number of letters of most Arabic roots.
const shortestStem = 3

func isArabic(word string) bool {
	r, _ := utf8.DecodeRuneInString(word)
	return r >= '\u0621' && r <= '\u064a'
}

// arabicStem returns an Arabic word without its affixes, and any other word as it is.
func arabicStem(word string) string {
	if !isArabic(word) {
		return word
	}
	word = strip(word, arabicPrefixes, strings.CutPrefix)
	return strip(word, arabicSuffixes, strings.CutSuffix)
}

// strip removes affixes as long as there are any, because a stem may itself
// look as if it had one, and must then lose it in all its forms.
func strip(word string, affixes []string, cut func(word, affix string) (string, bool)) string {
	if len(word) > longestWord {
		return word
	}
	for _, affix := range affixes {
		rest, found := cut(word, affix)
		if found && utf8.RuneCountInString(rest) >= shortestStem {
			return strip(rest, affixes, cut)
		}
	}
	return word
}
