package service

import (
	"cmp"
	"reflect"

	"parley/engine/centre"
	"parley/engine/id"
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

// MayManage is covers for an agent. It passes nil.
func (c *Caller) MayManage(a *centre.Agent, config *centre.Config) *protocol.Error {
	if a == nil {
		return nil
	}
	return c.Covers(new(PersonOf(a, config)))
}

// mayActFor checks a command whose field agent names somebody else. It finds the field by its name, so that each new command about
// accounts is checked too.
func (x *Exec) mayActFor(c *Command, body any) *protocol.Error {
	if c.Needs != AccountUse && c.Needs != AgentManage {
		return nil
	}
	field := reflect.ValueOf(body).Elem().FieldByName("Agent")
	if field.Kind() != reflect.String {
		return nil
	}
	agent, _ := id.Parse(id.Agent, field.String()) // the command refuses an invalid id
	switch config := x.Backend.Config(); {
	case agent.IsZero() || agent == x.Caller.ID:
		return nil
	case c.Needs == AgentManage || c.Or == AgentManage:
		return cmp.Or(x.Caller.Needs(AgentManage), x.Caller.MayManage(config.Agent(agent), config))
	}
	return x.Caller.Needs(cmp.Or(c.Or, ConversationAssign)) // leave removes another participant
}
