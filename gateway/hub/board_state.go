package hub

import (
	"bytes"
	"maps"
	"slices"
	"sync"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// boardState has the subscriptions of a board and what follows from them. Except for dirty, only Board.run uses it.
type boardState struct {
	hub    *Hub
	config *centre.Config

	agents    map[id.ID]*boardAgent
	agentRows map[id.ID]protocol.AgentRow // of those who are not deactivated, as they were sent last
	scopes    wallScopes
	pace      wallPace

	queues   map[id.ID]*boardQueue
	queueIDs []id.ID // sorted
	listed   []id.ID // those of them that have a row
	round    uint64  // counts the ticks, from 1

	dirty struct {
		sync.Mutex
		agents map[id.ID]bool // whose rows may have changed
	}
}

// boardAgent is an agent on the board.
type boardAgent struct {
	*Listener
	countedIn []*centre.Member // the queues whose figures include the agent's row
}

func newBoardState(h *Hub) *boardState {
	s := &boardState{hub: h, config: &centre.Config{}, scopes: wallScopes{},
		agents: map[id.ID]*boardAgent{}, agentRows: map[id.ID]protocol.AgentRow{}, queues: map[id.ID]*boardQueue{}}
	s.dirty.agents = map[id.ID]bool{}
	return s
}

func (s *boardState) close() {
	for _, a := range s.agents {
		a.Close()
	}
	for q := range s.queues {
		s.hub.queueStates.leave(q, func(l *queueState) { l.mu.watched = false })
	}
}

// configure subscribes to new queues and agents, and marks what a new configuration has changed.
func (s *boardState) configure(c *centre.Config, diff centre.Changes) {
	s.scopes.configure(s.config, c, diff)
	s.config = c
	for _, q := range diff.Queues {
		if s.queues[q] == nil {
			s.queues[q] = &boardQueue{queueState: s.hub.queueStates.get(q, func(l *queueState) { l.mu.watched = true })}
		}
	}
	if len(diff.Queues) > 0 {
		s.queueIDs = slices.SortedFunc(maps.Keys(c.Queues), func(x, y id.ID) int { return bytes.Compare(x[:], y[:]) })
	}
	for _, a := range diff.Agents {
		if s.agents[a] == nil {
			s.agents[a] = &boardAgent{Listener: s.hub.Listen(id.Ref{Kind: id.Agent, ID: a}, func() { s.mark(a) })}
		}
		s.mark(a)
	}
	if diff.Settings || diff.Roles {
		for a, listener := range s.agents {
			if listener.Agent() == nil { // otherwise new limits come with a view
				s.mark(a)
			}
		}
	}
}

func (s *boardState) mark(agent id.ID) {
	s.dirty.Lock()
	defer s.dirty.Unlock()
	s.dirty.agents[agent] = true
}

// readAgents brings the rows of the marked agents up to date. It returns those that have changed, and the ids of the agents who were
// deactivated.
func (s *boardState) readAgents() (changed []protocol.AgentRow, gone []string) {
	s.dirty.Lock()
	marked := s.dirty.agents
	s.dirty.agents = map[id.ID]bool{}
	s.dirty.Unlock()
	for i := range marked {
		a, account := s.agents[i], s.config.Agent(i)
		before, had := s.agentRows[i]
		s.count(before, a.countedIn, -1)
		if account == nil || account.Deactivated {
			if had {
				gone = append(gone, before.ID)
				delete(s.agentRows, i) // an agent who is activated again is sent as a new one
				s.scopes.put(i, nil)
			}
			continue
		}
		row := wire.AgentRow(i, a.Agent(), s.config)
		a.countedIn = account.Queues
		s.count(row, a.countedIn, 1)
		if row != before {
			s.agentRows[i], changed = row, append(changed, row)
			s.scopes.put(i, &row)
		}
	}
	return changed, gone
}

// count adds an agent to the figures of queues, or with the sign -1 subtracts the agent.
func (s *boardState) count(row protocol.AgentRow, queues []*centre.Member, sign int) {
	if row.Presence != "accepting" || !row.Connected {
		return
	}
	for _, m := range queues {
		if q := s.queues[id.FromBytes(m.Queue)]; q != nil {
			q.accepting += sign
			if row.Workload < row.Limit {
				q.free += sign
			}
		}
	}
}
