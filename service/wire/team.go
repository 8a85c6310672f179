package wire

import (
	"cmp"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

func teamNamed(t *centre.Team) protocol.Named {
	return protocol.Named{ID: id.Format(id.Team, id.FromBytes(t.Id)), Name: t.Name}
}

// teamNames returns the active teams, sorted by name.
func teamNames(c *centre.Config) (all []protocol.Named) {
	for _, t := range c.Teams {
		if t.Active() {
			all = append(all, teamNamed(t))
		}
	}
	slices.SortFunc(all, func(a, b protocol.Named) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

// SupervisedTeams returns the ids of the teams that a person supervises, sorted.
func SupervisedTeams(c *centre.Config, agent id.ID) (all []string) {
	if !c.Agent(agent).Leads() {
		return nil
	}
	for team, t := range c.Teams {
		if c.SupervisesTeam(agent, t) {
			all = append(all, id.Format(id.Team, team))
		}
	}
	slices.Sort(all)
	return all
}
