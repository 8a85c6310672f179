package settings

import (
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
	details string // name, login and skills
}

// agentRows returns all agents in the order in which config lists them.
func agentRows(c *centre.Config) []searchableAgent {
	rows := make([]searchableAgent, 0, len(c.Agents))
	for i, a := range c.Agents {
		details := []string{a.Name, a.Login}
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

// agentPage finds a page of rows and adds its agents to the map. Errors: invalid.
func (svc *Service) agentPage(x *service.Exec, c *centre.Config, q *protocol.AgentPageQuery, agents map[id.ID]*centre.Agent) (*protocol.AgentPage, *protocol.Error) {
	var r service.Reader
	size, text := r.PageLimit(q.Limit), spelling.Search(r.LimitText("only.page.text", q.Text, service.MaxNameSearched))
	if q.Number < 0 {
		r.Fail("only.page.number")
	}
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
		} else if (q.Deactivated || !row.agent.Deactivated) && (q.Among == nil || among[row.id]) &&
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
