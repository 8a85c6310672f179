package org_test

import (
	"errors"
	"testing"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/org"
	"parley/engine/stage"
)

var early = stage.ID(11)

func aTeam() *centre.Team {
	return &centre.Team{Id: early.Bytes(), Name: "Early shift", Members: [][]byte{ana.Bytes()}, Supervisors: [][]byte{boss.Bytes()}}
}

func TestTeamsAreChecked(t *testing.T) {
	s := seeded(t)
	if _, err := s.Command(event.Agent(boss), put(aTeam())); err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		name   string
		by     id.ID
		change func(*centre.Team)
		want   error
	}{
		{"the name of another", boss, func(x *centre.Team) { x.Id, x.Name = stage.ID(12).Bytes(), "EARLY SHIFT" }, org.ErrTeamNameTaken},
		{"an unknown member", boss, func(x *centre.Team) { x.Members[0] = sales.Bytes() }, org.ErrUnknownReference},
		{"an unknown supervisor", boss, func(x *centre.Team) { x.Supervisors[0] = nil }, org.ErrUnknownReference},
		{"a member twice", boss, func(x *centre.Team) { x.Members = append(x.Members, ana.Bytes()) }, entity.ErrInvalid},
		{"an agent as supervisor", boss, func(x *centre.Team) { x.Supervisors[0] = ana.Bytes() }, org.ErrNotSupervisor},
		{"by a member", ana, func(x *centre.Team) { x.Name = "Ours" }, entity.ErrForbidden},
	} {
		team := aTeam()
		tt.change(team)
		if _, err := s.Command(event.Agent(tt.by), put(team)); !errors.Is(err, tt.want) {
			t.Errorf("%s: %v, want %v", tt.name, err, tt.want)
		}
	}
	if _, err := s.Machine.Decide(entity.Input{By: event.System, Body: put(aTeam())}, &entity.Env{ClusterVersion: 3}); !errors.Is(err, entity.ErrClusterVersion) {
		t.Errorf("before cluster version 4: %v", err)
	}
}

func TestTheRightsOfATeamEnd(t *testing.T) {
	lead := stage.ID(12)
	aLead := func(role centre.Role, deactivated bool) *centre.Agent {
		return &centre.Agent{Id: lead.Bytes(), Name: "Lead", Login: "lead", Role: role, Access: "own_queues", Deactivated: deactivated}
	}
	led := func(name string, archived bool, member id.ID) *centre.Team {
		return &centre.Team{Id: early.Bytes(), Name: name, Members: [][]byte{member.Bytes()}, Supervisors: [][]byte{lead.Bytes()}, Archived: archived}
	}
	s := seeded(t)
	for n, step := range []struct {
		put  any
		want bool
	}{
		{aLead(centre.Role_SUPERVISOR, false), false},
		{led("Early", false, boss), false},
		{led("Early", false, ana), true},
		{aLead(centre.Role_SUPERVISOR, true), false},
		{aLead(centre.Role_AGENT, false), false},
		{led("Renamed", false, ana), false}, // it can be changed although its supervisor has lost the role
		{aLead(centre.Role_SUPERVISOR, false), true},
		{led("Renamed", true, ana), false},
	} {
		if _, err := s.Command(event.Agent(boss), put(step.put)); err != nil {
			t.Fatalf("step %d: %v", n, err)
		}
		if c := s.Machine.(*org.Machine).Config(); c.Supervises(lead, ana) != step.want || c.Sees(lead, sales) || c.Manages(lead, sales) {
			t.Errorf("step %d: supervises %v, sees the queue %v", n, c.Supervises(lead, ana), c.Sees(lead, sales))
		}
	}
}
