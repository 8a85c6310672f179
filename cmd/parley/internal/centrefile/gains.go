package centrefile

import (
	"fmt"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/service"
	"parley/service/wire"
)

// maxListed is the most names in a list of a line about rights.
const maxListed = 20

// listGains returns a line for each gain of rights, with the roles and agents that have it. It asks
// the rules of the server, so it also finds the gains of agents whose own entries stay the same.
func listGains(before, after *centre.Config) (lines []string) {
	for i, role := range after.Roles {
		if old := before.Roles[i]; old != nil {
			if gains := roleGains(old, role); len(gains) > 0 {
				lines = append(lines, fmt.Sprintf("! role %q gains %s", role.Name, strings.Join(gains, "; ")))
			}
		}
	}
	logins := map[string][]string{} // by the text of the gains
	for i, a := range after.Agents {
		if gains := strings.Join(agentGains(before, after, i), "; "); gains != "" {
			logins[gains] = append(logins[gains], a.Login)
		}
	}
	for gains, all := range logins {
		verb := "gains"
		if len(all) > 1 {
			verb = "gain"
		}
		lines = append(lines, fmt.Sprintf("! %s %s %s", listed("agent", all), verb, gains))
	}
	slices.Sort(lines)
	return lines
}

func roleGains(old, now *centre.CustomRole) []string {
	holder := func(r *centre.CustomRole) service.Caller {
		return service.Caller{Role: service.RoleOf(wire.RoleWord(r.Base)), CustomRole: r}
	}
	gains := permissionGains(holder(old), holder(now))
	// The scopes team and queues do not include each other.
	if now.Scope != old.Scope && now.Scope != centre.ScopeOwn && old.Scope != centre.ScopeAll {
		gains = append(gains, "the scope "+now.Scope)
	}
	return gains
}

func permissionGains(old, now service.Caller) (gains []string) {
	var added []string
	for _, p := range service.Permissions {
		if now.Can(p) && !old.Can(p) {
			added = append(added, p.Name)
		}
	}
	switch {
	case now.CustomRole == nil && len(added) > 0:
		gains = append(gains, "all permissions of the role "+now.Role.String())
	case len(added) > 0:
		gains = append(gains, "the permissions "+strings.Join(added, ", "))
	}
	if now.CustomRole != nil && now.Role > old.Role {
		gains = append(gains, "the base "+now.Role.String())
	}
	if old.Masked() && !now.Masked() {
		gains = append(gains, "unmasked contact details")
	}
	return gains
}

// agentGains compares a new agent with a plain one in the same queues.
func agentGains(before, after *centre.Config, agent id.ID) (gains []string) {
	old, now := before.Agents[agent], after.Agents[agent]
	if now.Deactivated {
		return nil
	}
	was := service.Caller{Role: service.Agent}
	switch {
	case old == nil:
	case old.Deactivated:
		gains = append(gains, "an active account")
	default:
		was = service.PersonOf(old, before)
	}
	gains = append(gains, permissionGains(was, service.PersonOf(now, after))...)
	if old != nil && now.Email != "" && !strings.EqualFold(old.Email, now.Email) {
		gains = append(gains, "sign-in links at "+now.Email)
	}
	return append(gains, accessGains(before, after, agent)...)
}

// accessGains returns the conversations that an agent sees, and the teams that the agent supervises, only afterwards.
func accessGains(before, after *centre.Config, agent id.ID) (gains []string) {
	var queues, teams, supervised []string
	for i, t := range after.Teams {
		switch {
		case after.SupervisesTeam(agent, t) && !before.SupervisesTeam(agent, before.Teams[i]):
			supervised = append(supervised, t.Name)
		case after.SeesTeam(agent, t) && !before.SeesTeam(agent, before.Teams[i]):
			teams = append(teams, t.Name)
		}
	}
	if len(supervised) > 0 {
		gains = append(gains, "the supervision of the "+listed("team", supervised))
	}
	switch {
	case seesAll(before, agent):
		return gains
	case seesAll(after, agent):
		return append(gains, "access to all conversations")
	}
	for q := range after.Queues {
		_, member := after.Serves(agent, q)
		isUsual := member && before.Agents[agent] == nil
		if after.Sees(agent, q) && !before.Sees(agent, q) && !isUsual {
			queues = append(queues, after.Queues[q].Name)
		}
	}
	if len(queues) > 0 {
		gains = append(gains, "access to the "+listed("queue", queues))
	}
	if len(teams) > 0 {
		gains = append(gains, "access to the "+listed("team", teams))
	}
	return gains
}

// seesAll reports whether an agent sees every queue. One who does not exist counts as a plain agent.
func seesAll(c *centre.Config, agent id.ID) bool {
	a := c.Agents[agent]
	isOpen := c.Settings.GetOpenConversations() && c.CustomRoleOf(a) == nil
	return !a.GetDeactivated() && (isOpen || c.SeesAll(a))
}

// listed returns a text such as: queues "Billing", "Sales".
func listed(noun string, names []string) string {
	var quoted []string
	for _, name := range slices.Sorted(slices.Values(names))[:min(len(names), maxListed)] {
		quoted = append(quoted, fmt.Sprintf("%q", name))
	}
	if len(names) > 1 {
		noun += "s"
	}
	text := noun + " " + strings.Join(quoted, ", ")
	if len(names) > maxListed {
		text += fmt.Sprintf(" and %d more", len(names)-maxListed)
	}
	return text
}
