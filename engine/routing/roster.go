package routing

import (
	"slices"
	"time"

	"parley/engine/id"
)

// member is an agent of the pool.
type member struct {
	Candidate
	holds         map[id.ID]*hold // by conversation: returned by Next, but not included in Candidate yet
	suspended     bool            // refused or did not answer; not asked until a new state is known
	resumeVersion uint64          // minimum version of that state

	skills    []need
	places    []place // one for each of Queues
	awaitedIn []*line // lines with a conversation that waits for this agent although others are free
	keptBy    *line   // has a live conversation that waits for this agent; nil = none is known
}

// place is where an agent is in the lists of one queue.
type place struct {
	queue          *queueState
	chats, tickets listing
}

// listing is an agent's entry among the free or the busy members of one kind. It is zero if there is none.
type listing struct {
	ranked
	free bool
}

type hold struct {
	queue   id.ID // of a live conversation; zero for a ticket
	granted bool
	version uint64 // version of the agent's first state that includes it; set when the reservation is granted
}

// takes reports whether the agent can take a live conversation or a ticket of the queue.
func (m *member) takes(q Membership, ticket bool) bool {
	return m.Connected && m.Accepting && !m.suspended && len(m.holds) == 0 && m.roomIn(q, ticket) > 0
}

// roomAfterOffer returns the agent's capacity for live conversations of a queue beside an offer that is open or about to be made. It is
// zero or less if there is no such offer.
func (m *member) roomAfterOffer(q Membership) int {
	if len(m.holds) == 0 || m.Room <= 0 {
		return min(m.RoomAfterOffer, q.Room)
	}
	room := m.Room
	for _, h := range m.holds {
		if !h.queue.IsZero() {
			room--
		}
		if h.queue == q.Queue {
			q.Room--
		}
	}
	return min(room, q.Room)
}

// isAwaitedIn makes the next change of the agent mark a line as matchable.
func (m *member) isAwaitedIn(n *line) {
	if !slices.Contains(m.awaitedIn, n) {
		m.awaitedIn = append(m.awaitedIn, n)
	}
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
	if !m.hasPlacesOf(&c) {
		p.replacePlaces(m, &c)
	}
	m.Candidate = c
	if m.suspended && c.Version >= m.resumeVersion {
		m.suspended, m.resumeVersion = false, 0
	}
	for conversation, h := range m.holds {
		if h.granted && c.Version >= h.version {
			delete(m.holds, conversation)
		}
	}
	p.updateQueues(m)
}

// RemoveCandidate removes an agent who has left the pool.
func (p *Pool) RemoveCandidate(agent id.ID) {
	if m := p.agents[agent]; m != nil {
		p.PutCandidate(Candidate{Agent: agent, Version: m.Version})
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
	h := &hold{}
	if !it.ticket() {
		h.queue = it.Queue
	}
	m.holds[it.Conversation] = h
	p.updateQueues(m)
}

// hasPlacesOf reports whether a new state of the agent has the same queues and skills.
func (m *member) hasPlacesOf(c *Candidate) bool {
	return len(m.places) == len(c.Queues) && slices.EqualFunc(m.Queues, c.Queues, func(a, b Membership) bool { return a.Queue == b.Queue }) &&
		len(m.skills) == len(c.Skills) && !slices.ContainsFunc(m.skills, func(s need) bool { return c.Skills[s.key] != s.level })
}

// replacePlaces removes the agent from all lists, and takes the queues and skills of a new state. updateQueues must follow.
func (p *Pool) replacePlaces(m *member, c *Candidate) {
	for i := range m.places {
		place := &m.places[i]
		p.relist(&place.queue.chats, &place.chats, listing{})
		p.relist(&place.queue.tickets, &place.tickets, listing{})
		for _, s := range m.skills {
			place.queue.holders[s.skill] = slices.DeleteFunc(place.queue.holders[s.skill], func(o *member) bool { return o == m })
		}
	}
	m.places, m.skills, m.keptBy = make([]place, len(c.Queues)), make([]need, 0, len(c.Skills)), nil
	for key, level := range c.Skills {
		m.skills = append(m.skills, p.need(key, level))
	}
	for i, q := range c.Queues {
		l := p.queue(q.Queue)
		m.places[i].queue = l
		for _, s := range m.skills {
			l.holders[s.skill] = append(l.holders[s.skill], m)
		}
	}
}

// updateQueues puts the agent into the lists of free members where the agent has capacity, and into the other lists elsewhere.
func (p *Pool) updateQueues(m *member) {
	for i, q := range m.Queues {
		place := &m.places[i]
		p.relist(&place.queue.chats, &place.chats, listing{ranked{m.rankIn(q, false), m}, m.takes(q, false)})
		p.relist(&place.queue.tickets, &place.tickets, listing{ranked{m.rankIn(q, true), m}, m.takes(q, true)})
	}
	for _, n := range m.awaitedIn {
		p.markMatchable(n)
	}
	m.awaitedIn = nil
}

// relist replaces an agent's entry in the lists of one kind.
func (p *Pool) relist(k *kind, present *listing, next listing) {
	old := *present
	if old == next {
		return
	}
	*present = next
	if old.member != nil {
		k.list(old.free).Delete(old.ranked)
	}
	if old.free {
		k.countSkills(old.member, -1)
	}
	if next.member != nil {
		k.list(next.free).Insert(next.ranked)
	}
	if next.free {
		k.countSkills(next.member, 1)
		p.markLinesOf(next.member, k)
	}
}
