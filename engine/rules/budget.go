package rules

import (
	"slices"
	"unicode/utf8"
)

// MaxSteps is the work that patterns may do with one Budget. A step is one simple instruction of a
// pattern for one character. A pattern such as (?i)\b(refund|money back)\b counts about 20 steps for
// a character.
const MaxSteps = 50_000_000

// SkippedCode is the code of the refused action that records a skipped rule.
const SkippedCode = "rule_skipped"

// maxSkipped bounds the events that record skipped rules, and so the size of a decision.
const maxSkipped = 20

// Budget limits the work of patterns, such as those of one decision. The zero value is a full budget.
//
// A rule pays for its worst case before its patterns run. It may take half of what is left, so that
// costly rules leave enough for the cheaper ones behind them. A rule that needs more does not match.
type Budget struct {
	spent   int
	skipped []*Compiled
}

// Skipped returns the first rules that the budget has refused, each once. Later calls only add to it.
func (b *Budget) Skipped() []*Compiled { return b.skipped }

// Affords reports whether a rule with so many steps is tested after other rules have spent theirs.
func Affords(steps, spent int) bool { return steps <= (MaxSteps-spent)/2 }

// pay reports whether the patterns of a rule may run.
func (b *Budget) pay(r *Compiled, f *Facts) bool {
	steps := 0
	for _, c := range r.patterns {
		steps += c.steps(utf8.RuneCountInString(c.text(f)))
	}
	if Affords(steps, b.spent) {
		b.spent += steps
		return true
	}
	if len(b.skipped) < maxSkipped && !slices.Contains(b.skipped, r) {
		b.skipped = append(b.skipped, r)
	}
	return false
}

// Steps returns what the rule takes from a budget if the fields have so many characters.
func (r *Compiled) Steps(length func(Field) int) (steps int) {
	for _, c := range r.patterns {
		steps += c.steps(length(c.field))
	}
	return steps
}

func (c *condition) steps(characters int) int {
	if c.field == Page { // it is tested in two forms
		characters *= 2
	}
	return c.pattern.width * characters
}
