package hub

import (
	"cmp"
	"maps"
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
	only    map[string]bool // the ids of the agents that are watched; nil: all

	agents []id.ID      // that were asked for
	team   id.ID        // whose members were asked for
	used   *centre.Team // the version of the team from which only comes
}

// choose finds the agents that are watched, and reports whether they may have changed.
func (w *agentsWatcher) choose(c *centre.Config) bool {
	if len(w.agents) == 0 && w.team.IsZero() || w.only != nil && w.used == c.Teams[w.team] {
		return false
	}
	w.only, w.used = map[string]bool{}, c.Teams[w.team]
	for _, a := range slices.Concat(w.agents, id.ListFromBytes(w.used.GetMembers())) {
		w.only[id.Format(id.Agent, a)] = true
	}
	return true
}

func (b *Board) sendAgents(c *centre.Config) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.mu.agents) == 0 {
		return
	}
	changed, gone := b.readAgents(c)
	frames := map[bool]map[agentsKey][]byte{false: {}, true: {}}
	for s, w := range b.mu.agents {
		limited := !c.Principal(s.Author().ID).Leads()
		all := w.choose(c) || !w.started || limited != w.limited || len(gone) > 0 && !w.short
		w.started, w.limited = true, limited
		f, encoded := frames[all][w.agentsKey]
		switch {
		case encoded && w.only == nil:
		case all:
			f = w.frame(slices.Collect(maps.Values(b.mu.agentRows)), nil, true)
		default:
			f = w.frame(changed, gone, false)
		}
		if w.only == nil {
			frames[all][w.agentsKey] = f
		}
		push(s, f)
	}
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

// frame returns a push with what the watcher gets of the rows, sorted by name. Without all it returns nil if that is nothing.
func (w *agentsWatcher) frame(rows []protocol.AgentRow, gone []string, all bool) []byte {
	p := protocol.AgentsPush{Agents: []protocol.AgentRow{}, All: all}
	for _, row := range rows {
		if w.limited {
			row.Reason, row.Since, row.Unreported = "", 0, false
		}
		if w.only == nil || w.only[row.ID] {
			p.Agents = append(p.Agents, row)
		}
	}
	for _, a := range gone {
		if w.only == nil || w.only[a] {
			p.Gone = append(p.Gone, a)
		}
	}
	if !all && len(p.Agents)+len(p.Gone) == 0 {
		return nil
	}
	slices.SortFunc(p.Agents, func(x, y protocol.AgentRow) int { return cmp.Or(cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID)) })
	return encode("agents", p)
}
