package routing

import (
	"iter"
	"time"

	"parley/engine/centre"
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
	skills    map[string]int32 // numbers by centre.SkillKey
	matchable []*line          // lines that may have a pair; Next removes those without one, and each change that may give them one adds them again
	changes   timers           // times at which a hold, an exclusion, a requirement or a wait for an agent ends
	now       time.Time        // of the last call of Next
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
	queued         int // number of conversations in the lines
	offered        int // number of conversations that are held or offered; they also wait, but are in no line

	holders  map[int32][]*member // the members who have each skill
	pullOnly bool                // agents pick the conversations manually
	flow     Flow
}

// kind is the part of a queue for live conversations or for tickets. Both have all members, those with capacity apart from the others.
type kind struct {
	plain   *line             // conversations that require no skill
	skilled map[int32][]*line // lines that require skills, by the first of these
	free    *order.List[ranked]
	busy    *order.List[ranked]

	freeBySkill [][centre.MaxLevel]int32 // for each skill and level, the number of free members with at least that level
}

// ranked is a member in the order of one queue and kind.
type ranked struct {
	agentRank
	*member
}

func compareRanked(a, b ranked) int { return a.compare(b.agentRank) }

func (k *kind) list(free bool) *order.List[ranked] {
	if free {
		return k.free
	}
	return k.busy
}

// all iterates over the members, the free ones first.
func (k *kind) all() iter.Seq[ranked] {
	return func(yield func(ranked) bool) {
		for _, list := range [...]*order.List[ranked]{k.free, k.busy} {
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
	return &Pool{waiting: map[id.ID]*waitingConversation{}, agents: map[id.ID]*member{}, queues: map[id.ID]*queueState{}, skills: map[string]int32{}}
}

func (p *Pool) queue(queue id.ID) *queueState {
	l := p.queues[queue]
	if l == nil {
		l = &queueState{holders: map[int32][]*member{}}
		for _, ticket := range []bool{false, true} {
			*l.kind(ticket) = kind{plain: newLine(l, lineKey{ticket: ticket}, nil), skilled: map[int32][]*line{},
				free: order.New(compareRanked), busy: order.New(compareRanked)}
		}
		p.queues[queue] = l
	}
	return l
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
		p.checkKept(n)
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
	for _, until := range [...]int64{w.Rank.GetWait().GetLastAgentUntil(), w.Rank.GetWait().GetRankUntil()} {
		if until != 0 {
			p.changes.add(time.UnixMilli(until).UTC(), w.Conversation)
		}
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
	if it.Offered() || !it.heldUntil.IsZero() || it.withheld() {
		l.offered++
		return
	}
	l.queued++
	it.line = l.lineFor(it.ticket(), p.needsOf(&it.Waiting))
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
		n.kind().dropLine(n)
	}
	p.checkKept(n)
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
		if it.line != nil { // an exclusion or a wait for an agent may have ended
			p.markMatchable(it.line)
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
// because a hold, an exclusion, a requirement or a wait for an agent ends. Zero means never.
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
		if l.servedBy(s.member) {
			return true
		}
	}
	return false
}

func (l *queueState) servedBy(m *member) bool { return m.Accepting || l.pullOnly && m.Connected }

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
	return l.requiresSkills() || l.kind(onlyTickets).free.Len() == 0
}
