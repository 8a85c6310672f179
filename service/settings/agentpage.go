package settings

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/service"
)

// searchableAgent is an agent as the tables of the settings search for it.
type searchableAgent struct {
	agent   *centre.Agent
	id      string
	name    string
	details string // name, alias, login, e-mail address and skills
}

// agentRows returns all agents in the order in which config lists them.
func agentRows(c *centre.Config) []searchableAgent {
	rows := make([]searchableAgent, 0, len(c.Agents))
	for i, a := range c.Agents {
		details := []string{a.Name, a.Alias, a.Login, a.Email}
		for _, s := range a.Skills {
			details = append(details, s.Name)
		}
		rows = append(rows, searchableAgent{
			agent:   a,
			id:      id.Format(id.Agent, i),
			name:    spelling.Search(a.Name),
			details: spelling.Search(strings.Join(details, " ")),
		})
	}
	slices.SortFunc(rows, func(a, b searchableAgent) int {
		return cmp.Or(cmp.Compare(a.agent.Name, b.agent.Name), cmp.Compare(a.id, b.id))
	})
	return rows
}

// agentFilter returns whether an agent has the role, the queue, the team and the skill of a query. What does not exist matches nobody.
func agentFilter(r *service.Reader, c *centre.Config, q *protocol.AgentPageQuery) func(*centre.Agent) bool {
	var conditions []func(*centre.Agent) bool
	require := func(condition func(*centre.Agent) bool) { conditions = append(conditions, condition) }
	if custom, err := id.Parse(id.Role, q.Role); err == nil {
		require(func(a *centre.Agent) bool { return bytes.Equal(a.CustomRole, custom[:]) })
	} else if q.Role != "" {
		role := service.Word(r, "only.page.role", q.Role, service.StaffRoles)
		require(func(a *centre.Agent) bool { return a.Role == role && len(a.CustomRole) == 0 })
	}
	if q.Queue != "" {
		queue := r.ID(id.Queue, "only.page.queue", q.Queue)
		require(func(a *centre.Agent) bool {
			return slices.ContainsFunc(a.Queues, func(m *centre.Member) bool { return bytes.Equal(m.Queue, queue[:]) })
		})
	}
	if q.Team != "" {
		members := map[id.ID]bool{}
		for _, member := range id.ListFromBytes(c.Teams[r.ID(id.Team, "only.page.team", q.Team)].GetMembers()) {
			members[member] = true
		}
		require(func(a *centre.Agent) bool { return members[id.FromBytes(a.Id)] })
	}
	if q.Skill != "" {
		key := centre.SkillKey(r.LimitText("only.page.skill", q.Skill, service.MaxNameSearched))
		require(func(a *centre.Agent) bool { return centre.LevelsOf(a.Skills)[key] > 0 })
	}
	return func(a *centre.Agent) bool {
		return !slices.ContainsFunc(conditions, func(holds func(*centre.Agent) bool) bool { return !holds(a) })
	}
}

// skillCounts returns the number of active agents who have each of the skills.
func skillCounts(c *centre.Config, names []string) map[string]int {
	byKey := map[string]int{}
	for i, a := range c.Agents {
		if !a.Deactivated {
			for key := range c.SkillsOf(i) {
				byKey[key]++
			}
		}
	}
	counts := map[string]int{}
	for _, name := range names {
		counts[name] = byKey[centre.SkillKey(name)]
	}
	return counts
}

// agentPage finds a page of rows and adds its agents to the map. Errors: invalid.
func (svc *Service) agentPage(x *service.Exec, c *centre.Config, q *protocol.AgentPageQuery, agents map[id.ID]*centre.Agent) (*protocol.AgentPage, *protocol.Error) {
	var r service.Reader
	size, text := r.PageLimit(q.Limit), spelling.Search(r.LimitText("only.page.text", q.Text, service.MaxNameSearched))
	if q.Number < 0 {
		r.Fail("only.page.number")
	}
	passes := agentFilter(&r, c, q)
	if r.Err != nil {
		return nil, r.Err
	}
	details := q.Details && x.Has(service.ReadLogins) // a search would reveal the logins that config hides
	rows, among, number := svc.directories.of(c).rows(), setOf(q.Among), q.Number
	var found []*searchableAgent
	for i := range rows {
		row := &rows[i]
		if row.id == q.Include {
			agents[id.FromBytes(row.agent.Id)] = row.agent
			number = cmp.Or(number, len(found)/size+1)
			found = append(found, row)
		} else if (q.Deactivated || !row.agent.Deactivated) && (q.Among == nil || among[row.id]) && passes(row.agent) &&
			(strings.Contains(row.name, text) || details && strings.Contains(row.details, text)) {
			found = append(found, row)
		}
	}
	number = max(1, min(number, (len(found)+size-1)/size))
	page := &protocol.AgentPage{IDs: []string{}, Number: number, Total: len(found)}
	for _, row := range found[(number-1)*size : min(number*size, len(found))] {
		agents[id.FromBytes(row.agent.Id)] = row.agent
		page.IDs = append(page.IDs, row.id)
	}
	return page, nil
}
