package routing

import "parley/engine/id"

// recorded is the maximum number of excluded agents in a record.
const recorded = 20

// record describes why the conversation and the agent were paired (docs/internals/rules.md 3.2, rule 5).
func (p *Pool) record(it *waitingConversation, who ranked) *Record {
	n, all, now := it.line, it.line.kind(), p.now
	r := &Record{
		At:         now.UnixMilli(),
		WaitedMs:   max(0, now.UnixMilli()-it.Rank.GetSinceMs()),
		Waiting:    uint32(n.queue.queued + n.queue.offered),
		Members:    uint32(all.free.Len() + all.busy.Len()),
		Candidates: uint32(n.freeMembers()),
		Winner:     who.agent.Bytes(),
		Version:    who.Version,
		Raised:     it.Rank.GetWait().GetRaised(),
	}
	for _, e := range it.Exclude {
		m := p.agents[id.FromBytes(e.Agent)]
		if m == nil || now.UnixMilli() >= e.Until {
			continue
		}
		q, ok := m.membership(it.Queue)
		if !ok {
			continue
		}
		if m.takes(q, it.ticket()) && m.meets(n.needs) {
			r.Candidates--
		}
		r.exclude(m.Agent, Reason_PASSED_OVER) // also if the agent's state still has the offer that has just ended
	}
	r.Rule = p.decidingRule(it, who, r.Candidates)
	for s := range all.free.All() {
		if len(n.needs) == 0 || len(r.Excluded) >= recorded {
			break
		}
		if !s.meets(n.needs) && !it.passedOver(s.agent, now) {
			r.exclude(s.agent, Reason_LACKS_SKILL)
		}
	}
	for s := range all.busy.All() {
		if len(r.Excluded) >= recorded {
			break
		}
		if !it.passedOver(s.agent, now) {
			q, _ := s.membership(it.Queue)
			r.exclude(s.agent, reason(s.member, q, it.ticket()))
		}
	}
	return r
}

// freeMembers returns the number of free members who have the skills of the line. Only for several skills it has to check each member.
func (n *line) freeMembers() (count int) {
	switch len(n.needs) {
	case 0:
		return n.kind().free.Len()
	case 1:
		return n.kind().freeWith(n.needs[0])
	}
	for s := range n.kind().free.All() {
		if s.meets(n.needs) {
			count++
		}
	}
	return count
}

// decidingRule returns what has put the winner before the next agent who could take the conversation.
func (p *Pool) decidingRule(it *waitingConversation, who ranked, candidates uint32) Rule {
	if who.agent == it.lastAgent(p.now) {
		return Rule_LAST_AGENT
	}
	for s := range it.line.kind().free.All() {
		switch {
		case candidates <= 1:
			return Rule_ONLY_ONE
		case s == who || !s.meets(it.line.needs) || it.excludes(s.agent, p.now) || it.ticket() && p.kept(s.member):
		case who.agent == id.FromBytes(it.Prefer):
			return Rule_PREFERRED
		default:
			return rule(who.agentRank, s.agentRank)
		}
	}
	return Rule_ONLY_ONE
}

func (r *Record) exclude(agent id.ID, why Reason) {
	if len(r.Excluded) < recorded {
		r.Excluded = append(r.Excluded, &Excluded{Agent: agent.Bytes(), Reason: why})
	}
}

// rule returns the criterion that ranked the winner before the next agent.
func rule(winner, next agentRank) Rule {
	switch {
	case winner.tier != next.tier:
		return Rule_RANK
	case winner.load != next.load && winner.load < 0:
		return Rule_MOST_ROOM
	case winner.load != next.load:
		return Rule_LEAST_LOADED
	case winner.idle != next.idle:
		return Rule_LONGEST_IDLE
	default:
		return Rule_BY_ID
	}
}

// reason returns why the agent is not free for live conversations or tickets of the queue, or REASON_UNSET if the agent is free.
func reason(m *member, q Membership, ticket bool) Reason {
	switch {
	case !m.Connected, !m.Accepting:
	case m.suspended:
		return Reason_UNANSWERED
	case len(m.holds) > 0: // a conversation is being offered
		return Reason_NO_ROOM
	}
	return m.obstacle(q, ticket)
}

// Obstacle returns why the agent's state allows no offer of a live conversation or a ticket from one of the agent's queues, or REASON_UNSET.
func (c *Candidate) Obstacle(queue id.ID, ticket bool) Reason {
	q, _ := c.membership(queue)
	return c.obstacle(q, ticket)
}

func (c *Candidate) obstacle(q Membership, ticket bool) Reason {
	switch {
	case !c.Connected:
		return Reason_NOT_CONNECTED
	case !c.Accepting:
		return Reason_NOT_ACCEPTING
	case c.roomIn(q, ticket) > 0:
		return Reason_REASON_UNSET
	case c.WrappingUp && !ticket:
		return Reason_WRAP_UP
	case ticket || c.Room <= 0:
		return Reason_NO_ROOM
	}
	return Reason_NO_QUEUE_ROOM
}
