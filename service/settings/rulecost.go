package settings

import (
	"fmt"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/rules"
	"parley/gateway/protocol"
)

// stepTime is about the CPU time of one step of a pattern.
const stepTime = 11 * time.Nanosecond

// Steps of a rule for the longest texts. One with more than costlySteps gets a warning. One with more
// than cheapSteps gets it if the rules of its trigger do not fit into one budget.
const (
	costlySteps = rules.MaxSteps / 5
	cheapSteps  = rules.MaxSteps / 100
)

// longestText returns about the most characters that a field can have.
func longestText(f rules.Field) int {
	switch f {
	case rules.Text, rules.AdditionText:
		return conversation.MaxText
	case rules.Page:
		return 2_000
	case rules.Attribute:
		return 1_000
	}
	return 250
}

// costWarnings returns a warning if the patterns of a rule are slow, or if it can be skipped.
func costWarnings(r *rules.Rule, c *centre.Config) []protocol.RuleProblem {
	compiled := rules.Compile(r)
	if compiled == nil {
		return nil // the rule is refused for that
	}
	steps := compiled.Steps(longestText)
	if steps > costlySteps {
		return costWarning(steps)
	}
	// The skip of a proactive message is not recorded, so each one that can be skipped is warned of.
	if steps <= cheapSteps && !r.IsProactive() || r.Off {
		return nil
	}
	set, others := c.ActiveRules(), 0
	if r.IsProactive() {
		set = c.ProactiveRules()
	}
	for _, other := range set.On(r.On) {
		needs := other.Steps(longestText)
		if r.IsProactive() { // a shorter address may let it take all that a rule can get
			needs = min(needs, (rules.MaxSteps-others)/2)
		}
		if other.ID != compiled.ID && rules.Affords(needs, others) {
			others += needs
		}
	}
	if rules.Affords(steps, others) {
		return nil
	}
	return costWarning(steps + others)
}

func costWarning(steps int) []protocol.RuleProblem {
	cost := fmt.Sprintf("%d ms", (time.Duration(steps) * stepTime).Round(10*time.Millisecond).Milliseconds())
	message := "Alone or with those of other rules, the patterns need up to " + cost + " of CPU time " +
		"for one long text, so the rule can be skipped. Use fewer patterns, or shorter repetitions."
	return []protocol.RuleProblem{{Code: protocol.CostlyRule, Name: cost, Message: message}}
}

// skipWarnings returns a warning if a rule was skipped within actedWithin.
func skipWarnings(times uint64) []protocol.RuleProblem {
	if times == 0 {
		return nil
	}
	message := fmt.Sprintf("Times skipped in the last 30 days, because patterns needed too much time: %d.", times)
	return []protocol.RuleProblem{{Code: protocol.SkippedRule, Name: fmt.Sprint(times), Message: message}}
}
