package redact

import (
	"regexp"
	"slices"
	"unicode"
)

// minCard is the length of the shortest card number in digits.
const minCard = 14

// networks has the first four digits and the lengths of card numbers. The check digit alone would accept a tenth of all order numbers, and
// every IMEI. Visa's former 13 digits, UATP, and Maestro and UnionPay below 16 digits are left out, because article and parcel numbers look the
// same. The international networks follow github.com/braintree/credit-card-type.
var networks = []struct {
	from, to int
	lengths  []int
}{
	{1946, 1946, []int{16, 18, 19}},     // GPN
	{2200, 2205, []int{16, 17, 18, 19}}, // Mir, Borica
	{2221, 2720, []int{16}},             // Mastercard
	{3000, 3099, []int{14, 16, 19}},     // Diners Club
	{3400, 3499, []int{15}},             // American Express
	{3528, 3589, []int{16, 17, 18, 19}}, // JCB
	{3600, 3699, []int{14, 16, 19}},     // Diners Club
	{3700, 3799, []int{15}},             // American Express
	{3800, 3999, []int{14, 16, 19}},     // Diners Club
	{4000, 4999, []int{16, 18, 19}},     // Visa
	{5000, 5099, []int{16, 17, 18, 19}}, // Maestro, Dankort, Verve
	{5100, 5599, []int{16}},             // Mastercard
	{5600, 6999, []int{16, 17, 18, 19}}, // Maestro, Discover, UnionPay, RuPay
	{8100, 8199, []int{16, 17, 18, 19}}, // UnionPay, RuPay
	{8200, 8299, []int{16}},             // RuPay
	{8600, 8600, []int{16}},             // Uzcard
	{9704, 9704, []int{16, 19}},         // Napas
	{9792, 9792, []int{16}},             // Troy
	{9860, 9860, []int{16}},             // Humo
}

// notCard matches UUIDs and fractions below one, whose digits may pass the checks by chance.
var notCard = regexp.MustCompile(`\b(?:[[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|0\.\d{14,})\b`)

// hideCards looks at parts of each sequence of groups, because an expiry date or another number may stand next to a card number.
func (t *text) hideCards() {
	for at := range t.numbers() {
		if len(at) < minCard {
			continue
		}
		at := slices.Clone(at) // parts of it are kept, which would move every short number to the heap too
		var unusual [][]int
		groups, rest := t.groups(at), 0 // rest is the index of the first digit after the last card
		for i, g := range groups {
			if g.start < rest {
				continue
			}
			n := t.usualCard(at, groups[i:])
			if n == 0 || g.start > rest && continuesBefore(groups, i, n) || t.continuesAfter(at, groups[i:], n) {
				continue
			}
			unusual = t.appendCards(unusual, at[rest:g.start])
			rest = groups[i+n-1].end
			t.hide(at[g.start : rest-visible]...)
		}
		if unusual = t.appendCards(unusual, at[rest:]); len(unusual) > 0 && t.besideCardWord(at) {
			for _, number := range unusual {
				t.hide(number[:len(number)-visible]...)
			}
		}
	}
}

// usualCard returns how many of the first groups are a card number that is unbroken or grouped as on a card, or 0.
func (t *text) usualCard(at []int, groups []group) int {
	if t.isCard(at[groups[0].start:groups[0].end]) {
		return 1
	}
	for _, sizes := range cardGroupings {
		if beginsWith(groups, sizes) && t.isCard(at[groups[0].start:groups[len(sizes)-1].end]) {
			return len(sizes)
		}
	}
	return 0
}

// continuesBefore reports whether the n groups from i on are the end of a longer number. The end of a date or a phone number does not count.
func continuesBefore(groups []group, i, n int) bool {
	endsOther := i > 1 && groups[i-2].size() < 4 && groups[i-1].sign != groups[i].sign // 12/2028, 555-0147
	return continues(groups[i:i+n], groups[i].sign, groups[i-1]) && !endsOther
}

// continuesAfter reports whether the first n groups are the beginning of a longer number. An expiry date or another card does not count.
func (t *text) continuesAfter(at []int, groups []group, n int) bool {
	if n == len(groups) || !continues(groups[:n], groups[n].sign, groups[n]) {
		return false
	}
	return !expiry.MatchString(string(t.folded[at[groups[n].start]:][:groups[n].size()])) && t.usualCard(at, groups[n:]) == 0
}

// expiry matches a month with its year, or a year.
var expiry = regexp.MustCompile(`^(?:0[1-9]|1[0-2]|20)[23]\d$`)

// appendCards appends the card numbers that consist of whole groups of any size.
func (t *text) appendCards(cards [][]int, at []int) [][]int {
	boundary := func(i int) bool { return i == 0 || i == len(at) || at[i] > at[i-1]+1 }
	for start := 0; start+minCard <= len(at); start++ {
		if !boundary(start) {
			continue
		}
		for _, length := range t.cardLengths(at[start:]) {
			if end := start + length; end <= len(at) && boundary(end) && t.isCard(at[start:end]) && !t.isList(at[start:end]) {
				cards = append(cards, at[start:end])
			}
		}
	}
	return cards
}

func (t *text) isCard(at []int) bool {
	return len(at) >= minCard && slices.Contains(t.cardLengths(at), len(at)) && t.passesLuhn(at) && !t.isExempt(at[0])
}

// isExempt reports whether a position is in a match of notCard.
func (t *text) isExempt(position int) bool {
	if t.exempt == nil {
		t.exempt = make([]bool, len(t.folded))
		for start, end := range matches(notCard, string(t.folded)) {
			for i := start; i < end; i++ {
				t.exempt[i] = true
			}
		}
	}
	return t.exempt[position]
}

// cardLengths returns the lengths of the card numbers that begin with these digits.
func (t *text) cardLengths(at []int) []int {
	prefix := 0
	for _, i := range at[:4] {
		prefix = 10*prefix + int(t.folded[i]-'0')
	}
	for _, n := range networks {
		if n.from <= prefix && prefix <= n.to {
			return n.lengths
		}
	}
	return nil
}

// doubled has the digit sum of twice each digit.
var doubled = [10]int{0, 2, 4, 6, 8, 1, 3, 5, 7, 9}

// passesLuhn tests the check digit (ISO/IEC 7812-1).
func (t *text) passesLuhn(at []int) bool {
	sum := 0
	for n, i := range at {
		d := int(t.folded[i] - '0')
		if (len(at)-n)%2 == 0 {
			d = doubled[d]
		}
		sum += d
	}
	return sum%10 == 0
}

// isList reports whether digits look like prices or dates: short groups with different punctuation between them, as in 45.99, 12.50.
func (t *text) isList(at []int) bool {
	var last rune
	mixed, short, group := false, false, 0
	for _, r := range t.folded[at[0]:at[len(at)-1]] {
		if isDigit(r) {
			group++
			continue
		}
		short, group = short || group == 1 || group == 2, 0
		if unicode.IsPunct(r) {
			mixed, last = mixed || last != 0 && r != last, r
		}
	}
	return mixed && short
}
