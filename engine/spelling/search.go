package spelling

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Search returns what texts are searched by: in lower case, without accents, and with the digits 0 to 9. A text that is
// found by one spelling is found by the others. The indexes of lists and of search store the result, so a change needs
// new formats of them. A new version of Unicode does not, because it changes the result only for rare characters.
func Search(s string) string {
	s = strings.ToLower(strings.TrimSpace(s))
	if !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII }) {
		return s
	}
	s = norm.NFKC.String(Clean(s))
	out := make([]byte, 0, len(s))
	put := func(r rune) {
		if r = commonForm(unicode.ToLower(r)); r >= 0 {
			out = utf8.AppendRune(out, r)
		}
	}
	var parts []byte
	for i, r := range s {
		if r <= unicode.MaxASCII || marksMatter(r) {
			put(r)
			continue
		}
		parts = norm.NFD.AppendString(parts[:0], s[i:i+utf8.RuneLen(r)])
		for _, part := range string(parts) {
			if !unicode.Is(unicode.Mn, part) {
				put(part)
			}
		}
	}
	return plainLetters.Replace(string(out))
}

// Phrase is Search for comparing whole texts: each run of white space is one space, and Korean syllables are not split into their letters.
func Phrase(s string) string {
	return norm.NFC.String(strings.Join(strings.Fields(Search(s)), " "))
}

// marksMatter reports whether a character belongs to a script whose marks are vowels or change a consonant, so that people never leave
// them out: those of India and South-East Asia, and Japanese kana.
func marksMatter(r rune) bool {
	return r >= '\u0900' && r <= '\u109f' || r >= '\u1780' && r <= '\u17ff' || r >= '\u3040' && r <= '\u30ff'
}

// commonForm returns the form of a character that every keyboard for its script has, or -1 for one that people leave out.
func commonForm(r rune) rune {
	switch r {
	case '\u06cc', '\u0649': // Farsi yeh, alef maksura
		return '\u064a'
	case '\u06a9': // keheh
		return '\u0643'
	case '\u0629', '\u06c1', '\u06d5': // teh marbuta, heh goal, ae
		return '\u0647'
	case '\u0640', '\u093c', '\u200c', '\u200d': // tatweel, nukta, joiners
		return -1
	}
	return Digit(r)
}

// Digit returns 0 to 9 for a digit of any script, and other characters as they are. Unicode has the digits of a script in a row.
func Digit(r rune) rune {
	if r < utf8.RuneSelf || !unicode.IsDigit(r) {
		return r
	}
	zero := r
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return '0' + (r-zero)%10
}

// plainLetters replaces what Unicode does not split into a letter and an accent, by what people type whose keyboard lacks it. The pages have
// the same list (web/console/format/text.ts).
var plainLetters = strings.NewReplacer("ł", "l", "ø", "o", "đ", "d", "ð", "d", "ħ", "h", "ı", "i", "ß", "ss", "æ", "ae", "œ", "oe", "þ", "th", "ς", "σ", "’", "'")

// IsWordPart reports whether a character is a letter, a digit or a mark.
func IsWordPart(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) }

// InWord reports whether two neighbouring characters belong to one word. In scripts that put no spaces between words, and in Korean, which
// joins particles to them, a word can end after every letter. A word also ends where Latin letters or digits meet another script.
func InWord(left, right rune) bool {
	if !IsWordPart(left) || !IsWordPart(right) {
		return false
	}
	return unicode.IsMark(right) || isLatin(left) == isLatin(right) && !unspaced(left) && !unspaced(right)
}

func isLatin(r rune) bool { return r < '\u0370' || unicode.Is(unicode.Latin, r) }

func unspaced(r rune) bool {
	return unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar)
}
