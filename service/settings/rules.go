package settings

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/engine/report"
	"parley/engine/rules"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/index"
	"parley/service"
	"parley/service/wire"
)

// actedWithin is the period for which the list of rules counts how often each has acted.
const actedWithin = 30 * 24 * time.Hour

func putRule(_ context.Context, x *service.Exec, b *protocol.PutRule) (service.Plan, *protocol.Error) {
	r, err := readRule(&b.Rule)
	if err != nil {
		return service.Plan{}, err
	}
	return storeRule(x, r, b.ID, b.Expect, b.RefuseCostly)
}

func putPolicy(_ context.Context, x *service.Exec, b *protocol.PutPolicy) (service.Plan, *protocol.Error) {
	return storeRule(x, &rules.Rule{
		Name: spelling.Clean(b.Name), On: rules.Trigger_POLICY, All: readConditions(b.All), Any: readConditions(b.Any), Order: b.Order, Off: b.Off,
		FirstReplyMs: b.FirstReplyMS, NextReplyMs: b.NextReplyMS, ResolveMs: b.ResolveMS, CalendarHours: b.CalendarHours,
	}, b.ID, b.Expect, b.RefuseCostly)
}

// readRule returns a rule without its id.
func readRule(b *protocol.Rule) (*rules.Rule, *protocol.Error) {
	r := &rules.Rule{Name: spelling.Clean(b.Name), AfterMs: b.AfterMS, All: readConditions(b.All), Any: readConditions(b.Any), Order: b.Order, Off: b.Off}
	if r.On = rules.Trigger(rules.Trigger_value[strings.ToUpper(b.On)]); r.On == 0 || r.IsPolicy() {
		return nil, service.Invalid("on").Say("There is no trigger %.60q.", b.On)
	}
	var read service.Reader
	if r.Author = read.OptionalID(id.Agent, "author", b.Author); read.Err != nil {
		return nil, read.Err
	}
	for i, a := range b.Actions {
		if r.Actions = append(r.Actions, ruleAction(&read, a)); read.Err != nil {
			return nil, read.Err.With("index", i).Say("Action %d: there is no action %.60q with the value %.60q.", i+1, a.Do, a.Value)
		}
	}
	return r, nil
}

func readConditions(all []protocol.Condition) (out []*rules.Condition) {
	for _, c := range all {
		out = append(out, &rules.Condition{Field: c.Field, Op: c.Op, Value: c.Value})
	}
	return out
}

func storeRule(x *service.Exec, r *rules.Rule, named string, expect uint64, refuseCostly bool) (service.Plan, *protocol.Error) {
	var read service.Reader
	if r.Id = x.Derive("new rule").Bytes(); named != "" {
		r.Id = read.IDBytes(wire.RuleKind(r), "id", named)
	}
	if read.Err != nil {
		return service.Plan{}, read.Err
	}
	var warnings []protocol.RuleProblem
	var err *protocol.Error
	if !x.Loading {
		warnings, err = checkRule(r, x.Backend.Config())
	}
	if i := slices.IndexFunc(warnings, func(w protocol.RuleProblem) bool { return w.Code == protocol.CostlyRule }); refuseCostly && i >= 0 {
		err = protocol.NewError(protocol.Invalid).With("cost", warnings[i].Name).Say("%s", warnings[i].Message)
	}
	return service.Plan{Target: org.Self, Body: &cfg.Command{Body: &cfg.Command_PutRule{PutRule: r}, Expect: expect, Create: named == ""}, OK: func(reply event.Message) any {
		ok := &protocol.PutRuleOK{VersionOK: *service.VersionOK(reply).(*protocol.VersionOK), Warnings: warnings}
		ok.ID = wire.RuleID(r)
		return ok
	}}, err
}

// checkRule refuses a rule with an explanation, or returns why it may not work as intended. A skill stays valid in a rule when its last agent
// has lost it.
func checkRule(r *rules.Rule, c *centre.Config) ([]protocol.RuleProblem, *protocol.Error) {
	if wrong := c.CheckRule(r); wrong != nil {
		text := wrong.Err.Error()
		if wrong.Index < 0 {
			return nil, service.Invalid(wrong.Field).Say("%s.", strings.ToUpper(text[:1])+text[1:])
		}
		what := map[string]string{"all": "Condition", "any": "Alternative", "actions": "Action"}[wrong.Field]
		return nil, service.Invalid(wrong.Field).With("index", wrong.Index).Say("%s %d: %s.", what, wrong.Index+1, text)
	}
	before := c.Rules[id.FromBytes(r.Id)].GetActions()
	for i, a := range r.Actions {
		if a.Do == act.Do_REQUIRE_SKILL && c.UnknownSkill([]*centre.Requirement{{Name: a.Text}}, nil) != "" &&
			!slices.ContainsFunc(before, func(b *act.Action) bool { return b.Do == a.Do && b.Text == a.Text }) {
			return nil, service.UnknownSkill(a.Text).With("field", "actions").With("index", i)
		}
	}
	return append(problems(r, c), wire.RuleProblems(c.Undoing(r))...), nil
}

// problems returns the warnings that lists show with a rule or a policy.
func problems(r *rules.Rule, c *centre.Config) []protocol.RuleProblem {
	return slices.Concat(wire.RuleProblems(c.RuleProblems(r)), wire.RuleMistakes(c.RuleMistakes(r)), costWarnings(r, c))
}

func deleteRule(kind id.Kind) func(context.Context, *service.Exec, *protocol.OfRule) (service.Plan, *protocol.Error) {
	return func(_ context.Context, _ *service.Exec, b *protocol.OfRule) (service.Plan, *protocol.Error) {
		var read service.Reader
		r := &rules.Rule{Id: read.IDBytes(kind, "id", b.ID), Deleted: true}
		if kind == id.Policy {
			r.On = rules.Trigger_POLICY
		}
		return service.Plan{Target: org.Self, Body: &cfg.Command{Body: &cfg.Command_PutRule{PutRule: r}, Expect: b.Expect}, OK: service.VersionOK}, read.Err
	}
}

// ordered returns the rules or the policies that are not deleted.
func ordered(c *centre.Config, policies bool) []*rules.Rule {
	return slices.DeleteFunc(slices.SortedFunc(maps.Values(c.Rules), rules.Compare), func(r *rules.Rule) bool { return r.Deleted || r.IsPolicy() != policies })
}

// countByRule returns a metric within actedWithin. Its keys have the prefix of rules, also for
// policies. It sets partial if a node has not answered.
func countByRule(ctx context.Context, x *service.Exec, metric string, partial *bool) map[string]uint64 {
	now, counts := x.Now(), map[string]uint64{}
	counted, missing := index.Report.Ask(ctx, x.Backend, &report.Query{
		Metric: metric, By: report.By_AGENT, Viewer: x.Caller.ID.Bytes(),
		Bounds: []int64{now.Add(-actedWithin).UnixMilli(), now.Add(time.Hour).UnixMilli()},
	})
	for _, row := range counted.Rows {
		counts[row.Key] = row.Count
	}
	*partial = *partial || missing
	return counts
}

func (svc *Service) listRules(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.RulesOK, *protocol.Error) {
	c := x.Backend.Config()
	ok := &protocol.RulesOK{Version: c.Version, Rules: []protocol.ListedRule{}, Fields: wire.RuleFields(false)}
	byRule := func(metric string) map[string]uint64 { return countByRule(ctx, x, metric, &ok.Partial) }
	all, acted := ordered(c, false), byRule("rule_runs")
	var shown map[string]uint64
	if slices.ContainsFunc(all, (*rules.Rule).IsProactive) {
		svc.FlushImpressions(ctx) // so that somebody who has just tried a message sees it counted
		shown = byRule(report.ProactiveShown.Name)
	}
	var skipped map[string]uint64
	if x.Backend.ClusterVersion() >= conversation.RuleSkipsSince {
		skipped = byRule(report.RuleSkips.Name)
	}
	for _, r := range all {
		rule := wire.Rule(r)
		ok.Rules = append(ok.Rules, protocol.ListedRule{
			Rule: rule, Acted: acted[rule.ID], Shown: shown[rule.ID],
			Problems: append(problems(r, c), skipWarnings(skipped[rule.ID])...),
		})
	}
	return ok, nil
}

func listPolicies(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.PoliciesOK, *protocol.Error) {
	c := x.Backend.Config()
	ok := &protocol.PoliciesOK{Version: c.Version, Policies: []protocol.ListedPolicy{}, Fields: wire.RuleFields(true)}
	var skipped map[string]uint64
	if x.Backend.ClusterVersion() >= conversation.RuleSkipsSince {
		skipped = countByRule(ctx, x, report.RuleSkips.Name, new(bool))
	}
	for _, r := range ordered(c, true) {
		skips := skipWarnings(skipped[id.Format(id.Rule, id.FromBytes(r.Id))])
		listed := protocol.ListedPolicy{Policy: wire.Policy(r), Problems: append(problems(r, c), skips...)}
		ok.Policies = append(ok.Policies, listed)
	}
	return ok, nil
}

// ruleActionWords are the actions that only rules have.
var ruleActionWords = map[string]act.Do{"require_skill": act.Do_REQUIRE_SKILL, "set_style": act.Do_SET_STYLE,
	"reply": act.Do_REPLY, "note": act.Do_NOTE, "notify": act.Do_NOTIFY}

func ruleAction(r *service.Reader, a protocol.Action) *act.Action {
	switch do, ofRule := ruleActionWords[a.Do]; {
	case !ofRule:
		return r.Action(a)
	case do == act.Do_NOTIFY && a.Value != centre.NotifyAssignee && a.Value != centre.NotifySupervisors:
		return &act.Action{Do: do, Id: r.IDBytes(id.Agent, "actions", a.Value)}
	default:
		return &act.Action{Do: do, Text: a.Value}
	}
}
