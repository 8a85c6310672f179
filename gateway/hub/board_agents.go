package hub

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// agentsKey is equal for the watchers of all agents who get the same frames.
type agentsKey struct {
	reader centre.Reader
	short  bool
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

	scope   *wallScope            // from which the summary was made
	version uint64                // of the scope at that time
	summary *protocol.WallSummary // as it was sent last
	team    *protocol.WallTeam    // as it was sent last
}

// sendAgents brings the rows of the agents up to date, and sends their changes.
func (b *Board) sendAgents(state *boardState) {
	c := state.config
	changed, gone := state.readAgents()
	wallsDue := state.pace.due(c, len(changed) > 0)
	defer state.scopes.dropUnused()
	frames := map[bool]map[agentsKey][]byte{false: {}, true: {}}
	for s, w := range b.agents {
		limited := !c.Principal(s.Author().ID).Leads()
		all := !w.started || limited != w.limited || len(gone) > 0 && !w.short
		w.started, w.limited, w.reader = true, limited, c.StaffReader(s.Author().ID)
		if f, encoded := frames[all][w.agentsKey]; encoded && w.watchesAll() {
			push(s, f)
			continue
		}
		p := w.changes(changed, gone)
		var scope *wallScope
		if w.wall != nil && !limited {
			scope = state.scopes.of(w.wall, c, state.agentRows)
		}
		if !w.watchesAll() && (all || w.asked || wallsDue && scope != nil && (scope != w.scope || scope.version != w.version)) {
			w.choose(&p, scope, state.agentRows)
		}
		if all {
			p = w.whole(state.agentRows)
		}
		f := w.frame(p, c)
		if w.watchesAll() {
			frames[all][w.agentsKey] = f
		}
		push(s, f)
	}
}

func (w *agentsWatcher) watchesAll() bool { return len(w.agents) == 0 && w.wall == nil }

// choose finds the agents that are watched and the summary of the wall, and adds what has changed to p. scope is nil without a wall.
func (w *agentsWatcher) choose(p *protocol.AgentsPush, scope *wallScope, rows map[id.ID]protocol.AgentRow) {
	before, watched := *w, w.agents
	w.only, w.asked, w.summary, w.team = make(map[string]bool, len(before.only)), false, nil, nil
	if w.scope = scope; scope != nil {
		w.summary, w.team, w.version = scope.summary(w.wall), scope.team, scope.version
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
func (w *agentsWatcher) frame(p protocol.AgentsPush, c *centre.Config) []byte {
	if !p.All && len(p.Agents)+len(p.Gone) == 0 && p.Wall == nil && p.Team == nil {
		return nil
	}
	for i := range p.Agents {
		if row := &p.Agents[i]; w.limited {
			row.Reason, row.Since, row.Unreported = "", 0, false
		}
	}
	slices.SortFunc(p.Agents, func(x, y protocol.AgentRow) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	return encode(w.reader, c, "agents", p)
}
