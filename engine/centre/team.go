package centre

import (
	"maps"

	"parley/engine/id"
)

// Limits of a team. With them, the command that stores a team fits into one frame.
const (
	maxTeamMembers     = 1_000
	maxTeamSupervisors = 100
)

// Teams lists the settings of a team.
var Teams = Object{Kind: "team", ID: id.Team, Since: 4, Type: "TeamConfig", Doc: "TeamConfig is a set of agents with its supervisors.", Settings: []Setting{
	{Name: "name", Type: Text, Must: true, Min: 1, Max: 100, Label: "Team name", Doc: "Must be unique.", TakesEffect: atOnce},
	{Name: "members", Type: References, Refers: id.Agent, Since: 4, Max: maxTeamMembers, None: "none",
		Label: "Members", Doc: "An agent can be in several teams.", TakesEffect: atOnce},
	{Name: "supervisors", Type: References, Refers: id.Agent, Since: 4, Max: maxTeamSupervisors, None: "none",
		Label: "Supervisors", Hint: "They supervise the team’s members and conversations in every queue.", Doc: "They supervise the members and their conversations in every queue. Each needs the role supervisor or administrator.", TakesEffect: atOnce},
	{Name: "archived", Type: Flag, Since: 4,
		Label: "Archive team", Doc: "It can no longer be chosen or mentioned, and gives its supervisors no access.", TakesEffect: atOnce},
}}

// Active reports whether the team exists and is not archived.
func (t *Team) Active() bool { return t != nil && !t.Archived }

// TooLarge reports whether the team has more members than it may have.
func (t *Team) TooLarge() bool { return len(t.Members) > maxTeamMembers }

// SupervisedBy reports whether the team lists an agent as a supervisor.
func (t *Team) SupervisedBy(agent id.ID) bool { return containsBytes(t.GetSupervisors(), agent) }

// indexTeams returns the active teams by member. It shares the index of an earlier version that has the same teams.
func indexTeams(teams map[id.ID]*Team, earlier *Config) map[id.ID][]*Team {
	if earlier.logins != nil && maps.Equal(teams, earlier.Teams) {
		return earlier.teamsOf
	}
	of := map[id.ID][]*Team{}
	for _, t := range teams {
		if !t.Active() {
			continue
		}
		for _, member := range id.ListFromBytes(t.Members) {
			of[member] = append(of[member], t)
		}
	}
	return of
}

// TeamsOf returns the active teams of which an agent is a member, in no order. The copy must be indexed, and the result must not be changed.
func (c *Config) TeamsOf(agent id.ID) []*Team { return c.teamsOf[agent] }

// SupervisesTeam reports whether a person has the rights of a supervisor of a team. They end with the role, although the team still lists
// the person.
func (c *Config) SupervisesTeam(by id.ID, t *Team) bool {
	a := c.Agents[by]
	return t.Active() && a.Leads() && !a.Deactivated && t.SupervisedBy(by) && c.CustomRoleOf(a).GetScope() != ScopeOwn
}

// SupervisesMember reports whether a person supervises a team of which an agent is a member.
func (c *Config) SupervisesMember(by, agent id.ID) bool {
	for _, t := range c.TeamsOf(agent) {
		if c.SupervisesTeam(by, t) {
			return true
		}
	}
	return false
}
