package org

import (
	"bytes"

	"parley/engine/centre"
	"parley/engine/id"
)

// validRole checks a custom role. Errors: ErrRoleNameTaken, ErrRoleScope, ErrRoleBase.
func (m *Machine) validRole(r *centre.CustomRole) error {
	switch {
	case nameTaken(m.stored.Roles, r):
		return ErrRoleNameTaken
	case r.Base == centre.Role_ADMINISTRATOR && r.Scope != centre.ScopeAll: // entities let administrators act in every queue
		return ErrRoleScope
	}
	for _, a := range m.stored.Agents {
		if bytes.Equal(a.CustomRole, r.Id) && a.Role != r.Base {
			return ErrRoleBase
		}
	}
	return nil
}

// validRoleOf checks the custom role of an agent. Errors: ErrRoleBase, and ErrUnknownReference for an archived one that is new to the agent
// and that no group gives.
func (m *Machine) validRoleOf(a *centre.Agent) error {
	switch r := m.stored.Roles[id.FromBytes(a.CustomRole)]; {
	case r == nil:
		return nil
	case r.Archived && !m.stored.SignIn.Maps(r) && !bytes.Equal(m.stored.Agents[id.FromBytes(a.Id)].GetCustomRole(), r.Id):
		return ErrUnknownReference
	case r.Base != a.Role:
		return ErrRoleBase
	}
	return nil
}
