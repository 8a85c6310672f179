package wire

import (
	"fmt"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/rules"
	"parley/gateway/protocol"
)

// RuleKind returns the kind of the id of a rule or a policy.
func RuleKind(r *rules.Rule) id.Kind {
	if r.IsPolicy() {
		return id.Policy
	}
	return id.Rule
}

// RuleID returns the id of a rule or a policy.
func RuleID(r *rules.Rule) string { return id.Format(RuleKind(r), id.FromBytes(r.Id)) }

// ruleNamed is Named for a rule, which the configuration of this node may not have yet.
func ruleNamed(rule id.ID, c *centre.Config) protocol.Named {
	return protocol.Named{ID: id.Format(RuleKind(c.Rules[rule]), rule), Name: c.Rules[rule].GetName()}
}

func policyName(v *conv.View, c *centre.Config) string {
	return c.ActiveRules().Rule(id.FromBytes(v.Targets.GetPolicy())).Stored().GetName()
}

// Rule returns a rule as clients write it.
func Rule(r *rules.Rule) protocol.Rule {
	return protocol.Rule{
		ID: RuleID(r), Name: r.Name, On: protocol.Word(r.On.String()), AfterMS: r.AfterMs, All: conditions(r.All), Any: conditions(r.Any),
		Actions: Actions(r.Actions), Author: id.Format(id.Agent, id.FromBytes(r.Author)), Order: r.Order, Off: r.Off,
	}
}

// Policy returns a policy as clients write it.
func Policy(r *rules.Rule) protocol.Policy {
	return protocol.Policy{
		ID: RuleID(r), Name: r.Name, All: conditions(r.All), Any: conditions(r.Any), Order: r.Order, Off: r.Off,
		FirstReplyMS: r.FirstReplyMs, NextReplyMS: r.NextReplyMs, ResolveMS: r.ResolveMs, CalendarHours: r.CalendarHours,
	}
}

func conditions(all []*rules.Condition) (out []protocol.Condition) {
	for _, c := range all {
		out = append(out, protocol.Condition{Field: c.Field, Op: c.Op, Value: c.Value})
	}
	return out
}

// proactiveInboxes returns the inboxes in which a rule can show a message, sorted.
func proactiveInboxes(c *centre.Config) (all []string) {
	for inbox := range c.Inboxes {
		if c.HasProactiveRules(inbox) {
			all = append(all, id.Format(id.Inbox, inbox))
		}
	}
	slices.Sort(all)
	return all
}

// RuleFields returns what the conditions of rules, or of policies, can test.
func RuleFields(ofPolicies bool) (all []protocol.RuleField) {
	for _, f := range rules.Fields[:rules.Attribute] {
		if !ofPolicies || !f.Transient {
			all = append(all, protocol.RuleField{Field: f.Name, Ops: f.Ops, Values: f.Values})
		}
	}
	return all
}

var problemTexts = map[string]string{
	centre.Archived:        "%s is archived.",
	centre.Deactivated:     "%s is deactivated.",
	centre.NoMembers:       "The queue %s has no members.",
	centre.SkillUnknown:    "No agent has the skill %s.",
	centre.SkillNotInQueue: "The rule can act in a queue in which no member has the skill %s. Those conversations would wait until somebody picks them.",
	centre.Undoes:          "This rule and the rule %s can undo each other. Each acts only once for one cause.",
}

// RuleProblems returns why a rule may not work as intended.
func RuleProblems(all []centre.RuleProblem) (out []protocol.RuleProblem) {
	for _, p := range all {
		out = append(out, protocol.RuleProblem{Code: p.Code, Name: p.Name, Message: fmt.Sprintf(problemTexts[p.Code], p.Name)})
	}
	return out
}

var mistakeTexts = map[rules.MistakeKind]string{
	rules.Impossible:    "A condition on %s tests for something that cannot occur.",
	rules.Contradiction: "The required conditions on %s exclude each other. Put alternatives into any.",
	rules.Slashes:       "A pattern for %s stands between slashes, which are searched for too. Leave them out.",
}

// RuleMistakes returns the warnings about conditions that cannot do what their author wants.
func RuleMistakes(all []rules.Mistake) (out []protocol.RuleProblem) {
	for _, m := range all {
		p := protocol.RuleProblem{Code: string(m.Kind), Name: m.Field, Message: strings.TrimSpace(fmt.Sprintf(mistakeTexts[m.Kind], m.Field) + " " + m.Reason)}
		if !slices.Contains(out, p) {
			out = append(out, p)
		}
	}
	return out
}

func targetsBody(s *Scope, b *conv.TargetsSet) protocol.TargetsBody {
	var body protocol.TargetsBody
	if policy := id.FromBytes(b.Targets.GetPolicy()); !policy.IsZero() {
		body.Policy = &protocol.Named{ID: id.Format(id.Policy, policy), Name: s.Config.Rules[policy].GetName()}
	}
	for _, clock := range b.Results {
		body.Results = append(body.Results, protocol.TargetResult{Target: protocol.Word(clock.Target.String()), Result: protocol.Word(clock.Result.String())})
	}
	return body
}

// changedRule returns what the audit log shows of a change of a rule or a policy. Both have only what was changed. before may be nil.
func changedRule(before, after *rules.Rule, c *centre.Config) (*protocol.AuditObject, []protocol.AuditChange) {
	present := c.Rules[id.FromBytes(after.Id)]
	object := &protocol.AuditObject{Kind: RuleKind(present).String(), ID: id.Format(RuleKind(present), id.FromBytes(after.Id)), Name: present.GetName()}
	if after.Deleted {
		return object, []protocol.AuditChange{{Field: "deleted", To: true}}
	}
	var changes []protocol.AuditChange
	fields := after.ProtoReflect().Descriptor().Fields()
	for i := 1; i < fields.Len(); i++ { // without the id
		f := fields.Get(i)
		value := func(r *rules.Rule) any {
			switch {
			case r == nil || !r.ProtoReflect().Has(f) || f.Name() == "on" && r.IsPolicy():
				return nil
			case f.Name() == "on":
				return protocol.Word(r.On.String())
			case f.Name() == "author":
				return id.Format(id.Agent, id.FromBytes(r.Author))
			case f.IsList():
				return map[string]any{"all": conditions(r.All), "any": conditions(r.Any), "actions": Actions(r.Actions)}[string(f.Name())]
			}
			return r.ProtoReflect().Get(f).Interface()
		}
		if change := (protocol.AuditChange{Field: string(f.Name()), From: value(before), To: value(after)}); change.From != nil || change.To != nil {
			changes = append(changes, change)
		}
	}
	return object, changes
}
