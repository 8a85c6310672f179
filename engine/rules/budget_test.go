package rules

import (
	"regexp/syntax"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func matching(pattern string) *Compiled {
	return Compile(&Rule{All: []*Condition{{Field: "text", Op: "matches", Value: pattern}}})
}

func textFacts(text string) *Facts {
	var f Facts
	f.Values[Text] = text
	return &f
}

// busiest runs a program on a text, and returns the most steps that it needs for a character.
func busiest(program *syntax.Prog, text string) (most int) {
	var next []uint32
	for _, character := range text + " " {
		reached := make([]bool, len(program.Inst))
		most = max(most, reach(program, reached, append(next, uint32(program.Start))...))
		next = nil
		for pc, i := range program.Inst {
			if reached[pc] && len(i.Rune) > 0 && i.MatchRune(character) {
				next = append(next, i.Out)
			}
		}
	}
	return most
}

func TestNoTextNeedsMoreThanTheWidth(t *testing.T) {
	part := rapid.SampledFrom([]string{
		"a", "A", "k", "ab", "a{4}", "b+", ".", "(a|bk)*", "[^a]?", `\pL{0,3}`, `\b`, "(?i)", "(?-i)", "|",
	})
	rapid.Check(t, func(t *rapid.T) {
		program, err := programOf(strings.Join(rapid.SliceOfN(part, 1, 8).Draw(t, "pattern"), ""))
		if err != nil {
			t.Fatal(err)
		}
		text := rapid.StringOf(rapid.RuneFrom([]rune("aaAbkK\u212a "))).Draw(t, "text")
		if got, width := busiest(program, text), widthOf(program); got > width {
			t.Fatalf("%d steps, but the width is %d", got, width)
		}
	})
}

func TestAHundredOrdinaryRulesFitForTheLongestMessage(t *testing.T) {
	var budget Budget
	facts := textFacts(strings.Repeat("ü", 10_000))
	for range 25 {
		for _, pattern := range []string{
			`(?i)\b(refund|money back|chargeback|cancel my order)\b`, `[A-Z]{2}-\d{6,10}`,
			`[\w.+-]+@[\w-]+\.\w{2,}`, `(?i)order.{0,30}(late|missing)`,
		} {
			budget.pay(matching(pattern), facts)
		}
	}
	if len(budget.Skipped()) > 0 {
		t.Errorf("%d rules are skipped after %d steps", len(budget.Skipped()), budget.spent)
	}
}

func TestCostlyRulesLeaveEnoughForACheapOne(t *testing.T) {
	var budget Budget
	facts, paid := textFacts(strings.Repeat("a", 10_000)), 0
	for range 1000 {
		costly := *slow
		if budget.pay(&costly, facts) {
			paid++
		}
	}
	if paid != 1 || len(budget.Skipped()) != maxSkipped {
		t.Errorf("%d rules have run, and %d are reported", paid, len(budget.Skipped()))
	}
	if !matching(`(?i)\b(a+|refund)\b`).Matches(facts, &budget) {
		t.Error("the cheap rule does not match")
	}
}

var slow = matching(`(?i)a{990}b`)

func TestOnlyRulesThatCanMatchPay(t *testing.T) {
	r := Compile(&Rule{All: []*Condition{
		{Field: "text", Op: "matches", Value: `.{0,400}\d{6}`}, {Field: "kind", Op: "is", Value: "ticket"},
	}})
	var budget Budget
	if r.Matches(textFacts("123456"), &budget) || budget.spent != 0 {
		t.Errorf("a rule for tickets has spent %d steps on a chat", budget.spent)
	}
}
