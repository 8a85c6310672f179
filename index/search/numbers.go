package search

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/blevesearch/bleve/v2/analysis"

	"parley/engine/spelling"
)

// A number is an order number, an IBAN, an amount or a telephone number: groups of digits and ASCII letters with signs between them.
// Its term consists of the groups without the signs, so it does not depend on how they are divided.
const (
	maxGroups = 9  // of the longest IBAN
	maxNumber = 40 // bytes of a term
	minNumber = 4  // bytes of a term that has several groups
	// minDigits is the number of digits from which a number is also found without the letters and zeros in front of it.
	minDigits = 3
	// maxNumberTerms bounds the terms of a text that is a large table. Beyond it a space ends every number.
	maxNumberTerms = 5000

	// phoneMark begins the term of a telephone number, which has its last phoneDigits digits. They are the same with and without the code of
	// the country, nearly everywhere. No word begins with the mark.
	phoneMark      = "+"
	phoneDigits    = 9
	maxPhoneDigits = 15 // ITU-T E.164
	// Denmark, Norway and some other countries have numbers of shortPhoneDigits digits, behind a code of two or three.
	shortPhoneDigits = 8
)

// group is a run of digits and ASCII letters in a text.
type group struct {
	from, to int // bytes of the text
	digits   int
	letters  int
	sign     string // what stands between the group before and this one
}

type groups struct {
	text string
	all  []group
}

func groupsOf(text string) groups {
	gs, end := groups{text: text, all: make([]group, 0, min(len(text)/4+1, 64))}, 0
	for at, r := range text {
		digit := unicode.IsDigit(r)
		if !digit && (r >= utf8.RuneSelf || !unicode.IsLetter(r)) {
			continue
		}
		if at > end || len(gs.all) == 0 {
			gs.all = append(gs.all, group{from: at, sign: text[end:at]})
		}
		g := &gs.all[len(gs.all)-1]
		if end = at + utf8.RuneLen(r); digit {
			g.digits++
		} else {
			g.letters++
		}
		g.to = end
	}
	return gs
}

// isPoint reports whether a sign separates thousands or decimals. The last three are Arabic.
func isPoint(sign string) bool {
	return utf8.RuneCountInString(sign) == 1 && strings.ContainsAny(sign, ".,'’\u066b\u066c\u060c")
}

// inNumber reports whether a sign can stand between two groups of one number.
func inNumber(sign string) bool {
	return isPoint(sign) || utf8.RuneCountInString(sign) <= 3 && !strings.ContainsFunc(sign, func(r rune) bool {
		return !unicode.In(r, unicode.Zs, unicode.Pd) && !strings.ContainsRune("/()_\u2212", r)
	})
}

// decimals reports whether group n is the cents of an amount. In 06.12.34.56.78 no group is.
func (gs groups) decimals(n int) bool {
	g := gs.all[n]
	return n > 0 && g.letters == 0 && g.digits <= 2 && isPoint(g.sign) && gs.all[n-1].digits > 0 &&
		gs.all[n-1].sign != g.sign && (n+1 == len(gs.all) || gs.all[n+1].sign != g.sign)
}

// isCode reports whether group n can belong to a number although spaces surround it, as NWBK does in GB29 NWBK 6016.
func (gs groups) isCode(n int) bool {
	g := gs.all[n]
	if g.digits > 0 || g.letters > 4 {
		return g.digits > 0
	}
	return !strings.ContainsFunc(gs.text[g.from:g.to], unicode.IsLower) || n > 0 && gs.all[n-1].digits > 0 && gs.all[n-1].letters > 0
}

// continues reports whether group n can continue a number that ends with the group before it.
func (gs groups) continues(n int, acrossSpaces bool) bool {
	if sign := gs.all[n].sign; strings.ContainsFunc(sign, unicode.IsSpace) {
		return acrossSpaces && gs.isCode(n) && gs.isCode(n-1) && inNumber(sign) && !gs.decimals(n-1)
	}
	return inNumber(gs.all[n].sign)
}

// appendTo adds group n to the term of a number. Decimals keep a point, so that 12.99 is not 1299.
func (gs groups) appendTo(term []byte, n int) []byte {
	if len(term) > 0 && gs.decimals(n) {
		term = append(term, '.')
	}
	for _, r := range gs.text[gs.all[n].from:gs.all[n].to] {
		term = append(term, byte(unicode.ToLower(spelling.Digit(r))))
	}
	return term
}

// numbersOf returns the terms of the numbers in a text. Nobody can tell where a number begins or ends in "0170 1234567 2 parcels", so
// every sequence of groups is one.
func numbersOf(text string) (all analysis.TokenStream) {
	if !strings.ContainsFunc(text, unicode.IsDigit) {
		return nil
	}
	gs := groupsOf(text)
	var joined []byte
	for first, start := range gs.all {
		joined = joined[:0]
		digits := 0
		for last := first; last < min(len(gs.all), first+maxGroups); last++ {
			if last > first && !gs.continues(last, len(all) < maxNumberTerms) {
				break
			}
			if joined, digits = gs.appendTo(joined, last), digits+gs.all[last].digits; len(joined) > maxNumber {
				break
			}
			if digits == 0 || last == first && digits < minDigits || last > first && len(joined) < minNumber {
				continue
			}
			number := string(joined)
			add := func(term string) {
				all = append(all, &analysis.Token{Term: []byte(term), Start: start.from, End: gs.all[last].to})
			}
			add(number)
			for _, prefix := range [...]string{"abcdefghijklmnopqrstuvwxyz", "abcdefghijklmnopqrstuvwxyz0"} {
				if short := strings.TrimLeft(number, prefix); digits >= minDigits && short != number && len(short) > 1 {
					add(short)
				}
			}
			for _, term := range phoneTerms(number, start.sign) {
				add(term)
			}
		}
	}
	return all
}

// phoneTerms returns the terms that the spellings of a telephone number have in common, or none if the number cannot be one.
// before is the text in front of its first digit.
func phoneTerms(number, before string) (terms []string) {
	if len(number) < phoneDigits || len(number) > maxPhoneDigits+len("00") || strings.Trim(number, "0123456789") != "" {
		return nil
	}
	terms = append(terms, phoneMark+number[len(number)-phoneDigits:])
	dialled, abroad := strings.CutPrefix(number, "00")
	if code := len(dialled) - shortPhoneDigits; (abroad || strings.HasSuffix(before, "+")) && (code == 2 || code == 3) {
		terms = append(terms, dialled[code:])
	}
	return terms
}

// numberTerms returns the terms by which a part of a query is found if all of it is one number, the number itself first.
func numberTerms(text string) []string {
	gs := groupsOf(text)
	if !strings.ContainsFunc(text, unicode.IsDigit) || len(gs.all) > maxGroups ||
		strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf && unicode.IsLetter(r) }) {
		return nil
	}
	var joined []byte
	for n, g := range gs.all {
		if n > 0 && !inNumber(g.sign) {
			return nil
		}
		joined = gs.appendTo(joined, n)
	}
	if len(joined) < minNumber || len(joined) > maxNumber {
		return nil
	}
	number := string(joined)
	terms := append([]string{number}, phoneTerms(number, gs.all[0].sign)...)
	if whole, round := strings.CutSuffix(number, ".00"); round {
		terms = append(terms, whole)
	}
	return terms
}
