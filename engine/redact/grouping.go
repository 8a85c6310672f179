package redact

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// group is an unbroken row of digits in a sequence that text.numbers yields.
type group struct {
	start, end int  // indexes into the positions of the sequence
	sign       rune // what separates it from the previous group, see signOf; 0 for the first
}

func (g group) size() int { return g.end - g.start }

func (t *text) groups(at []int) []group {
	all := []group{{}}
	for i, position := range at {
		if i > 0 && position > at[i-1]+1 {
			gap := t.folded[at[i-1]+1 : position]
			all = append(all, group{start: i, sign: signOf(gap)})
		}
		all[len(all)-1].end = i + 1
	}
	return all
}

// signOf reduces the separators between two groups to a space, a hyphen, a full stop or a line feed. Signs that people do not write
// within a card number become a comma.
func signOf(gap []rune) rune {
	sign := ' '
	for _, r := range gap {
		switch {
		case unicode.IsSpace(r), unicode.Is(unicode.Cf, r), strings.ContainsRune("*_`>", r): // also Markdown, and quotations in e-mails
		case unicode.Is(unicode.Pd, r), strings.ContainsRune("ーـ−", r):
			sign = '-'
		case r == '.':
			sign = '.'
		default:
			return ','
		}
	}
	if slices.Contains(gap, '\n') {
		return '\n'
	}
	return sign
}

// cardGroupings are the sizes of the groups on cards and in payment forms. Sixteen digits come before longer numbers, because a short
// fifth group is more often a month or a security code.
var cardGroupings = [][]int{{4, 4, 4, 4}, {4, 6, 5}, {4, 6, 4}, {4, 4, 4, 3}, {4, 4, 4, 2}, {4, 4, 4, 4, 3}, {4, 4, 4, 4, 2}, {4, 4, 4, 4, 1}, {6, 13}}

// beginsWith reports whether the first groups have these sizes, and are separated as the parts of one number.
func beginsWith(groups []group, sizes []int) bool {
	if len(groups) < len(sizes) {
		return false
	}
	wrapped := false
	for i, size := range sizes {
		g := groups[i]
		if g.size() != size || i > 0 && (g.sign == ',' || g.sign == '\n' && wrapped) {
			return false
		}
		wrapped = wrapped || i > 0 && g.sign == '\n'
	}
	pairs := len(sizes) >= 4 && groups[1].sign == groups[3].sign && groups[1].sign != groups[2].sign // 4123-4567 4123-4568
	return !pairs || groups[1].sign == ' ' && groups[2].sign == '\n'                                 // e-mail programs wrap lines at any space
}

// continues reports whether a neighbour that a sign separates from a number looks like another one of its groups.
func continues(number []group, sign rune, neighbour group) bool {
	return neighbour.size() >= 4 &&
		slices.ContainsFunc(number, func(g group) bool { return g.size() == neighbour.size() }) &&
		slices.ContainsFunc(number[1:], func(g group) bool { return g.sign == sign })
}

// cardWord matches the names of networks, and words for a card. Those of the last line can be part of a longer word.
const cardWord = `(?i)(?:(?:^|\PL)(?:visa|master ?card|maestro|amex|american express|diners|jcb|union ?pay|rupay|cc|cb|cv[vc]|` +
	`(?:credit|debit|bank)?card(?:s|number|no)?|\pL*karten?(?:nummer|nr)?|kart[ayęąı]?|karcie|cartes?|tarjetas?|carta|cart[aã]o|` +
	`\pL*kaart(?:nummer)?|kort(?:et|nummer)?|kartu|thẻ|картк?[аыуеи])(?:\PL|$)|` +
	`بطاق|کارت|כרטיס|कार्ड|บัตร|卡|カード|카드)`

// A word for a card is beside a number if at most three words of one sentence follow it, or two precede it.
var (
	cardWordBefore = regexp.MustCompile(cardWord + `\PL*(?:\pL+[^\pL.!?]+|n[or]\. ){0,2}\pL*\PL*$`)
	cardWordAfter  = regexp.MustCompile(`^(?:[^\pL.!?]+\pL+){0,2}[^\pL.!?]*` + cardWord)
)

// besideCardWord reports whether a word for a card stands before or after a sequence of digits.
func (t *text) besideCardWord(at []int) bool {
	const reach = 48 // code points
	start, end := at[0], at[len(at)-1]+1
	return cardWordBefore.MatchString(string(t.folded[max(0, start-reach):start])) ||
		cardWordAfter.MatchString(string(t.folded[end:min(end+reach, len(t.folded))]))
}
