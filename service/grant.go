package service

import (
	"parley/engine/centre"
	"parley/gateway/protocol"
)

// Limited reports whether the caller may lack a permission of its built-in role.
func (c *Caller) Limited() bool { return c.Key != nil || c.CustomRole != nil }

// Covers refuses to create, change or enter an account or a role that has a permission which the caller lacks. Scope and masking need no
// comparison, because a custom role with agent.manage sees everything, and so does a key.
func (c *Caller) Covers(other *Caller) *protocol.Error {
	for _, p := range Permissions {
		if other.Can(p) && !c.Can(p) && (c.Key == nil || !p.Personal) {
			return c.Lacks(p).Say("This role has the permission %s. Only somebody who has it too can grant or manage the role.", p.Name)
		}
	}
	return nil
}

// MayManage is Covers for an agent. It passes nil.
func (c *Caller) MayManage(a *centre.Agent, config *centre.Config) *protocol.Error {
	if a == nil {
		return nil
	}
	return c.Covers(new(PersonOf(a, config)))
}
