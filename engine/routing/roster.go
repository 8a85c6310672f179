package routing

import (
	"time"

	"parley/engine/id"
)

// member is an agent of the pool.
type member struct {
	Candidate
	holds         map[id.ID]*hold // by conversation: returned by Next, but not included in Candidate yet
	suspended     bool            // refused or did not answer; not asked until a new state is known
	resumeVersion uint64          // minimum version of that state
}

type hold struct {
	granted bool
	version uint64 // version of the agent's first state that includes it; set when the reservation is granted
}

// takes reports whether the agent can take a live conversation or a ticket of the queue.
func (m *member) takes(q Membership, ticket bool) bool {
	return m.Connected && m.Accepting && !m.suspended && len(m.holds) == 0 && m.roomIn(q, ticket) > 0
}

// PutCandidate updates an agent's state. A version that is older than the known one is ignored. If the same version is received
// again, an agent who did not answer becomes available again.
func (p *Pool) PutCandidate(c Candidate) {
	m := p.agents[c.Agent]
	if m == nil {
		m = &member{holds: map[id.ID]*hold{}}
		p.agents[c.Agent] = m
	} else if c.Version < m.Version {
		return
	}
	p.removeFromQueues(m)
	m.Candidate = c
	if m.suspended && c.Version >= m.resumeVersion {
		m.suspended, m.resumeVersion = false, 0
	}
	for conversation, h := range m.holds {
		if h.granted && c.Version >= h.version {
			delete(m.holds, conversation)
		}
	}
	p.addToQueues(m)
}

// RemoveCandidate removes an agent who has left the pool.
func (p *Pool) RemoveCandidate(agent id.ID) {
	if m := p.agents[agent]; m != nil {
		p.removeFromQueues(m)
		delete(p.agents, agent)
	}
}

// Granted records that the agent has reserved capacity. version is that of the agent's state with the reservation.
func (p *Pool) Granted(conversation, agent id.ID, version uint64, now time.Time) {
	if it := p.waiting[conversation]; it != nil && !it.heldUntil.IsZero() && it.heldFor == agent {
		it.heldUntil = now.Add(OfferWithin)
		p.changes.add(it.heldUntil, conversation)
	}
	m := p.agents[agent]
	if m == nil || m.holds[conversation] == nil {
		return
	}
	h := m.holds[conversation]
	h.granted, h.version = true, version
	if m.Version >= version {
		delete(m.holds, conversation)
		p.updateQueues(m)
	}
}

// Refused records that the agent did not reserve capacity. version is that of the state in which the agent refused. The
// conversation may be offered again. The agent is not asked until a state with at least this version is received, unless a newer
// one is already known.
func (p *Pool) Refused(conversation, agent id.ID, version uint64) {
	if it := p.waiting[conversation]; it != nil && !it.heldUntil.IsZero() && it.heldFor == agent {
		p.release(it)
	}
	m := p.agents[agent]
	if m == nil {
		return
	}
	delete(m.holds, conversation)
	if version >= m.Version {
		m.suspended, m.resumeVersion = true, max(m.resumeVersion, version)
	}
	p.updateQueues(m)
}

// Unanswered records that the agent did not answer, or that the answer does not show whether capacity was reserved. The
// conversation may be offered again. The agent is not asked until a new state is received. The hold has to end here instead of
// expiring: if the conversation were removed first, the hold would remain and reduce the agent's capacity permanently.
func (p *Pool) Unanswered(conversation, agent id.ID) {
	if it := p.waiting[conversation]; it != nil && !it.heldUntil.IsZero() && it.heldFor == agent {
		p.release(it)
	}
	m := p.agents[agent]
	if m == nil {
		return
	}
	delete(m.holds, conversation)
	m.suspended = true
	p.updateQueues(m)
}

// hold prevents the agent from being offered another conversation before the agent's state includes this one.
func (p *Pool) hold(m *member, it *waitingConversation) {
	m.holds[it.Conversation] = &hold{}
	p.updateQueues(m)
}

func (p *Pool) updateQueues(m *member) {
	p.removeFromQueues(m)
	p.addToQueues(m)
}

// addToQueues adds the agent to the lists of its queues, and to the lists of free members where the agent has capacity.
func (p *Pool) addToQueues(m *member) {
	for _, q := range m.Queues {
		l := p.queue(q.Queue)
		for _, ticket := range []bool{false, true} {
			if !m.takes(q, ticket) {
				l.kind(ticket).busy.Insert(m.rankIn(q, ticket))
				continue
			}
			l.kind(ticket).free.Insert(m.rankIn(q, ticket))
			l.kind(ticket).countSkills(m, 1)
			for n := range l.linesOf(m.Skills, ticket) {
				p.markMatchable(n)
			}
		}
	}
}

func (p *Pool) removeFromQueues(m *member) {
	for _, q := range m.Queues {
		for _, ticket := range []bool{false, true} {
			if all, s := p.queue(q.Queue).kind(ticket), m.rankIn(q, ticket); all.free.Delete(s) {
				all.countSkills(m, -1)
			} else {
				all.busy.Delete(s)
			}
		}
	}
}

func (k *kind) countSkills(m *member, change int) {
	for key := range m.Skills {
		if k.freeWith[key] += change; k.freeWith[key] == 0 {
			delete(k.freeWith, key)
		}
	}
}
