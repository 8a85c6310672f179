package org

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
)

// validTeam checks a team. A supervisor who has lost the role may stay listed, so that the team can still be changed.
//
// Errors: entity.ErrInvalid with the field, ErrUnknownReference, ErrTeamNameTaken, ErrNotSupervisor.
func (m *Machine) validTeam(t *centre.Team) error {
	if nameTaken(m.stored.Teams, t) {
		return ErrTeamNameTaken
	}
	if err := m.validAgents("members", t.Members); err != nil {
		return err
	}
	if err := m.validAgents("supervisors", t.Supervisors); err != nil {
		return err
	}
	old := m.stored.Teams[id.FromBytes(t.Id)]
	for _, agent := range id.ListFromBytes(t.Supervisors) {
		if !m.stored.Agents[agent].Leads() && !old.SupervisedBy(agent) {
			return ErrNotSupervisor
		}
	}
	return nil
}

// validAgents checks that each agent of a field exists and is listed once.
func (m *Machine) validAgents(field string, agents [][]byte) error {
	seen := map[id.ID]bool{}
	for _, agent := range id.ListFromBytes(agents) {
		switch {
		case m.stored.Agents[agent] == nil:
			return ErrUnknownReference
		case seen[agent]:
			return entity.Invalid(field)
		}
		seen[agent] = true
	}
	return nil
}
