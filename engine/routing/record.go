package routing

import (
	"time"

	"parley/engine/id"
)

// recorded is the maximum number of excluded agents in a record.
const recorded = 20

// record describes why the conversation and the agent were paired (docs/rules.md 3.2, rule 8).
func (p *Pool) record(it *waitingConversation, who agentRank, now time.Time) *Record {
	l := p.queue(it.Queue)
	all := l.kind(it.ticket())
	r := &Record{
		At:       now.UnixMilli(),
		WaitedMs: max(0, now.UnixMilli()-it.Rank.GetSinceMs()),
		Waiting:  uint32(l.queued + l.offered),
		Members:  uint32(all.free.Len() + all.busy.Len()),
		Winner:   who.agent.Bytes(),
		Version:  p.agents[who.agent].Version,
		Rule:     Rule_ONLY_ONE,
	}
	r.Candidates = uint32(all.free.Len())
	for s := range all.free.All() {
		if s == who || !p.skilled(s.agent, it.line) || it.excludes(s.agent, now) || it.ticket() && p.awaited(s.agent, now) {
			continue
		}
		r.Rule = rule(who, s)
		if who.agent == id.FromBytes(it.Prefer) {
			r.Rule = Rule_PREFERRED
		}
		break
	}
	for _, e := range it.Exclude {
		agent := id.FromBytes(e.Agent)
		m := p.agents[agent]
		if m == nil || now.UnixMilli() >= e.Until {
			continue
		}
		q, ok := m.membership(it.Queue)
		if !ok {
			continue
		}
		if m.takes(q, it.ticket()) && p.skilled(agent, it.line) {
			r.Candidates--
		}
		r.exclude(agent, Reason_PASSED_OVER) // also if the agent's state still has the offer that has just ended
	}
	if len(it.line.needs) > 0 {
		for s := range all.free.All() {
			if p.skilled(s.agent, it.line) {
				continue
			}
			if r.Candidates--; !it.passedOver(s.agent, now) {
				r.exclude(s.agent, Reason_LACKS_SKILL)
			}
		}
	}
	for s := range all.busy.All() {
		if len(r.Excluded) >= recorded {
			break
		}
		if it.passedOver(s.agent, now) {
			continue
		}
		m := p.agents[s.agent]
		q, _ := m.membership(it.Queue)
		r.exclude(s.agent, reason(m, q, it.ticket()))
	}
	return r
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
