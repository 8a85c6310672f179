package rules

import (
	"slices"
	"strings"
)

// Mistake is a valid condition that cannot do what its author wants.
type Mistake struct {
	Kind   MistakeKind
	Field  string
	Reason string // a sentence in English that does not repeat the value; only for Impossible
}

// MistakeKind is the code of the warning about a Mistake.
type MistakeKind string

// The kinds of mistakes.
const (
	Impossible    MistakeKind = "never_matches" // the field never has such a value
	Contradiction MistakeKind = "contradiction" // two required conditions exclude each other
	Slashes       MistakeKind = "slashes"       // a pattern stands between slashes, which are searched for
)

// Mistakes returns the mistakes of a rule that do not depend on the configuration.
func (r *Rule) Mistakes() (all []Mistake) {
	compiled := Compile(r)
	if compiled == nil {
		return nil
	}
	stored := slices.Concat(r.All, r.Any)
	for i, c := range slices.Concat(compiled.all, compiled.any) {
		name := stored[i].Field
		if c.op == "matches" && !stored[i].mayTestAddress() && len(c.value) > 2 && c.value[0] == '/' && strings.HasSuffix(c.value, "/") {
			all = append(all, Mistake{Kind: Slashes, Field: name})
		} else if reason := c.whyImpossible(r.On); reason != "" {
			all = append(all, Mistake{Impossible, name, reason})
		}
		if i < len(r.All) && slices.ContainsFunc(compiled.all, func(other condition) bool { return c.excludes(&other) }) {
			all = append(all, Mistake{Kind: Contradiction, Field: name})
		}
	}
	return all
}

// whyImpossible returns why a field never has the value for which a condition asks, or "". A negation of such a condition always holds.
func (c *condition) whyImpossible(on Trigger) string {
	whole, words := c.op == "is" || c.op == "is_not", Fields[c.field].Values
	switch {
	case c.op == "matches":
		if program, err := programOf(c.value); err == nil && !canMatch(program) {
			return "No text fits the pattern. Nothing can stand before ^ or after $."
		}
	case on == Trigger_STARTED && (c.field == Agent || c.field == Score) && !c.holds(&Facts{}):
		return "A conversation that has just started has no agent and no rating."
	case on == Trigger_STARTED && c.field == Status && c.op == "is" && slices.Contains([]string{"open", "pending", "on_hold", "snoozed"}, c.value):
		return "A conversation starts with the status new or bot."
	case words != nil && (c.op == "less" && c.value == words[0] || c.op == "more" && c.value == words[len(words)-1]):
		return "There is no value beyond this one."
	case c.op == "present":
	case c.field == Language && (whole && !isLanguage(c.value) || strings.ContainsAny(c.value, " ,;*")):
		return "The value is the code or the name of one language, such as de, pt-BR or German."
	case (c.field == Email || c.field == Page) && strings.Contains(c.value, "*"):
		return "An asterisk is no wildcard. Use contains, or a pattern."
	case c.field == Email && (strings.ContainsAny(c.value, " ,;<>") || strings.Count(c.value, "@") > 1):
		return "The value is one address or a part of it. Use one condition for each."
	case c.field == Email && whole && strings.Index(c.value, "@") < 1:
		return "The value is not a whole address. Use contains for a domain."
	case c.field == Page && whole && !strings.Contains(c.value, ":"):
		return "The value is not a whole address, which begins with https://. Use contains for a part of it."
	}
	return ""
}

// excludes reports whether another condition cannot hold if this one does.
func (c *condition) excludes(other *condition) bool {
	switch {
	case c.field != other.field || c.key != other.key || other.op == "matches":
		return false
	case c.op == "present" && c.value == "false":
		return !other.holds(&Facts{})
	case c.op == "contains" || c.op == "has_word":
		return other.op == "not_contains" && !other.wordStart && !other.wordEnd && strings.Contains(c.value, other.value)
	case c.op != "is":
		return false
	case c.field.isList():
		return other.op == "is_not" && other.value == c.value
	case c.field == Language: // de includes de-AT
		return other.op == "is_not" && !other.holdsFor(c.value) || other.op == "is" && !other.holdsFor(c.value) && !c.holdsFor(other.value)
	}
	return !other.holdsFor(c.value)
}

// holdsFor reports whether the condition holds if its field has a value.
func (c *condition) holdsFor(value string) bool {
	var f Facts
	if c.field == Attribute {
		f.Attributes = map[string]string{c.key: value}
	} else {
		f.Values[c.field] = value
	}
	return c.holds(&f)
}

// Distinguishes reports whether a condition has another result for one of some values than for an empty field. It is true for present.
func (c *Condition) Distinguishes(values []string) bool {
	one, err := c.compile()
	return err != nil || c.Op == "present" || slices.ContainsFunc(values, func(v string) bool { return one.holdsFor(v) != one.holdsFor("") })
}
