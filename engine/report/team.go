package report

import (
	"slices"

	"parley/engine/id"
)

// ofAgents reports whether the query is about agents: it is filtered or grouped by agent or by team.
func (x *Query) ofAgents() bool {
	return len(x.Agent) > 0 || len(x.Team) > 0 || x.By == By_AGENT || x.By == By_TEAM
}

// selects reports whether an agent passes the filters by agent and by team.
func (t *Table) selects(agent id.ID) bool {
	q := t.query
	return (len(q.Agent) == 0 || id.FromBytes(q.Agent) == agent) && (len(q.Team) == 0 || t.members[agent])
}

// countsFor reports whether a measurement counts for one of its agents. In a queue that the viewer does not see, it counts only for the members of
// the viewer's teams, and only in reports about agents. Other reports would have a part of the figures of such a queue.
func (t *Table) countsFor(agent id.ID, seen bool) bool {
	if !t.selects(agent) {
		return false
	}
	return seen || t.query.ofAgents() && t.scope.Config.SupervisesMember(id.FromBytes(t.query.Viewer), agent)
}

// teamKeys returns the keys of the teams of some agents, each once. Agents without a team have the empty key.
func (t *Table) teamKeys(agents ...id.ID) (keys []string) {
	if len(t.query.Team) > 0 {
		return []string{id.Format(id.Team, id.FromBytes(t.query.Team))}
	}
	for _, agent := range agents {
		teams := t.scope.Config.TeamsOf(agent)
		if len(teams) == 0 {
			keys = append(keys, "")
		}
		for _, team := range teams {
			keys = append(keys, id.Format(id.Team, id.FromBytes(team.Id)))
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}
