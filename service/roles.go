package service

import (
	"context"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// What custom roles can have.
var (
	// basicPermissions belong to every role. A session pushes the conversations in its scope with their customers, so a role
	// without them would withhold nothing.
	basicPermissions = []*Permission{AccountUse, ConfigRead, ConversationRead, ContactRead}

	// maskablePermissions are known to give no other way to contact details, such as an export, another system, or a greeting with
	// {{customer.email}}. A role that masks them can have no others.
	maskablePermissions = []*Permission{
		ConversationCreate, ConversationReply, ConversationNote, ConversationLabel, ConversationAssign, ConversationResolve,
		ConversationDelete, ConversationErase, MessageDelete, MessageRedact, ContactBan, ContactErase, ResponseRead, ResponseEdit, ArticleRead,
		ArticleEdit, AssistantUse, ReportRead, AgentSupervise, AuditRead, DisplayManage,
	}

	// delegablePermissions are those of administrators that are known not to lead to all others. A custom role can have no others.
	delegablePermissions = []*Permission{AgentManage, ConfigEdit, ChannelUse, AuditRead, APIKeyManage, IntegrationManage}

	// queuePermissions concern whole queues.
	queuePermissions = []*Permission{QueueManage, SetAsideManage, DisplayManage, ArticleEdit}

	// impliedPermissions has what the holder of a permission can do anyway, through rules or the tokens of integrations.
	impliedPermissions = map[*Permission][]*Permission{
		ConfigEdit:        {ConversationReply, ConversationNote, ConversationLabel, ConversationAssign, ConversationResolve},
		IntegrationManage: {ConversationReply, ConversationLabel, ConversationAssign, ConversationResolve, ChannelUse},
	}
)

func (p *Permission) delegable() bool {
	return p.Role < Administrator || slices.Contains(delegablePermissions, p)
}

func permissionNames(all ...*Permission) (names []string) {
	for _, p := range all {
		names = append(names, p.Name)
	}
	return names
}

// PersonOf returns a caller with the roles of an agent.
func PersonOf(a *centre.Agent, c *centre.Config) Caller {
	return Caller{
		Role: RoleOf(wire.RoleWord(a.Role)), ID: id.FromBytes(a.Id),
		CustomRole: c.CustomRoleOf(a), Deactivations: a.Deactivations,
	}
}

// roleAllows reports whether a custom role has a permission of its base.
func roleAllows(r *centre.CustomRole, p *Permission) bool {
	return slices.Contains(basicPermissions, p) || slices.Contains(r.Permissions, p.Name) && Misfit(r, p) == ""
}

// Misfit returns why a role cannot have a permission, or "" if it can.
func Misfit(r *centre.CustomRole, p *Permission) string {
	switch {
	case slices.Contains(basicPermissions, p):
		return ""
	case !p.delegable():
		return "is only for the built-in role administrator"
	case r.Base < StaffRoles[p.Role.String()]:
		return "needs the base " + p.Role.String()
	case r.MaskContacts && !slices.Contains(maskablePermissions, p):
		return "would reveal the contact details that the role masks"
	case r.HidesQueues() && slices.Contains(queuePermissions, p):
		return "needs the scope queues or all"
	}
	for _, implied := range impliedPermissions[p] {
		if !slices.Contains(r.Permissions, implied.Name) {
			return "needs " + implied.Name + " too"
		}
	}
	return ""
}

// OwnRole describes the caller's custom role. It returns nil if there is none.
func (c *Caller) OwnRole() *protocol.OwnRole {
	r := c.CustomRole
	if r == nil {
		return nil
	}
	held := slices.DeleteFunc(slices.Clone(Permissions), func(p *Permission) bool { return !c.Can(p) })
	return &protocol.OwnRole{Name: r.Name, Scope: r.Scope, Permissions: permissionNames(held...), MaskContacts: r.MaskContacts}
}

// RoleOptions is the command role_options.
func RoleOptions(context.Context, *Exec, *protocol.Empty) (*protocol.RoleOptionsOK, *protocol.Error) {
	ok := &protocol.RoleOptionsOK{Templates: []protocol.RoleConfig{
		{Name: "Auditor", Base: Administrator.String(), Scope: centre.ScopeAll,
			Permissions: new(permissionNames(ResponseRead, ArticleRead, ReportRead, AuditRead))},
		{Name: "Restricted agent", Base: Agent.String(), Scope: centre.ScopeOwn, MaskContacts: new(true),
			Permissions: new(permissionNames(ConversationReply, ConversationNote, ConversationLabel, ConversationAssign, ConversationResolve,
				MessageDelete, ResponseRead, ResponseEdit, ArticleRead, AssistantUse))},
	}}
	for _, p := range Permissions {
		if p.delegable() && !slices.Contains(basicPermissions, p) {
			ok.Permissions = append(ok.Permissions, protocol.RolePermission{
				Name: p.Name, Role: p.Role.String(), Summary: p.Summary,
				Unmasked: !slices.Contains(maskablePermissions, p),
				Queues:   slices.Contains(queuePermissions, p),
				Requires: permissionNames(impliedPermissions[p]...),
			})
		}
	}
	return ok, nil
}

// Limited reports whether the caller may lack a permission of its built-in role.
func (c *Caller) Limited() bool { return c.Key != nil || c.CustomRole != nil }

// Covers refuses to create, change or enter an account or a role that has a permission which the caller lacks. Scope and masking need no
// comparison, because a custom role with agent.manage sees everything, and so does a key.
func (c *Caller) Covers(other *Caller) *protocol.Error {
	for _, p := range Permissions {
		// Built-in roles have gained it with an upgrade, which must not stop those who managed them.
		if p.Since > 0 && (other.CustomRole == nil || c.Key != nil && len(c.Key.Permissions) == 0) {
			continue
		}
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
