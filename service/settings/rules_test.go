package settings_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

type conditions = []protocol.Condition
type actions = []protocol.Action

// A rule is tried on the past, saved, acts on a customer's attribute, and is counted and explained.
func TestARuleFromItsTrialToItsDeletion(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		Do[protocol.VersionOK](admin, "put_attribute", protocol.Attribute{Key: "tier", Name: "Tier", Type: "text", Subject: "contact"})
		h.Pass(time.Second)
		gold := func(conv string) {
			contact := Do[protocol.RowOK](admin, "view", protocol.OfConv{Conv: conv}).Row.Contact
			Do[json.RawMessage](admin, "set_attributes", map[string]any{"contact": contact, "values": map[string]any{"tier": "Gold"}})
			h.Pass(time.Second)
		}
		asks := func(isGold bool) (*Client, string) {
			customer, conv := h.Talk()
			if isGold {
				gold(conv)
			}
			Do[json.RawMessage](customer, "send", protocol.Send{Conv: conv, Text: "I want a Refund"})
			return customer, conv
		}
		_, earlier := asks(true)
		asks(false)
		h.Pass(6 * time.Second)
		rule := protocol.Rule{Name: "Gold refunds", On: "customer_message", AfterMS: 5000,
			All:     conditions{{Field: "text", Op: "contains", Value: "refund"}, {Field: "attribute.tier", Op: "is", Value: "gold"}},
			Actions: actions{{Do: "set_priority", Value: "urgent"}, {Do: "reply", Value: "We are on it, {{customer.email|dear customer}}"}}}
		if got := Do[protocol.TryRuleOK](admin, "try_rule", rule); got.Tried != 2 || got.Matched != 1 || got.Examples[0].Conv != earlier {
			t.Errorf("the trial: %+v", got)
		}
		rule.ID = Do[protocol.PutRuleOK](admin, "put_rule", rule).ID
		h.Pass(time.Second)

		customer, conv := asks(true)
		h.Pass(5 * time.Second)
		read := messages(customer, conv)
		if reply := read[len(read)-1]; reply.Text != "We are on it, dear customer" || reply.From.Kind != "system" || reply.From.ID != "" || reply.Key != "" {
			t.Errorf("the customer got %+v", reply)
		}
		Do[json.RawMessage](customer, "send", protocol.Send{Conv: conv, Text: "refund, please"})
		h.Pass(20 * time.Second)

		listed := Do[protocol.RulesOK](admin, "rules", protocol.Empty{}).Rules
		if len(listed) != 1 || listed[0].Acted != 2 || listed[0].Order != 500 || fmt.Sprint(listed[0].Actions) != fmt.Sprint(rule.Actions) {
			t.Errorf("listed %+v", listed)
		}
		Do[protocol.VersionOK](admin, "delete_rule", protocol.OfRule{ID: rule.ID})
		h.Pass(time.Second)
		if w := Do[protocol.WhyOK](admin, "why", protocol.OfConv{Conv: conv}); len(w.Rules) != 2 || !strings.Contains(w.Text, "“Gold refunds”") {
			t.Errorf("why: %+v", w)
		}
		audit := string(Do[json.RawMessage](admin, "audit", protocol.Audit{}))
		if !strings.Contains(audit, `"kind":"rule","id":"`+rule.ID) || !strings.Contains(audit, `"field":"deleted"`) || !strings.Contains(audit, `"do":"set_priority"`) {
			t.Errorf("the audit log: %s", audit)
		}
	})
}

func TestInvalidRulesAreExplained(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, note := h.Agent(3), actions{{Do: "note", Value: "Seen"}}
		for want, r := range map[string]protocol.Rule{
			`invalid on: There is no trigger "policy"`:                 {On: "policy", Actions: note},
			`invalid all: Condition 1: there is no field "colour"`:     {All: conditions{{Field: "colour", Op: "is", Value: "red"}}, Actions: note},
			"invalid any: Alternative 1: there is no attribute":        {Any: conditions{{Field: "attribute.none", Op: "present"}}, Actions: note},
			"invalid all: Condition 1: there is no queue":              {All: conditions{{Field: "queue", Op: "is", Value: id.Format(id.Queue, id.ID{1: 9})}}, Actions: note},
			"invalid all: Condition 1: a value has at most 500":        {All: conditions{{Field: "text", Op: "matches", Value: strings.Repeat("a", 10_000)}}, Actions: note},
			"invalid actions: A rule has 1 to 10 actions":              {},
			`invalid actions: Action 1: there is no action "shout"`:    {Actions: actions{{Do: "shout"}}},
			"invalid actions: Action 1: the style is fixed":            {On: "rated", Actions: actions{{Do: "set_style", Value: "live"}}},
			`invalid actions: Action 1: there is no variable "custom"`: {Actions: actions{{Do: "reply", Value: "Hi {{custom}}"}}},
			"invalid after_ms: A delay is between 1 second and 28":     {AfterMS: 29 * 86_400_000, Actions: note},
			"invalid after_ms: The time on the page is between":        {On: "visit", AfterMS: 601_000, Actions: replyWith("Hi")},
			"invalid all: Condition 1: a rule on visit can test inbox": {On: "visit", All: conditions{{Field: "email", Op: "present"}}, Actions: replyWith("Hi")},
			"invalid actions: A rule on visit has one action":          {On: "visit", Actions: note},
			"invalid actions: Action 1: a proactive message has the":   {On: "visit", Actions: replyWith("Hi {{customer.name}}")},
			"invalid actions: Action 1: a proactive message has 1 to":  {On: "visit", Actions: replyWith("Hi\n[de]\n" + strings.Repeat("a", 301))},
			"invalid author: There is no such agent":                   {On: "visit", Author: id.Format(id.Agent, id.ID{1: 9}), Actions: replyWith("Hi")},
			"invalid author: Only a rule on visit":                     {Author: id.Format(id.Agent, id.ID{1: 9}), Actions: note},
			"unknown_skill actions: No agent has the skill Klingon":    {Actions: actions{{Do: "require_skill", Value: "Klingon"}}},
		} {
			if r.Name = "Wrong"; r.On == "" {
				r.On = "started"
			}
			if e := admin.Call("put_rule", r).Error; e == nil || !strings.HasPrefix(fmt.Sprintf("%s %v: %s", e.Code, e.Details["field"], e.Message), want) {
				t.Errorf("%+v, want %s", e, want)
			}
		}
	})
}

func TestF75PoliciesOrderListsAndAreReported(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, jonas, began := h.Agent(3), h.Agent(1), time.Now()
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "Urgent", All: conditions{{Field: "priority", Op: "is", Value: "urgent"}}, FirstReplyMS: 10_000})
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "Others", FirstReplyMS: 600_000})
		h.Pass(time.Second)
		_, first := h.Talk()
		_, urgent := h.Talk()
		h.Pass(time.Second)
		h.Talk()
		Do[json.RawMessage](admin, "set_priority", protocol.SetPriority{Conv: urgent, Priority: "urgent"})
		if rows := Do[protocol.ListOK](admin, "list", protocol.List{Sort: "due"}).Rows; rows[0].Conv != urgent || rows[0].Policy != "Urgent" || rows[1].Conv != first {
			t.Errorf("by the time left: %+v", rows)
		}
		h.Pass(10 * time.Second)
		Do[json.RawMessage](jonas, "pick", protocol.OfConv{Conv: first})
		Do[json.RawMessage](jonas, "send", protocol.Send{Conv: first, Text: "Hello"})
		h.Pass(time.Second)
		got := Do[protocol.ReportOK](admin, "report", protocol.Report{Metric: "first_reply_target", Since: began.UnixMilli(), Until: time.Now().UnixMilli(), Missed: true, Conversations: 5})
		if row := got.Rows[0]; row.Count != 1 || *row.Of != 2 || len(got.Conversations) != 1 || got.Conversations[0].Conv != urgent {
			t.Errorf("the report: %+v", got)
		}
	})
}

func TestTheOrderByTimeLeftFollowsAChangedTarget(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		policy := protocol.Policy{Name: "Urgent", All: conditions{{Field: "priority", Op: "is", Value: "urgent"}}, FirstReplyMS: 60_000}
		policy.ID = Do[protocol.PutRuleOK](admin, "put_policy", policy).ID
		Do[protocol.PutRuleOK](admin, "put_policy", protocol.Policy{Name: "Others", FirstReplyMS: 600_000})
		h.Pass(time.Second)
		_, other := h.Talk()
		_, urgent := h.Talk()
		Do[json.RawMessage](admin, "set_priority", protocol.SetPriority{Conv: urgent, Priority: "urgent"})
		for _, want := range []string{urgent, other} {
			if rows := Do[protocol.ListOK](admin, "list", protocol.List{Sort: "due"}).Rows; rows[0].Conv != want {
				t.Errorf("with %d ms: %+v", policy.FirstReplyMS, rows)
			}
			policy.FirstReplyMS = 900_000
			Do[protocol.PutRuleOK](admin, "put_policy", policy)
			h.Pass(time.Second)
		}
	})
}

func TestCostlyPatterns(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		rule := func(patterns int, pattern string) protocol.Rule {
			return protocol.Rule{Name: fmt.Sprint("Rule ", patterns), On: "customer_message", Actions: actions{{Do: "note", Value: "Found"}},
				Any: slices.Repeat(conditions{{Field: "text", Op: "matches", Value: pattern}}, patterns)}
		}
		costly := rule(50, `.{0,400}\d{6}`)
		if got := admin.Call("put_rule", protocol.PutRule{Rule: costly, RefuseCostly: true}); got.Code() != protocol.Invalid || got.Detail("cost") != "4440 ms" {
			t.Errorf("the console gets %s", got)
		}
		warnings := Do[protocol.PutRuleOK](admin, "put_rule", costly).Warnings
		listed := Do[protocol.RulesOK](admin, "rules", protocol.Empty{}).Rules
		if len(warnings) != 1 || !strings.Contains(warnings[0].Message, "4440 ms") || len(listed) != 1 || !slices.Equal(listed[0].Problems, warnings) {
			t.Errorf("a program gets %+v, and the list has %+v", warnings, listed)
		}
		for _, cheap := range []protocol.Rule{rule(1, `.{0,400}\d{6}`), rule(40, `(?i)\b(refund|money back|chargeback|cancel my order)\b`), rule(30, `[A-Z]{2}-\d{6,10}`)} {
			Do[protocol.PutRuleOK](admin, "put_rule", protocol.PutRule{Rule: cheap, RefuseCostly: true})
		}
	})
}

func matchingRule(name, pattern string) protocol.Rule {
	return protocol.Rule{
		Name: name, On: "customer_message", Actions: actions{{Do: "note", Value: name + " has matched"}},
		All: conditions{{Field: "text", Op: "matches", Value: pattern}},
	}
}

func TestRulesAreCostlyAloneOrTogether(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		accepted := func(pattern string) (n int) {
			for i := range 20 {
				rule := matchingRule(fmt.Sprint(pattern, i), pattern)
				if admin.Call("put_rule", protocol.PutRule{Rule: rule, RefuseCostly: true}).Code() != protocol.Invalid {
					n++
				}
				h.Pass(time.Second)
			}
			return n
		}
		got := []int{accepted(`(?i)a{990}b`), accepted(`.{0,400}\d{6}`), accepted(`(?i)\b(refund|money back)\b`)}
		if want := []int{0, 5, 20}; !slices.Equal(got, want) {
			t.Errorf("of 20 rules each, %v are accepted, want %v", got, want)
		}
	})
}

func TestASkippedRuleIsShownInTheList(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		costly := matchingRule("Costly", `(?i)a{990}b`)
		costly.All = slices.Repeat(costly.All, 20)
		Do[protocol.PutRuleOK](admin, "put_rule", costly)
		Do[protocol.PutRuleOK](admin, "put_rule", matchingRule("Cheap", `a+$`))
		h.Pass(time.Second)
		customer, conv := h.Talk()
		Do[json.RawMessage](customer, "send", protocol.Send{Conv: conv, Text: strings.Repeat("a", 10_000)})
		h.Pass(20 * time.Second)

		listed := Do[protocol.RulesOK](admin, "rules", protocol.Empty{}).Rules
		var problems []string
		for _, p := range listed[0].Problems {
			problems = append(problems, p.Code+" "+p.Name)
		}
		if want := []string{"costly 4360 ms", "skipped 1"}; !slices.Equal(problems, want) {
			t.Errorf("the costly rule has %q, want %q", problems, want)
		}
		if listed[0].Acted != 0 || listed[1].Acted != 1 || listed[1].Problems != nil {
			t.Errorf("the list has %+v", listed)
		}
		if got := Do[protocol.TryRuleOK](admin, "try_rule", costly); got.Tried != 0 || !got.Partial {
			t.Errorf("the trial: %+v", got)
		}
	})
}

func costlyForPages(patterns int) conditions {
	return slices.Repeat(conditions{{Field: "page", Op: "matches", Value: `(?i)a{990}b`}}, patterns)
}

func TestASkippedPolicyIsShownInTheListAndTheTimeline(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		costly := protocol.Policy{Name: "Costly", FirstReplyMS: 10_000, All: costlyForPages(20)}
		policy := Do[protocol.PutRuleOK](admin, "put_policy", costly).ID
		h.Pass(time.Second)
		customer, first := h.Talk()
		Do[json.RawMessage](customer, "end", protocol.OfConv{Conv: first})
		h.Pass(time.Second)
		start := protocol.Start{
			Name: "Cy", Email: "cy@example.org", Text: "Hello", Page: "https://shop.test/" + strings.Repeat("a", 1_900),
		}
		conv := Do[protocol.StartOK](customer, "start", start).Conv
		h.Pass(20 * time.Second)

		problems := Do[protocol.PoliciesOK](admin, "policies", protocol.Empty{}).Policies[0].Problems
		if len(problems) != 2 || problems[1].Code != protocol.SkippedRule || problems[1].Name != "1" {
			t.Errorf("the policy has %+v", problems)
		}
		history := string(Do[json.RawMessage](admin, "history", protocol.History{Conv: conv}))
		if strings.Count(history, `"policy_skipped"`) != 1 || !strings.Contains(history, `"policy":{"id":"`+policy) {
			t.Errorf("the history is %s", history)
		}
	})
}

func TestEachProactiveMessageThatCanBeSkippedHasAWarning(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		warned := func(all conditions) bool {
			defer h.Pass(time.Second)
			rule := protocol.Rule{Name: "Offer", On: "visit", All: all, Actions: replyWith("Hi")}
			warnings := Do[protocol.PutRuleOK](admin, "put_rule", rule).Warnings
			return slices.ContainsFunc(warnings, func(w protocol.RuleProblem) bool { return w.Code == protocol.CostlyRule })
		}
		cheap := conditions{{Field: "page", Op: "matches", Value: `/(tents|packs)/\d+`}}
		if warned(cheap) {
			t.Error("a cheap message has a warning")
		}
		for range 12 { // for some length of the address, each takes half of what is left
			warned(costlyForPages(4))
		}
		if !warned(cheap) {
			t.Error("a message behind costly ones has no warning")
		}
	})
}
