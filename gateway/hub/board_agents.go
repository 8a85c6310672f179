package hub

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// agentsKey is equal for the watchers of all agents who get the same frames.
type agentsKey struct {
	short bool
	// limited is set for those who are no supervisors. They need the list to see who has capacity, and get neither the reason for a break
	// nor its start.
	limited bool
}

type agentsWatcher struct {
	agentsKey
	started bool            // a first frame was sent
	only    map[string]bool // the ids of the agents that are watched, unless all are

	agents []string            // that were asked for
	wall   *protocol.WallQuery // nil: none
	asked  bool                // agents or wall are new

	summary *protocol.WallSummary // as it was sent last
	team    *protocol.WallTeam    // as it was sent last
}

func (b *Board) sendAgents(c *centre.Config) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.mu.agents) == 0 {
		return
	}
	changed, gone := b.readAgents(c)
	wallsDue, scopes := b.mu.walls.due(c, len(changed) > 0), wallScopes{}
	frames := map[bool]map[agentsKey][]byte{false: {}, true: {}}
	for s, w := range b.mu.agents {
		limited := !c.Principal(s.Author().ID).Leads()
		all := !w.started || limited != w.limited || len(gone) > 0 && !w.short
		w.started, w.limited = true, limited
		if f, encoded := frames[all][w.agentsKey]; encoded && w.watchesAll() {
			push(s, f)
			continue
		}
		p := w.changes(changed, gone)
		if !w.watchesAll() && (all || w.asked || w.wall != nil && wallsDue) {
			w.choose(&p, scopes, c, b.mu.agentRows)
		}
		if all {
			p = w.whole(b.mu.agentRows)
		}
		f := w.frame(p)
		if w.watchesAll() {
			frames[all][w.agentsKey] = f
		}
		push(s, f)
	}
}

func (w *agentsWatcher) watchesAll() bool { return len(w.agents) == 0 && w.wall == nil }

// choose finds the agents that are watched and the summary of the wall, and adds what has changed to p.
func (w *agentsWatcher) choose(p *protocol.AgentsPush, scopes wallScopes, c *centre.Config, rows map[id.ID]protocol.AgentRow) {
	before, watched := *w, w.agents
	w.only, w.asked, w.summary, w.team = map[string]bool{}, false, nil, nil
	if w.wall != nil && !w.limited {
		scope := scopes.of(w.wall, c, rows)
		w.summary, w.team = scope.summary(w.wall), scope.team
		watched = slices.Concat(watched, *w.summary.Page, *w.summary.Alerts, w.summary.Export)
	}
	if !reflect.DeepEqual(w.team, before.team) {
		p.Team = w.team
	}
	for _, a := range watched {
		if !before.only[a] && !w.only[a] {
			p.Agents = appendRow(p.Agents, rows, a)
		}
		w.only[a] = true
	}
	p.Wall = summaryChange(before.summary, w.summary, w.only)
	p.Agents = slices.DeleteFunc(p.Agents, func(row protocol.AgentRow) bool { return !w.only[row.ID] })
	for a := range before.only {
		if !w.only[a] && !slices.Contains(p.Gone, a) {
			p.Gone = append(p.Gone, a)
		}
	}
}

// appendRow appends the row of an agent who is not deactivated.
func appendRow(to []protocol.AgentRow, rows map[id.ID]protocol.AgentRow, agent string) []protocol.AgentRow {
	a, _ := id.Parse(id.Agent, agent)
	if row, active := rows[a]; active {
		return append(to, row)
	}
	return to
}

// readAgents brings the rows up to date. It returns those that have changed, and the ids of the agents who were deactivated.
func (b *Board) readAgents(c *centre.Config) (changed []protocol.AgentRow, gone []string) {
	for a, conf := range c.Agents {
		before, had := b.mu.agentRows[a]
		if conf.Deactivated {
			if had {
				gone = append(gone, before.ID)
				delete(b.mu.agentRows, a) // an agent who is activated again is sent as a new one
			}
		} else if row := wire.AgentRow(a, b.agent(a), c); row != before {
			b.mu.agentRows[a] = row
			changed = append(changed, row)
		}
	}
	return changed, gone
}

// changes returns the changes of the agents that are watched. A wall is told of every deactivation.
func (w *agentsWatcher) changes(rows []protocol.AgentRow, gone []string) protocol.AgentsPush {
	p := protocol.AgentsPush{Agents: []protocol.AgentRow{}}
	for _, row := range rows {
		if w.watchesAll() || w.only[row.ID] {
			p.Agents = append(p.Agents, row)
		}
	}
	for _, a := range gone {
		if w.watchesAll() || w.only[a] || w.wall != nil {
			p.Gone = append(p.Gone, a)
		}
	}
	return p
}

// whole returns everything that is watched.
func (w *agentsWatcher) whole(rows map[id.ID]protocol.AgentRow) protocol.AgentsPush {
	p := protocol.AgentsPush{Agents: []protocol.AgentRow{}, All: true, Wall: w.summary, Team: w.team}
	if w.watchesAll() {
		p.Agents = slices.AppendSeq(p.Agents, maps.Values(rows))
	}
	for a := range w.only {
		p.Agents = appendRow(p.Agents, rows, a)
	}
	return p
}

// frame encodes what the watcher may see of a push, sorted by name. It returns nil if the push tells nothing.
func (w *agentsWatcher) frame(p protocol.AgentsPush) []byte {
	if !p.All && len(p.Agents)+len(p.Gone) == 0 && p.Wall == nil && p.Team == nil {
		return nil
	}
	for i := range p.Agents {
		if row := &p.Agents[i]; w.limited {
			row.Reason, row.Since, row.Unreported = "", 0, false
		}
	}
	slices.SortFunc(p.Agents, func(x, y protocol.AgentRow) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	return encode("agents", p)
}
