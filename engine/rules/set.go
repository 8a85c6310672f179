package rules

import (
	"bytes"
	"cmp"
	"slices"

	"parley/engine/id"
)

// Compiled is a rule that is ready to be tested.
type Compiled struct {
	*Rule
	ID       id.ID
	all, any []condition
	patterns []condition // those of both lists with the operator matches
}

// Compile prepares a rule. It returns nil if a condition cannot be tested, which may be so for one that a later release has written.
func Compile(r *Rule) *Compiled {
	c := &Compiled{Rule: r, ID: id.FromBytes(r.Id)}
	for i, stored := range slices.Concat(r.All, r.Any) {
		one, err := stored.compile()
		switch {
		case err != nil:
			return nil
		case i < len(r.All):
			c.all = append(c.all, one)
		default:
			c.any = append(c.any, one)
		}
		if one.op == "matches" {
			c.patterns = append(c.patterns, one)
		}
	}
	return c
}

// Stored returns the rule as it is stored, or nil for nil.
func (r *Compiled) Stored() *Rule {
	if r == nil {
		return nil
	}
	return r.Rule
}

// Matches reports whether the conditions hold, and the budget has paid for their patterns.
func (r *Compiled) Matches(f *Facts, b *Budget) bool {
	if !r.requiredHold(f, b, false) {
		return false
	}
	for i := range r.any {
		if r.any[i].holds(f) {
			return true
		}
	}
	return len(r.any) == 0
}

// requiredHold tests the conditions in All, and pays for all patterns of the rule unless another
// condition fails. After a delay it leaves out those about the triggering event.
func (r *Compiled) requiredHold(f *Facts, b *Budget, afterDelay bool) bool {
	hold := func(patterns bool) bool {
		for i := range r.all {
			c := &r.all[i]
			tested := (c.op == "matches") == patterns && !(afterDelay && c.field.ofCause())
			if tested && !c.holds(f) {
				return false
			}
		}
		return true
	}
	return hold(false) && (r.patterns == nil || b.pay(r, f) && hold(true))
}

// Concerns reports whether a change of these labels or attributes triggers the rule. of is Label, CustomerLabel or Attribute. A rule that
// names labels or attributes in its conditions ignores changes of the others, or it would act again for each of them. The labels of the
// customer concern only rules that test them. It is true for rules with other triggers.
func (r *Compiled) Concerns(of Field, changed []string) bool {
	if r.On != Trigger_LABEL && r.On != Trigger_ATTRIBUTE {
		return true
	}
	named := false
	for _, c := range slices.Concat(r.all, r.any) {
		switch {
		case r.On == Trigger_LABEL && (c.field == Label || c.field == CustomerLabel):
			if named = true; c.field == of && (c.op == "present" || slices.Contains(changed, c.value)) {
				return true
			}
		case r.On == Trigger_ATTRIBUTE && c.field == Attribute:
			if named = true; slices.Contains(changed, c.key) {
				return true
			}
		}
	}
	return !named && of != CustomerLabel
}

// MayMatchIn reports whether the conditions can hold in an inbox. Those about other fields are not tested.
func (r *Compiled) MayMatchIn(inbox id.ID) bool {
	possible := func(c condition) bool { return c.field != Inbox || (c.value == string(inbox[:])) == (c.op == "is") }
	return !slices.ContainsFunc(r.all, func(c condition) bool { return !possible(c) }) && (len(r.any) == 0 || slices.ContainsFunc(r.any, possible))
}

// AnyByCause reports whether one of the conditions in Any holds because of the triggering event. A rule with a delay has to remember this.
// Call it only after Matches, because it runs patterns without a budget.
func (r *Compiled) AnyByCause(f *Facts) bool {
	return slices.ContainsFunc(r.any, func(c condition) bool { return c.field.ofCause() && c.holds(f) })
}

// StillMatches reports whether the conditions hold after the delay. Those about the triggering event are not tested again.
func (r *Compiled) StillMatches(f *Facts, b *Budget, anyByCause bool) bool {
	return r.requiredHold(f, b, true) &&
		(len(r.any) == 0 || anyByCause || slices.ContainsFunc(r.any, func(c condition) bool { return !c.field.ofCause() && c.holds(f) }))
}

// Compare orders rules as they run.
func Compare(a, b *Rule) int { return cmp.Or(cmp.Compare(a.Order, b.Order), bytes.Compare(a.Id, b.Id)) }

// Set has the rules and policies that are on. It is not changed. nil is the empty set.
type Set struct {
	byID      map[id.ID]*Compiled
	byTrigger [Trigger_VISIT + 1]triggered
	keys      []string // of the attributes that conditions test, sorted
	fields    uint32   // that conditions test, with a bit for each
}

// triggered has the rules of one trigger in their order.
type triggered struct {
	rules  []*Compiled
	guards []ruleGuard // in the same order
	fields guarded
}

type ruleGuard struct {
	guard
	rule uint16
}

// NewSet compiles the rules and policies that act on conversations. It takes those that have not changed from an earlier set, which may be nil.
func NewSet(all map[id.ID]*Rule, earlier *Set) *Set {
	return newSet(all, earlier, Trigger_STARTED, Trigger_POLICY)
}

// NewProactiveSet is NewSet for the proactive messages. They have a set of their own, so that conversations do not pay for them.
func NewProactiveSet(all map[id.ID]*Rule, earlier *Set) *Set {
	return newSet(all, earlier, Trigger_VISIT, Trigger_VISIT)
}

func newSet(all map[id.ID]*Rule, earlier *Set, first, last Trigger) *Set {
	var on []*Compiled
	for i, r := range all {
		if r.Off || r.Deleted || r.On < first || r.On > last {
			continue
		}
		c := earlier.Rule(i)
		if c == nil || c.Rule != r {
			c = Compile(r)
		}
		if c != nil {
			on = append(on, c)
		}
	}
	switch {
	case len(on) == 0:
		return nil
	case len(on) == earlier.len() && !slices.ContainsFunc(on, func(c *Compiled) bool { return earlier.Rule(c.ID) != c }):
		return earlier
	}
	slices.SortFunc(on, func(a, b *Compiled) int { return Compare(a.Rule, b.Rule) })
	s := &Set{byID: make(map[id.ID]*Compiled, len(on))}
	for _, c := range on {
		s.add(c)
	}
	slices.Sort(s.keys)
	s.keys = slices.Compact(s.keys)
	return s
}

func (s *Set) len() int {
	if s == nil {
		return 0
	}
	return len(s.byID)
}

func (s *Set) add(c *Compiled) {
	t := &s.byTrigger[c.On]
	for _, g := range c.guards(&t.fields) {
		t.guards = append(t.guards, ruleGuard{g, uint16(len(t.rules))})
	}
	s.byID[c.ID], t.rules = c, append(t.rules, c)
	for _, one := range slices.Concat(c.all, c.any) {
		if s.fields |= 1 << one.field; one.field == Attribute {
			s.keys = append(s.keys, one.key)
		}
	}
}

// Rule returns a rule that is on, or nil.
func (s *Set) Rule(i id.ID) *Compiled {
	if s == nil {
		return nil
	}
	return s.byID[i]
}

// Has reports whether a rule has the trigger.
func (s *Set) Has(on Trigger) bool { return s != nil && len(s.byTrigger[on].rules) > 0 }

// On returns the rules of a trigger in their order. The caller must not change the result.
func (s *Set) On(on Trigger) []*Compiled {
	if s == nil {
		return nil
	}
	return s.byTrigger[on].rules
}

// Tests reports whether a condition tests the field.
func (s *Set) Tests(f Field) bool { return s != nil && s.fields&(1<<f) != 0 }

// Keys returns the keys of the attributes that conditions test, sorted.
func (s *Set) Keys() []string {
	if s == nil {
		return nil
	}
	return s.keys
}

// Next returns the first rule of a trigger that matches, from a position on, and the position behind it. It returns nil if there is none.
// The first position is 0. The caller passes new facts after a rule has acted.
func (s *Set) Next(on Trigger, facts *Facts, b *Budget, from int) (*Compiled, int) {
	if !s.Has(on) {
		return nil, 0
	}
	t := &s.byTrigger[on]
	var f filter
	f.fill(facts, t.fields)
	for _, g := range t.guards {
		if !f.passes(g.guard) || int(g.rule) < from {
			continue
		}
		from = int(g.rule) + 1
		if t.rules[g.rule].Matches(facts, b) {
			return t.rules[g.rule], from
		}
	}
	return nil, 0
}

// IsPolicy reports whether the rule is a service level policy.
func (r *Rule) IsPolicy() bool { return r.GetOn() == Trigger_POLICY }

// IsProactive reports whether the rule is a proactive message.
func (r *Rule) IsProactive() bool { return r.GetOn() == Trigger_VISIT }
