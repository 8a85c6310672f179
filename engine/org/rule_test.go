package org_test

import (
	"errors"
	"testing"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/act"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/engine/rules"
	"parley/engine/stage"
)

func aRule(n uint64) *rules.Rule {
	return &rules.Rule{Id: stage.ID(n).Bytes(), Name: "Refunds first", On: rules.Trigger_STARTED, AfterMs: 1000,
		All:     []*rules.Condition{{Field: "text", Op: "contains", Value: "refund"}},
		Actions: []*act.Action{{Do: act.Do_SET_PRIORITY, Priority: "high"}}}
}

func putRule(r *rules.Rule) *cfg.Command { return &cfg.Command{Body: &cfg.Command_PutRule{PutRule: r}} }

func TestRulesKeepTheirPlaceAndDeletedOnesTheirName(t *testing.T) {
	s := seeded(t)
	m := s.Machine.(*org.Machine)
	try := func(r *rules.Rule, want error) {
		t.Helper()
		if _, err := s.Command(event.Agent(boss), putRule(r)); !errors.Is(err, want) {
			t.Fatalf("%v: %v, want %v", r, err, want)
		}
	}
	for n := range uint64(100) {
		try(aRule(100+n), nil)
	}
	try(aRule(200), org.ErrTooManyRules)
	try(&rules.Rule{Id: stage.ID(300).Bytes(), Name: "No timer", On: rules.Trigger_VISIT, AfterMs: 1000, Order: 1, Actions: []*act.Action{{Do: act.Do_REPLY, Text: "Hello"}}}, nil)
	renamed := aRule(101)
	renamed.Name = "Renamed"
	try(renamed, nil)
	if r := m.Config().Rules[stage.ID(101)]; r.Order != 1000 || r.Name != "Renamed" {
		t.Errorf("after a change: %v", r)
	}
	try(&rules.Rule{Id: renamed.Id, On: rules.Trigger_POLICY, Deleted: true}, entity.ErrUnknownEntity)
	try(&rules.Rule{Id: renamed.Id, Deleted: true}, nil)
	try(&rules.Rule{Id: renamed.Id, Deleted: true}, nil)
	try(renamed, entity.ErrUnknownEntity) // from a page that was open meanwhile
	if c := m.Config(); c.Rules[stage.ID(101)].Name != "Renamed" || c.ActiveRules().Rule(stage.ID(101)) != nil {
		t.Errorf("after the deletion: %v", c.Rules[stage.ID(101)])
	}
	try(aRule(200), nil)
	renamed = aRule(102)
	renamed.Id = boss.Bytes()
	try(renamed, entity.ErrInvalid)
	if err := s.Check(); err != nil {
		t.Fatal(err)
	}
}
