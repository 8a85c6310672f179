package simulation

import (
	"parley/engine/agent"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/que"
)

// member is a simulated agent.
type member struct {
	*host
	changed   bool // the agent is in simulation.changed
	accepting bool // as the pool knows it

	// The conversations' events determine the workload, so that it checks the agent's own count.
	workload, limit int
}

func (s *simulation) signIn(a id.ID) {
	m := &member{limit: s.Config.Limit(a)}
	m.host = s.newHost(&agentType, a, agent.New(), func(event.Message) {
		if !m.changed {
			m.changed, s.changed = true, append(s.changed, m)
		}
	})
	s.agents[a] = m
	s.send(m.host, event.Agent(a), agentType.Connected(s.newID()))
	s.setPresence(m, agt.Presence_ACCEPTING)
}

func (s *simulation) setPresence(m *member, p agt.Presence) {
	s.send(m.host, event.Agent(m.ref.ID), &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: p}}})
}

// updatePool passes the changed states of agents to the pool. After a change of presence, the queues learn whether they are staffed.
func (s *simulation) updatePool() {
	presence := false
	for _, m := range s.changed {
		c := m.machine.(*agent.Machine).Candidate(m.ref.ID, s.Config)
		s.pool.PutCandidate(c)
		presence = presence || c.Accepting != m.accepting
		s.updateMember(m, m.workload, c.Accepting)
		m.changed = false
	}
	s.changed = s.changed[:0]
	if !presence {
		return
	}
	for _, q := range s.queues {
		s.send(q, event.System, &que.Command{Body: &que.Command_Staffing{Staffing: &que.Staffing{Staffed: s.pool.Staffed(q.ref.ID)}}})
	}
}

// updateMember changes the two values that occupancy depends on.
func (s *simulation) updateMember(m *member, workload int, accepting bool) {
	s.stats.countAgent(s.now, m, -1)
	m.workload, m.accepting = workload, accepting
	s.stats.countAgent(s.now, m, +1)
}
