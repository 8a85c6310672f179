package centre

import (
	"bytes"
	"maps"
	"slices"

	"parley/engine/id"
	"parley/engine/msg/act"
	"parley/engine/rules"
)

// RuleProblem is why a valid rule may not work as intended. Name is that of the object which is the reason.
type RuleProblem struct{ Code, Name string }

// The codes of problems.
const (
	Archived        = "archived"
	Deactivated     = "deactivated"
	NoMembers       = "no_members"
	SkillUnknown    = "unknown_skill"
	SkillNotInQueue = "skill_not_in_queue"
	Undoes          = "undoes"
)

// RuleProblems returns the problems of a valid rule or policy with the objects that it names.
func (c *Config) RuleProblems(r *rules.Rule) (all []RuleProblem) {
	add := func(code, name string, applies bool) {
		if p := (RuleProblem{code, name}); applies && !slices.Contains(all, p) {
			all = append(all, p)
		}
	}
	named := func(i id.ID) {
		add(Archived, c.Labels[i].GetName(), c.Labels[i].GetArchived())
		add(Deactivated, c.Agents[i].GetName(), c.Agents[i].GetDeactivated())
		add(NoMembers, c.Queues[i].GetName(), c.Queues[i] != nil && c.Serving(i).IsZero())
	}
	attribute := func(key string) {
		add(Archived, c.Attribute(key).GetName(), key != "" && c.Attribute(key).GetArchived())
	}
	named(id.FromBytes(r.Author))
	for _, one := range slices.Concat(r.All, r.Any) {
		_, key, _ := rules.FieldOf(one.Field)
		named(one.Refers().ID)
		attribute(key)
	}
	for _, a := range r.Actions {
		switch named(id.FromBytes(a.Id)); a.Do {
		case act.Do_SET_ATTRIBUTE:
			attribute(c.ParseValue(a.Text).GetKey())
		case act.Do_REQUIRE_SKILL:
			required := &Requirement{Name: a.Text}
			known := c.indexedStaff().all.has(required)
			add(SkillUnknown, a.Text, !known)
			add(SkillNotInQueue, a.Text, known && slices.ContainsFunc(c.queuesOf(r), func(q id.ID) bool { return !q.IsZero() && !c.MemberMeets(q, required) }))
		}
	}
	return all
}

// queuesOf returns the queues in which the conversations of a rule can be after it has acted.
func (c *Config) queuesOf(r *rules.Rule) []id.ID {
	for _, a := range r.Actions {
		if a.Do == act.Do_TRANSFER {
			return []id.ID{c.Serving(id.FromBytes(a.Id))}
		}
	}
	for _, one := range r.All {
		if ref := one.Refers(); ref.Kind == id.Queue && one.Op == "is" {
			return []id.ID{ref.ID}
		} else if ref.Kind == id.Inbox && one.Op == "is" {
			return []id.ID{id.FromBytes(c.Inbox(ref.ID).GetQueue())}
		}
	}
	return slices.DeleteFunc(slices.Collect(maps.Keys(c.Queues)), func(q id.ID) bool { return !c.Served(q) })
}

// Undoing returns the rules that take back a label or a status of r because r has set it, or the reverse. They do not loop, because each
// acts once for a cause, but the result is rarely intended.
func (c *Config) Undoing(r *rules.Rule) (all []RuleProblem) {
	for _, other := range slices.SortedFunc(maps.Values(c.Rules), rules.Compare) {
		if !r.Off && !other.Off && !bytes.Equal(other.Id, r.Id) && (undoes(r, other) || undoes(other, r)) {
			all = append(all, RuleProblem{Undoes, other.Name})
		}
	}
	return all
}

// undoes reports whether what first does can trigger second, which does the opposite.
func undoes(second, first *rules.Rule) bool {
	for _, a := range first.Actions {
		for _, b := range second.Actions {
			opposite := a.Do == act.Do_ADD_LABEL && b.Do == act.Do_REMOVE_LABEL || a.Do == act.Do_REMOVE_LABEL && b.Do == act.Do_ADD_LABEL
			if opposite && bytes.Equal(a.Id, b.Id) && second.On == rules.Trigger_LABEL && second.AfterMs == 0 ||
				a.Do == act.Do_SET_STATUS && b.Do == act.Do_SET_STATUS && a.Status != b.Status && follows(second, a.Status) && follows(first, b.Status) {
				return true
			}
		}
	}
	return false
}

// follows reports whether a change to the status can trigger the rule.
func follows(r *rules.Rule, status string) bool {
	return r.On == rules.Trigger_STATUS && status != "closed" &&
		!slices.ContainsFunc(r.All, func(c *rules.Condition) bool { return c.Field == "status" && (c.Op == "is") != (c.Value == status) })
}

// RuleMistakes returns the conditions of a valid rule or policy that cannot do what their author wants.
func (c *Config) RuleMistakes(r *rules.Rule) []rules.Mistake {
	all := r.Mistakes()
	for _, one := range slices.Concat(r.All, r.Any) {
		switch field, key, _ := rules.FieldOf(one.Field); {
		case field == rules.Topic && !one.Distinguishes(c.topicNames()):
			all = append(all, rules.Mistake{Kind: rules.Impossible, Field: one.Field, Reason: "No inbox has such a topic."})
		case field == rules.Attribute && c.Attribute(key).GetType() == AttributeType_CHOICE && !one.Distinguishes(c.Attribute(key).Choices):
			all = append(all, rules.Mistake{Kind: rules.Impossible, Field: one.Field, Reason: "The attribute has no such choice."})
		}
	}
	return all
}

func (c *Config) topicNames() (names []string) {
	for _, inbox := range c.Inboxes {
		for _, t := range inbox.Topics {
			names = append(names, t.Name)
		}
	}
	return names
}
