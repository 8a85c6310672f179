package centre

import (
	"slices"

	"parley/engine/id"
)

// The scopes of a custom role. Each includes the person's own conversations.
const (
	ScopeOwn    = "own"
	ScopeTeam   = "team"
	ScopeQueues = "queues"
	ScopeAll    = "all"
)

// ReplyPermission is the only permission that the engine knows, because routing offers nothing to a person who lacks it.
const ReplyPermission = "conversation.reply"

// Roles lists the settings of a custom role. The service checks the names of the permissions.
var Roles = Object{Kind: "role", ID: id.Role, Since: 4, Type: "RoleConfig", Doc: "RoleConfig is a custom role.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: 100, Label: "Role name", Doc: "Must be unique.", TakesEffect: atOnce},
	{Name: "base", Type: Choice, Must: true, Words: []Word{
		{"agent", "Agent", "Acts in own and waiting conversations"},
		{"supervisor", "Supervisor", "Also acts in the conversations of others"},
		{"administrator", "Administrator", "Can have administrative permissions, and sees all conversations"},
	}, Label: "Based on", Hint: "The built-in role whose permissions you choose from.", Doc: "The built-in role from which the permissions are chosen. It cannot be changed while somebody has the role.", TakesEffect: atOnce},
	{Name: "scope", Type: Choice, Must: true, Words: []Word{
		{ScopeOwn, "Own", "Those that the person has, is offered or took part in"},
		{ScopeTeam, "Team", "Also those of the members of the person’s teams"},
		{ScopeQueues, "Queues", "Own ones, and those of the queues that the person serves"},
		{ScopeAll, "All", "Every conversation"},
	}, Label: "Scope", Doc: "Which conversations the role can see.", TakesEffect: atOnce},
	{Name: "permissions", Type: List, Since: 4, Max: 200, Each: 100, Unique: true, None: "none",
		Label: "Permissions", Doc: "What the role can do besides reading the conversations and customers in its scope.", TakesEffect: atOnce},
	{Name: "mask_contacts", Type: Flag, Since: 4,
		Label: "Mask contact details", Doc: "Hides customers’ addresses, phone numbers, attributes and visited pages. Names and messages stay visible.", TakesEffect: atOnce},
	{Name: "archived", Type: Flag, Since: 4,
		Label: "Archive role", Doc: "It can no longer be assigned. People who have it keep it.", TakesEffect: atOnce},
}}

// missingRole stands for a role that a copy of the configuration lacks, so that such a mistake grants nothing.
var missingRole = &CustomRole{Base: Role_AGENT, Scope: ScopeOwn, MaskContacts: true}

// CustomRoleOf returns the custom role of an agent, who may be nil. It returns nil if there is none.
func (c *Config) CustomRoleOf(a *Agent) *CustomRole {
	if len(a.GetCustomRole()) == 0 {
		return nil
	}
	if r := c.Roles[id.FromBytes(a.CustomRole)]; r != nil {
		return r
	}
	return missingRole
}

// MasksContacts reports whether the contact details of customers are hidden from a person.
func (c *Config) MasksContacts(agent id.ID) bool {
	return c.CustomRoleOf(c.Agents[agent]).GetMaskContacts()
}

// HidesQueues reports whether the role, which may be nil, gives no access to the queues that a person serves.
func (r *CustomRole) HidesQueues() bool {
	return r != nil && r.Scope != ScopeQueues && r.Scope != ScopeAll
}

// Replies reports whether the role, which may be nil, lets a person answer customers.
func (r *CustomRole) Replies() bool {
	return r == nil || slices.Contains(r.Permissions, ReplyPermission)
}

// MayReply reports whether an agent's role allows answering customers. Otherwise the agent can have no conversation.
func (c *Config) MayReply(agent id.ID) bool { return c.CustomRoleOf(c.Agent(agent)).Replies() }

// SeesTeam reports whether a person sees the conversations of a team's members: as its supervisor, or as a member with the scope team.
func (c *Config) SeesTeam(by id.ID, t *Team) bool {
	a := c.Agents[by]
	return c.SupervisesTeam(by, t) || c.CustomRoleOf(a).GetScope() == ScopeTeam && !a.Deactivated && slices.Contains(c.TeamsOf(by), t)
}

// SeesMember reports whether a person sees the conversations of an agent because of one of the agent's teams.
func (c *Config) SeesMember(by, agent id.ID) bool {
	return slices.ContainsFunc(c.TeamsOf(agent), func(t *Team) bool { return c.SeesTeam(by, t) })
}

// FullAdministrator reports whether a person is an active administrator whom no custom role limits.
func (a *Agent) FullAdministrator() bool {
	return a.GetRole() == Role_ADMINISTRATOR && !a.Deactivated && len(a.CustomRole) == 0
}
