// Package redact finds card numbers, IBANs and the matches of custom patterns in a text, and masks them.
package redact

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Block replaces a masked code point. A text keeps its number of code points, so its limits and positions stay valid.
const Block = '▇'

// The kinds of numbers that a Masker can find.
const (
	Card = "card"
	IBAN = "iban"
)

// visible is how many characters stay at the end of a number, so that people can tell which card or account is meant.
const visible = 4

// Masker masks texts. It may be used by many goroutines. A nil Masker changes nothing.
type Masker struct {
	card, iban bool
	patterns   []*pattern
}

// ValidKind reports whether New knows a kind.
func ValidKind(kind string) bool { return kind == Card || kind == IBAN }

// New returns nil if there is nothing to mask. Kinds and patterns must have passed ValidKind and ValidPattern.
func New(kinds, patterns []string) *Masker {
	if len(kinds)+len(patterns) == 0 {
		return nil
	}
	m := &Masker{card: slices.Contains(kinds, Card), iban: slices.Contains(kinds, IBAN)}
	for _, p := range patterns {
		if compiled, err := compile(p); err == nil {
			m.patterns = append(m.patterns, compiled)
		}
	}
	return m
}

// Mask masks a complete text.
func (m *Masker) Mask(s string) string { return m.mask(s, false) }

// MaskDraft masks a text that is being typed. A number that is incomplete or mistyped has no valid check digit, so every number of more than
// four digits is masked.
func (m *Masker) MaskDraft(s string) string { return m.mask(s, true) }

// MaskPrefix masks the beginning of a text that grows at its end. A number at the end is left out, because it may be incomplete.
func (m *Masker) MaskPrefix(s string) string {
	if m == nil {
		return s
	}
	s = m.Mask(s)
	tail := len(strings.TrimRightFunc(s, func(r rune) bool { return !unicode.IsLetter(r) || isAnyDigit(r) }))
	if i := strings.IndexFunc(s[tail:], isAnyDigit); i >= 0 {
		return s[:tail+i]
	}
	return s
}

func (m *Masker) mask(s string, draft bool) string {
	if m == nil || s == "" || len(m.patterns) == 0 && !strings.ContainsFunc(s, isAnyDigit) {
		return s
	}
	folded := strings.Map(fold, s)
	t := &text{folded: []rune(folded)}
	for _, p := range m.patterns {
		t.hideMatches(p, s, folded)
	}
	if draft {
		t.hideLongNumbers()
	}
	for at := range t.ibans(draft && m.iban) {
		if m.iban && draft {
			t.hide(at...)
		} else if m.iban {
			t.hide(at[:len(at)-visible]...)
		}
		if at[2] != at[0]+2 { // "is" or "no" before a card number can pass as the country
			continue
		}
		for _, i := range at { // its digits may pass the check of a card number by chance
			t.folded[i] = Block
		}
	}
	if m.card {
		t.hideCards()
	}
	return t.apply(s)
}

// text is a text that is being masked. Positions count code points.
type text struct {
	folded []rune // see fold
	hidden []bool // nil until something is hidden
	exempt []bool // nil until isExempt is called, which few texts need
}

func (t *text) hide(positions ...int) {
	if t.hidden == nil {
		t.hidden = make([]bool, len(t.folded))
	}
	for _, i := range positions {
		t.hidden[i] = true
	}
}

// mention is how a note names an agent or a team. Its digits are never masked.
var mention = regexp.MustCompile(`@[a-z]{3,4}_[0-9a-f]{32}`)

// apply returns the original text with what is hidden replaced.
func (t *text) apply(s string) string {
	if t.hidden == nil {
		return s
	}
	for start, end := range matches(mention, s) {
		clear(t.hidden[start:end])
	}
	return replace(s, func(i int) bool { return t.hidden[i] })
}

// Range masks the code points from start up to, but not including, end. The range may reach beyond the text.
func Range(s string, start, end int) string {
	return replace(s, func(i int) bool { return start <= i && i < end })
}

// replace keeps spaces and line feeds, so that lines still wrap. It also keeps invalid bytes, for which the text is refused later.
func replace(s string, hidden func(position int) bool) string {
	var out strings.Builder
	for i := 0; s != ""; i++ {
		r, size := utf8.DecodeRuneInString(s)
		if hidden(i) && r != ' ' && r != '\n' {
			out.WriteRune(Block)
		} else {
			out.WriteString(s[:size])
		}
		s = s[size:]
	}
	return out.String()
}
