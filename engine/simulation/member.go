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
	presence  agt.Presence // that the scenario has set
	quota     int          // what is left of PresenceChange.Quota
	session   id.ID        // zero = the agent is not connected
	changed   bool         // the agent is in simulation.changed
	accepting bool         // as the pool knows it

	// The conversations' events determine the workload, so that it checks the agent's own count.
	workload, limit int
	customers       []*customer // of the workload; only kept with a slowdown
}

// queueHost is a simulated queue.
type queueHost struct {
	*host
	unstaffed bool // as the queue knows it
}

func (s *simulation) newQueue(q id.ID) *queueHost {
	return &queueHost{host: s.newHost(&queueType, q, queueType.New(), func(e event.Message) { s.pool.Apply(q, e.(*que.Event)) })}
}

func (s *simulation) addMember(a id.ID) {
	m := &member{limit: s.Config.Limit(a)}
	m.host = s.newHost(&agentType, a, agent.New(), func(e event.Message) {
		if !m.changed {
			m.changed, s.changed = true, append(s.changed, m)
		}
		// The scenario has the breaks, including those after missed offers. It would not end a further one.
		if e.(*agt.Event).GetPresenceSet().GetReason() == agent.ReasonMissedOffers {
			s.setPresence(m, m.presence)
		}
	})
	if s.agents[a] = m; !s.Offline {
		s.setPresence(m, agt.Presence_ACCEPTING)
	}
}

func (s *simulation) setPresence(m *member, p agt.Presence) {
	by := event.Agent(m.ref.ID)
	switch m.presence = p; {
	case p == agt.Presence_OFFLINE && m.session.IsZero():
		return
	case p == agt.Presence_OFFLINE:
		p = agt.Presence_NOT_ACCEPTING
	case m.session.IsZero():
		m.session = s.newID()
		s.send(m.host, by, agentType.Connected(m.session))
	}
	s.send(m.host, by, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: p}}})
	s.disconnectIfDone(m)
}

// disconnectIfDone ends the session of an agent who is to go offline and has no conversation left.
func (s *simulation) disconnectIfDone(m *member) {
	if m.presence == agt.Presence_OFFLINE && m.workload == 0 && !m.session.IsZero() {
		s.send(m.host, event.Agent(m.ref.ID), agentType.Disconnected(m.session, s.Config.AgentGrace()))
		m.session = id.ID{}
	}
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
	if presence {
		s.updateStaffing()
	}
}

func (s *simulation) updateStaffing() {
	for _, q := range s.queues {
		if staffed := s.pool.Staffed(q.ref.ID); staffed == q.unstaffed {
			q.unstaffed = !staffed
			s.send(q.host, event.System, &que.Command{Body: &que.Command_Staffing{Staffing: &que.Staffing{Staffed: staffed}}})
		}
	}
}

// updateMember changes the two values that occupancy depends on.
func (s *simulation) updateMember(m *member, workload int, accepting bool) {
	s.stats.countAgent(s.now, m, -1)
	m.workload, m.accepting = workload, accepting
	s.stats.countAgent(s.now, m, +1)
}
