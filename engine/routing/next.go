package routing

import (
	"slices"
	"time"

	"parley/engine/id"
)

// Next returns the pair that Match selects, and holds it: the conversation is not returned again before AnswerWithin has passed,
// and it counts as used capacity of the agent until a newer state of the agent is known. Next returns false if there is no pair
// at the given time.
func (p *Pool) Next(now time.Time) (Pair, bool) {
	p.expire(now)
	var best *waitingConversation
	var who ranked
	p.matchable = slices.DeleteFunc(p.matchable, func(n *line) bool {
		it, s := p.first(n, best)
		if s.member != nil {
			best, who = it, s
		}
		n.matchable = it != nil
		return it == nil
	})
	if best == nil {
		return Pair{}, false
	}
	pair := Pair{Waiting: best.Waiting, Agent: who.agent, Record: p.record(best, who)}
	p.remove(best)
	best.heldUntil, best.heldFor = now.Add(AnswerWithin), who.agent
	p.changes.add(best.heldUntil, best.Conversation)
	p.insert(best)
	p.hold(who.member, best)
	return pair, true
}

// markMatchable makes Next look at a line, after a change that may have given it a pair.
func (p *Pool) markMatchable(n *line) {
	if !n.matchable && n.mayMatch() {
		n.matchable, p.matchable = true, append(p.matchable, n)
	}
}

func (n *line) mayMatch() bool {
	return !n.queue.pullOnly && n.waiting.Len() > 0 && n.kind().free.Len() > 0 && n.skillsAreFree()
}

// first returns the first conversation of a line that an agent gets, with that agent, or nil if the line has no pair. If it reaches a
// conversation that comes after best, it returns that one without an agent.
func (p *Pool) first(n *line, best *waitingConversation) (*waitingConversation, ranked) {
	if !n.mayMatch() {
		return nil, ranked{}
	}
	for it := range n.waiting.All() {
		if best != nil && best.Compare(&it.Waiting) < 0 {
			return it, ranked{}
		}
		s, awaited, eligible := p.choose(it)
		if s.member != nil {
			return it, s
		}
		if awaited != nil {
			awaited.isAwaitedIn(n)
		}
		if !eligible {
			break
		}
	}
	return nil, ranked{}
}

// choose returns the agent who gets a conversation, or one without a member if there is none. awaited is the agent for whom it waits
// although others may be free. eligible is false if no agent can take any conversation of its line.
func (p *Pool) choose(it *waitingConversation) (best ranked, awaited *member, eligible bool) {
	n, prefer := it.line, id.FromBytes(it.Prefer)
	if m := p.agents[it.lastAgent(p.now)]; m != nil {
		if q, member := m.membership(it.Queue); member && p.accepts(m, it) {
			if m.takes(q, false) {
				return ranked{m.rankIn(q, false), m}, nil, true
			}
			return ranked{}, m, true
		}
	}
	for s := range n.kind().free.All() {
		if !s.meets(n.needs) || n.ticket && p.kept(s.member) {
			continue
		}
		if eligible = true; it.excludes(s.agent, p.now) {
			continue
		}
		if s.agent == prefer {
			return s, nil, true
		}
		if best.member == nil {
			best = s
		}
		if prefer.IsZero() {
			break
		}
	}
	if best.member != nil && it.waitsForRank(p.now) {
		if m := p.betterRank(it, best.tier); m != nil {
			return ranked{}, m, true
		}
	}
	return best, nil, eligible
}

// accepts reports whether a member of a conversation's queue could take it with free capacity.
func (p *Pool) accepts(m *member, it *waitingConversation) bool {
	return m.Connected && m.Accepting && !m.suspended && m.meets(it.line.needs) && !it.excludes(m.Agent, p.now)
}

// betterRank returns an agent of a better rank than tier who can take a live conversation after answering another offer, or nil.
func (p *Pool) betterRank(it *waitingConversation, tier int) *member {
	n := it.line
	soon := func(m *member) bool {
		q, member := m.membership(it.Queue)
		return member && q.Rank < tier && m.roomAfterOffer(q) > 0 && p.accepts(m, it)
	}
	if n.awaits != nil && soon(n.awaits) { // mostly all conversations of a line wait for the same agent
		return n.awaits
	}
	for s := range n.kind().busy.All() {
		if s.tier >= tier {
			break
		}
		if soon(s.member) {
			n.awaits = s.member
			return s.member
		}
	}
	return nil
}
