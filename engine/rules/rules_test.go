package rules_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"parley/engine/id"
	"parley/engine/rules"
)

var vip, sales = id.ID{1: 1}, id.ID{1: 2}

func condition(text string) *rules.Condition {
	parts := append(strings.SplitN(text, " ", 3), "")
	return &rules.Condition{Field: parts[0], Op: parts[1], Value: parts[2]}
}

func TestConditions(t *testing.T) {
	for text, want := range map[string]bool{
		"text contains RÜCKERSTATTUNG": true, "text contains ruckerstattung": true, "text contains refund": false,
		`text matches #\d{4}$`: true, "text matches rück": false, "text matches (?i)rück": true,
		"subject present": false, "subject present false": true, "subject is_not Boots": true,
		"language is de": true, "language is de-at": true, "language is d": false, "language is_not de": false,
		"priority more normal": true, "priority less high": false, "score less 3": false, "score is_not good": true,
		"label is " + id.Format(id.Label, vip): true, "label is_not " + id.Format(id.Label, vip): false, "label present": true,
		"queue is " + id.Format(id.Queue, sales): true, "agent present": false,
		"attribute.total more 9": true, "attribute.total is 10.50": true, "attribute.none less 9": false,
		"attribute.since less 2026-01-02": true, "attribute.tier is GOLD": true, "attribute.none is false": true,
		"attribute.order is 90071992547409930": false, "attribute.zip is 1234": false, "attribute.zip is 01234": true,
	} {
		facts := rules.Facts{Labels: []id.ID{vip}, Attributes: map[string]string{"total": "10.5", "since": "2025-12-31", "tier": "Gold", "order": "90071992547409931", "zip": "01234"}}
		facts.Numbers = []string{"total"}
		facts.Values[rules.Text], facts.Values[rules.Language] = "Meine Rückerstattung #4711", "de-AT"
		facts.Values[rules.Priority], facts.Values[rules.Queue] = "high", string(sales[:])
		if got := rules.Compile(&rules.Rule{All: []*rules.Condition{condition(text)}}).Matches(&facts); got != want {
			t.Errorf("%s: %v", text, got)
		}
	}
}

func TestInvalidConditions(t *testing.T) {
	for text, want := range map[string]string{
		"colour is red":      `no field "colour"`,
		"attribute. present": "no field",
		"text less 3":        `no operator "less", only is, is_not, contains`,
		"text contains  ":    "value is missing",
		"text matches (a":    `error at "(a": missing closing )`,
		`text matches (?=a)`: "invalid or unsupported Perl syntax",
		"text matches " + strings.Repeat("a", 10_000): "at most 500 characters",
		"text matches (ab|c){1000}":                   "repeats too much",
		"status is done":                              "one of bot, new, open",
		"queue is Sales":                              "begins with que_",
		"email present maybe":                         "true or false",
	} {
		if err := condition(text).Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s: %v, want %s", text, err, want)
		}
	}
}

// The filter only saves time: Next returns exactly the rules whose conditions hold, in their order.
func TestNextAgreesWithTestingEachRule(t *testing.T) {
	word := rapid.SampledFrom([]string{"refund", "REFUND", "fund", "ré", "Straße", "strasse", "ſtop", "stop", "\u212aey", "key", "a b", " ", "5", "5.0", "false", "de", "de-AT", "e\u0301", "x\u200by"})
	text := rapid.Map(rapid.SliceOfN(word, 0, 3), func(words []string) string { return strings.Join(words, "") })
	pattern := rapid.Custom(func(t *rapid.T) string {
		form := rapid.SampledFrom([]string{"A", "(?i)A", "A|B", "(A)?B", "(A)+.*B", "^A$", "(A)*", "(?i)(A|B)s?"}).Draw(t, "form")
		return strings.NewReplacer("A", word.Draw(t, "a"), "B", word.Draw(t, "b")).Replace(form)
	})
	one := rapid.Custom(func(t *rapid.T) *rules.Condition {
		c := &rules.Condition{
			Field: rapid.SampledFrom([]string{"text", "text", "subject", "language", "attribute.a", "label"}).Draw(t, "field"),
			Op:    rapid.SampledFrom([]string{"is", "is_not", "contains", "matches"}).Draw(t, "op"), Value: word.Draw(t, "value"),
		}
		if c.Field == "label" {
			c.Value = id.Format(id.Label, vip)
		} else if c.Op == "matches" {
			c.Value = pattern.Draw(t, "pattern")
		}
		return c
	}).Filter(func(c *rules.Condition) bool { return c.Check() == nil })
	rapid.Check(t, func(t *rapid.T) {
		all := map[id.ID]*rules.Rule{}
		var want, got []id.ID
		facts := rules.Facts{Labels: []id.ID{vip}[:rapid.IntRange(0, 1).Draw(t, "labels")], Attributes: map[string]string{"a": text.Draw(t, "a")}}
		for _, f := range []rules.Field{rules.Text, rules.Subject, rules.Language} {
			facts.Values[f] = text.Draw(t, "text")
		}
		for n := range byte(30) {
			i := id.ID{1: n + 1}
			all[i] = &rules.Rule{Id: i.Bytes(), On: rules.Trigger_STARTED, All: rapid.SliceOfN(one, 0, 2).Draw(t, "all"), Any: rapid.SliceOfN(one, 0, 2).Draw(t, "any")}
			if rules.Compile(all[i]).Matches(&facts) {
				want = append(want, i)
			}
		}
		set := rules.NewSet(all, nil)
		for r, from := set.Next(rules.Trigger_STARTED, &facts, 0); r != nil; r, from = set.Next(rules.Trigger_STARTED, &facts, from) {
			got = append(got, r.ID)
		}
		if !slices.Equal(got, want) || rules.NewSet(all, set) != set {
			t.Fatalf("%v, want %v", got, want)
		}
	})
}
