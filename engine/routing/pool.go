package routing

import (
	"iter"
	"time"

	"parley/engine/id"
	"parley/engine/order"
)

// How long a conversation that was returned by Next is not returned again. If this time passes too early, the agent does not have
// to undo anything: when two agents are asked for the same conversation, it accepts one offer and refuses the other.
const (
	AnswerWithin = 1 * time.Second // for the answer of the agent's entity
	OfferWithin  = 3 * time.Second // until the queue knows of the offer, after the agent's entity has granted the reservation
)

// Pool is the distributor's index of the conversations that wait in the queues of one pool, and of the pool's agents. It exists
// only in memory: a distributor that starts fills it within a second.
type Pool struct {
	waiting   map[id.ID]*waitingConversation
	agents    map[id.ID]*member
	queues    map[id.ID]*queueState
	matchable map[*line]struct{} // every line with a conversation to offer and a free agent who has its skills; Next removes the others
	changes   timers             // times at which a hold, an exclusion or a requirement ends
	now       time.Time          // of the last call of Next
}

// waitingConversation is a conversation of the index. It is in a line of its queue while it may be offered.
type waitingConversation struct {
	Waiting
	heldUntil   time.Time // Next has returned it and does not return it again before this time; zero = not held
	heldFor     id.ID     // the agent for whom it is held
	skillsUntil time.Time // a requirement may be dropped at this time; zero = never
	line        *line     // nil while it may not be offered
}

// queueState is the state of one queue: the conversations to offer, and its members.
type queueState struct {
	chats, tickets kind
	skilled        map[string][]*line // lines that require skills, by the first of these
	queued         int                // number of conversations in the lines
	offered        int                // number of conversations that are held or offered; they also wait, but are in no line

	pullOnly bool // agents pick the conversations manually
}

// kind is the part of a queue for live conversations or for tickets. Both have all members, those with capacity apart from the others.
type kind struct {
	plain *line // conversations that require no skill
	free  *order.List[agentRank]
	busy  *order.List[agentRank]

	freeWith map[string]int // number of free members by skill
}

// all iterates over the members, the free ones first.
func (k *kind) all() iter.Seq[agentRank] {
	return func(yield func(agentRank) bool) {
		for _, list := range [...]*order.List[agentRank]{k.free, k.busy} {
			for s := range list.All() {
				if !yield(s) {
					return
				}
			}
		}
	}
}

func (l *queueState) kind(ticket bool) *kind {
	if ticket {
		return &l.tickets
	}
	return &l.chats
}

// NewPool returns an empty index.
func NewPool() *Pool {
	return &Pool{waiting: map[id.ID]*waitingConversation{}, agents: map[id.ID]*member{}, queues: map[id.ID]*queueState{}, matchable: map[*line]struct{}{}}
}

func (p *Pool) queue(queue id.ID) *queueState {
	l := p.queues[queue]
	if l == nil {
		l = &queueState{skilled: map[string][]*line{}}
		for _, ticket := range []bool{false, true} {
			*l.kind(ticket) = kind{plain: newLine(l, lineKey{ticket: ticket}, nil), free: order.New(agentRank.compare), busy: order.New(agentRank.compare),
				freeWith: map[string]int{}}
		}
		p.queues[queue] = l
	}
	return l
}

// markMatchable makes Next look at a line, after a change that may have given it a pair.
func (p *Pool) markMatchable(n *line) {
	if n.waiting.Len() > 0 && n.queue.kind(n.ticket).free.Len() > 0 && n.skillsAreFree() {
		p.matchable[n] = struct{}{}
	}
}

// SetPullOnly sets whether agents pick the queue's conversations manually. If so, Next does not return them.
func (p *Pool) SetPullOnly(queue id.ID, only bool) {
	l := p.queue(queue)
	if l.pullOnly == only {
		return
	}
	l.pullOnly = only
	for n := range l.allLines() {
		p.markMatchable(n)
	}
}

// PutWaiting adds or updates a conversation that is new in the queue, was requeued, or has an offer. An attempt that is older
// than the known one is ignored.
func (p *Pool) PutWaiting(w Waiting) {
	old := p.waiting[w.Conversation]
	it := &waitingConversation{Waiting: w}
	if old != nil {
		if old.N > w.N {
			return
		}
		if old.N == w.N && !w.Offered() {
			it.heldUntil, it.heldFor = old.heldUntil, old.heldFor
		}
		p.remove(old)
	}
	p.waiting[w.Conversation] = it
	for _, e := range w.Exclude {
		p.changes.add(time.UnixMilli(e.Until).UTC(), w.Conversation)
	}
	p.armSkillTimer(it)
	p.insert(it)
}

// RemoveWaiting removes a conversation that has stopped waiting in attempt n or an earlier one.
func (p *Pool) RemoveWaiting(conversation id.ID, n uint64) {
	if it := p.waiting[conversation]; it != nil && it.N <= n {
		p.remove(it)
		delete(p.waiting, conversation)
	}
}

// insert adds a conversation to a line of its queue unless it is offered, held or only picked by hand.
func (p *Pool) insert(it *waitingConversation) {
	l := p.queue(it.Queue)
	if it.Offered() || !it.heldUntil.IsZero() || it.Rank.GetPullOnly() {
		l.offered++
		return
	}
	l.queued++
	it.line = l.lineFor(it.ticket(), it.needsAt(p.now))
	it.line.waiting.Insert(it)
	p.markMatchable(it.line)
}

func (p *Pool) remove(it *waitingConversation) {
	l, n := p.queue(it.Queue), it.line
	if n == nil {
		l.offered--
		return
	}
	l.queued--
	it.line = nil
	if n.waiting.Delete(it); n.waiting.Len() == 0 && len(n.needs) > 0 {
		l.dropLine(n)
	}
}

// Next returns the pair that Match selects, and holds it: the conversation is not returned again before AnswerWithin has passed,
// and it counts as used capacity of the agent until a newer state of the agent is known. Next returns false if there is no pair
// at the given time.
func (p *Pool) Next(now time.Time) (Pair, bool) {
	p.expire(now)
	var best *waitingConversation
	var who agentRank
	for n := range p.matchable {
		if !p.hasFree(n) {
			delete(p.matchable, n)
		} else if it, s, ok := p.first(n, best, now); ok {
			best, who = it, s
		}
	}
	if best == nil {
		return Pair{}, false
	}
	pair := Pair{Waiting: best.Waiting, Agent: who.agent, Record: p.record(best, who, now)}
	p.remove(best)
	best.heldUntil, best.heldFor = now.Add(AnswerWithin), who.agent
	p.changes.add(best.heldUntil, best.Conversation)
	p.insert(best)
	p.hold(p.agents[who.agent], best)
	return pair, true
}

// hasFree reports whether a line has a conversation to offer, and a free agent has its skills.
func (p *Pool) hasFree(n *line) bool {
	if n.queue.pullOnly || n.waiting.Len() == 0 || !n.skillsAreFree() {
		return false
	}
	for s := range n.queue.kind(n.ticket).free.All() {
		if p.skilled(s.agent, n) {
			return true
		}
	}
	return false
}

// skilled reports whether an agent has the skills of a line.
func (p *Pool) skilled(agent id.ID, n *line) bool {
	return len(n.needs) == 0 || meets(p.agents[agent].Skills, n.needs)
}

// first returns the first conversation of a line that an agent can take. It returns false if there is none before best.
func (p *Pool) first(n *line, best *waitingConversation, now time.Time) (*waitingConversation, agentRank, bool) {
	for it := range n.waiting.All() {
		if best != nil && best.Compare(&it.Waiting) < 0 {
			break
		}
		var found *agentRank
		prefer, eligible := id.FromBytes(it.Prefer), false
		for s := range n.queue.kind(n.ticket).free.All() {
			if !p.skilled(s.agent, n) || n.ticket && p.awaited(s.agent, now) {
				continue
			}
			eligible = true
			if it.excludes(s.agent, now) {
				continue
			}
			if s.agent == prefer || prefer.IsZero() {
				return it, s, true
			}
			if found == nil {
				found = &s
			}
		}
		if found != nil {
			return it, *found, true
		}
		if !eligible {
			break // no agent can take one of the conversations behind it
		}
	}
	return nil, agentRank{}, false
}

// awaited reports whether a live conversation waits for the agent.
func (p *Pool) awaited(agent id.ID, now time.Time) bool {
	m := p.agents[agent]
	for _, q := range m.Queues {
		l := p.queues[q.Queue]
		if l.pullOnly {
			continue
		}
		for n := range l.linesOf(m.Skills, false) {
			for it := range n.waiting.All() {
				if !it.Unattended() && !it.excludes(agent, now) {
					return true
				}
			}
		}
	}
	return false
}

// expire ends holds whose time has passed. The conversation may be offered again. An agent who did not answer is not asked again
// until a new state of the agent is received. A conversation that has dropped a requirement changes its line.
func (p *Pool) expire(now time.Time) {
	p.now = now
	for {
		conversation, ok := p.changes.due(now)
		if !ok {
			return
		}
		it := p.waiting[conversation]
		if it == nil {
			continue
		}
		if !it.heldUntil.IsZero() && !now.Before(it.heldUntil) {
			p.expireHold(it)
		}
		if !it.skillsUntil.IsZero() && !now.Before(it.skillsUntil) {
			p.remove(it)
			p.armSkillTimer(it)
			p.insert(it)
		}
	}
}

func (p *Pool) expireHold(it *waitingConversation) {
	if m := p.agents[it.heldFor]; m != nil {
		if h := m.holds[it.Conversation]; h != nil && !h.granted {
			delete(m.holds, it.Conversation)
			m.suspended = true
			p.updateQueues(m)
		}
	}
	p.release(it)
}

// release returns a held conversation to its line.
func (p *Pool) release(it *waitingConversation) {
	p.remove(it)
	it.heldUntil, it.heldFor = time.Time{}, id.ID{}
	p.insert(it)
}

// NextChange returns the time at which Next, after it has found nothing, may find a pair without any change of queues or agents,
// because a hold, an exclusion or a requirement ends. Zero means never.
func (p *Pool) NextChange() time.Time { return p.changes.first() }

// Staffed reports whether an agent serves the queue: one who accepts conversations, even without free capacity. In a queue from
// which agents pick manually, it is sufficient that an agent is signed in.
func (p *Pool) Staffed(queue id.ID) bool {
	l := p.queues[queue]
	if l == nil {
		return false
	}
	if l.chats.free.Len() > 0 {
		return true
	}
	for s := range l.chats.busy.All() {
		if m := p.agents[s.agent]; m.Accepting || l.pullOnly && m.Connected {
			return true
		}
	}
	return false
}

// Waiting returns the number of conversations that wait in a queue, including offered ones.
func (p *Pool) Waiting(queue id.ID) int {
	l := p.queues[queue]
	if l == nil {
		return 0
	}
	return l.queued + l.offered
}

// Free reports whether an agent has capacity for another live conversation. An agent who has an open offer of this queue counts: otherwise
// the answer would change with every offer.
func (p *Pool) Free(queue id.ID) bool {
	l := p.queues[queue]
	return l != nil && (l.offered > 0 || l.chats.free.Len() > 0)
}

// Starved reports whether conversations wait in a queue and no agent is known to have capacity for the first of them, or the skills
// for one of them. Next must have returned all pairs.
func (p *Pool) Starved(queue id.ID) bool {
	if p.Waiting(queue) == 0 {
		return false
	}
	l := p.queues[queue]
	onlyTickets := l.queued > 0 && l.chats.plain.waiting.Len() == 0
	return len(l.skilled) > 0 || l.kind(onlyTickets).free.Len() == 0
}
