package routing

import "time"

// Explain returns why a conversation has no offer at the given time. w is used if the pool does not know the conversation in that
// queue yet. Explain checks each member of the queue at most twice.
func (p *Pool) Explain(w Waiting, now time.Time) *Explanation {
	p.expire(now)
	if known := p.waiting[w.Conversation]; known != nil && known.Queue == w.Queue {
		w = known.Waiting
	}
	n := newLine(p.queue(w.Queue), lineKey{ticket: w.ticket()}, p.needsOf(&w))
	e := &Explanation{}
	for s := range n.kind().all() {
		if !s.meets(n.needs) {
			continue
		}
		q, _ := s.membership(w.Queue)
		why := reason(s.member, q, n.ticket)
		if why == Reason_REASON_UNSET {
			e.Cause = Explanation_ITS_TURN
			continue
		}
		if s.Accepting && e.Cause == Explanation_NOBODY_ACCEPTS {
			e.Cause = Explanation_NO_ROOM
		}
		if len(e.Excluded) < recorded {
			e.Excluded = append(e.Excluded, &Excluded{Agent: s.agent.Bytes(), Reason: why})
		}
	}
	if n.ticket { // tickets wait for no particular agent
		return e
	}
	switch _, awaited, _ := p.choose(&waitingConversation{Waiting: w, line: n}); {
	case awaited == nil:
	case awaited.Agent == w.lastAgent(now):
		e.Cause, e.Awaited, e.Until = Explanation_LAST_AGENT, awaited.Agent.Bytes(), w.Rank.Wait.LastAgentUntil
	default:
		e.Cause, e.Awaited, e.Until = Explanation_BETTER_RANK, awaited.Agent.Bytes(), w.Rank.Wait.RankUntil
	}
	return e
}
