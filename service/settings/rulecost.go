package settings

import (
	"fmt"
	"regexp/syntax"
	"slices"
	"time"

	"parley/engine/conversation"
	"parley/engine/rules"
	"parley/gateway/protocol"
)

const (
	// stepTime is about the CPU time of one instruction of a pattern for one character.
	stepTime = 11 * time.Nanosecond
	// stepBudget is the number of steps that the patterns of a rule should not exceed together. It is what a single pattern may have.
	stepBudget = 1000
)

// costWarnings returns a warning if the patterns of a rule exceed the budget. Only those on a message count, because other fields are short.
func costWarnings(r *rules.Rule) []protocol.RuleProblem {
	steps := 0
	for _, c := range slices.Concat(r.All, r.Any) {
		if c.Op == "matches" && (c.Field == "text" || c.Field == "addition_text") {
			steps += patternSteps(c.Pattern())
		}
	}
	if steps <= stepBudget {
		return nil
	}
	cost := fmt.Sprintf("%d ms", (time.Duration(steps) * stepTime * conversation.MaxText).Round(10*time.Millisecond).Milliseconds())
	return []protocol.RuleProblem{{Code: protocol.CostlyRule, Name: cost,
		Message: "The patterns can take about " + cost + " of CPU time for one long message. Use fewer patterns, or shorter repetitions."}}
}

// patternSteps returns how many instructions of a pattern can be busy with each character. Literal characters are left out, because few of
// them match at a time: a list of words is cheap.
func patternSteps(pattern string) int {
	tree, err := syntax.Parse(pattern, syntax.Perl)
	if err != nil {
		return 0 // the rule is refused for that
	}
	program, err := syntax.Compile(tree.Simplify())
	if err != nil {
		return 0
	}
	return len(slices.DeleteFunc(program.Inst, func(i syntax.Inst) bool { return len(i.Rune) == 1 }))
}
