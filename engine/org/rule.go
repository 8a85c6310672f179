package org

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/rules"
)

// Limits of rules. Each rule with a delay can add a timer to the state of a conversation.
const (
	maxRules        = 1000
	maxDelayedRules = 100
)

// orderStep leaves room between rules, so that moving one changes no other.
const orderStep = 500

// placedRule returns a rule or a policy as it is stored: with its place in the order, or only with its name if it is deleted.
//
// Errors: entity.ErrUnknownEntity, entity.ErrInvalid with the field, entity.ErrClusterVersion, ErrTooManyRules.
func (m *Machine) placedRule(r *rules.Rule, create bool, clusterVersion uint32) (*rules.Rule, error) {
	self := id.FromBytes(r.GetId())
	old := m.stored.Rules[self]
	switch {
	case r == nil || m.stored.Agents[self] != nil || m.stored.APIKeys[self] != nil:
		return nil, entity.Invalid("id")
	case old == nil && r.Deleted, old.GetDeleted() && !r.Deleted && !create, old != nil && old.IsPolicy() != r.IsPolicy():
		return nil, entity.ErrUnknownEntity
	case r.Deleted:
		return &rules.Rule{Id: r.Id, Name: old.Name, On: old.On, Deleted: true}, nil
	}
	if wrong := m.Config().CheckRule(r); wrong != nil {
		return nil, entity.Invalid(wrong.Field)
	}
	if clusterVersion < r.Since() {
		return nil, entity.ErrClusterVersion
	}
	others, delayed, last := 0, 0, int32(0)
	for i, other := range m.stored.Rules {
		if i == self || other.Deleted {
			continue
		}
		if others++; hasTimer(other) {
			delayed++
		}
		if other.IsPolicy() == r.IsPolicy() {
			last = max(last, other.Order)
		}
	}
	if others >= maxRules || hasTimer(r) && delayed >= maxDelayedRules {
		return nil, ErrTooManyRules
	}
	if r.Order == 0 {
		r = event.Clone(r)
		r.Order = cmp.Or(old.GetOrder(), min(last+orderStep, centre.MaxRuleOrder))
	}
	return r, nil
}

// hasTimer reports whether a rule can add a timer to a conversation. The delay of a proactive message runs in the browser.
func hasTimer(r *rules.Rule) bool { return r.AfterMs > 0 && !r.IsProactive() }
