package wire

import (
	"maps"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
)

// SignIn returns the sign-in settings without their secret. s may be nil.
func SignIn(s *centre.SignIn) protocol.SignInSettings {
	out := protocol.SignInSettings{
		Issuer: s.GetIssuer(), ClientID: s.GetClientId(), Scopes: s.GetScopes(), Domain: s.GetDomain(), GroupsClaim: s.GetGroupsClaim(),
		Enabled: s.GetEnabled(), Required: s.GetRequired(), CreateAccounts: s.GetCreateAccounts(),
		EmergencyAdministrator: id.Format(id.Agent, id.FromBytes(s.GetEmergencyAdministrator())),
	}
	if s.GetLinkByUserName() {
		out.LinkByUserName = new(true)
	}
	if ms := s.GetMaxSessionMs(); ms != 0 {
		out.MaxSessionMS = &ms
	}
	for _, role := range s.GetSecondFactorRoles() {
		out.SecondFactorRoles = append(out.SecondFactorRoles, RoleWord(role))
	}
	for _, m := range s.GetMappings() {
		one := protocol.GroupMapping{Group: m.Group, CustomRole: id.Format(id.Role, id.FromBytes(m.CustomRole))}
		if m.Role != centre.Role_ROLE_UNSET {
			one.Role = RoleWord(m.Role)
		}
		for _, team := range id.ListFromBytes(m.Teams) {
			one.Teams = append(one.Teams, id.Format(id.Team, team))
		}
		for _, queue := range id.ListFromBytes(m.Queues) {
			one.Queues = append(one.Queues, id.Format(id.Queue, queue))
		}
		out.Mappings = append(out.Mappings, one)
	}
	return out
}

// provisionChange describes a change of the sign-in settings, an external account or a group for the audit log.
func provisionChange(before, after *cfg.Event, c *centre.Config) (object *protocol.AuditObject, changes []protocol.AuditChange) {
	object = &protocol.AuditObject{Kind: "sign_in"}
	if a := after.GetExternalAccountPut(); a != nil {
		agent := id.FromBytes(a.Id)
		object = &protocol.AuditObject{Kind: "external_account", ID: id.Format(id.Agent, agent), Name: c.Agent(agent).GetName()}
	}
	if g := after.GetGroupPut(); g != nil {
		object = &protocol.AuditObject{Kind: "group", ID: id.FromBytes(g.Id).String(), Name: c.Groups[id.FromBytes(g.Id)].GetName()}
	}
	from, to := provisionedFields(before, c), provisionedFields(after, c)
	all := maps.Clone(from)
	maps.Copy(all, to)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if name != "id" {
			changes = append(changes, protocol.AuditChange{Field: name, From: from[name], To: to[name]})
		}
	}
	return object, changes
}

// provisionedFields returns the fields that are set, with names in place of ids. The members of a group are only counted, because each
// agent whom a group changes has an entry.
func provisionedFields(e *cfg.Event, c *centre.Config) map[string]any {
	if a := e.GetExternalAccountPut(); a != nil {
		return flat(a)
	}
	if g := e.GetGroupPut(); g != nil {
		fields := flat(&centre.Group{Name: g.Name, ExternalId: g.ExternalId, Deleted: g.Deleted})
		if len(g.Members) > 0 {
			fields["members"] = len(g.Members)
		}
		return fields
	}
	s := SignIn(e.GetSignInPut())
	s.EmergencyAdministrator = c.Agent(id.FromBytes(e.GetSignInPut().GetEmergencyAdministrator())).GetName()
	fields := flat(s)
	var mappings []string
	for i, m := range e.GetSignInPut().GetMappings() {
		granted := strings.Fields(s.Mappings[i].Role)
		if r := c.Roles[id.FromBytes(m.CustomRole)]; r != nil {
			granted = append(granted, r.Name)
		}
		for _, team := range id.ListFromBytes(m.Teams) {
			granted = append(granted, c.Teams[team].GetName())
		}
		for _, queue := range id.ListFromBytes(m.Queues) {
			granted = append(granted, c.Queue(queue).GetName())
		}
		mappings = append(mappings, m.Group+": "+strings.Join(granted, ", "))
	}
	if mappings != nil {
		fields["mappings"] = strings.Join(mappings, "; ")
	}
	return fields
}
