// Package routing decides which waiting conversation is offered to which agent. It uses the state that is known to the
// distributor; the agent's entity makes the final decision whether there is capacity.
package routing

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

// Candidate is the part of an agent's state that the distributor needs.
type Candidate struct {
	Agent      id.ID
	Connected  bool
	Accepting  bool
	Room       int  // free capacity for live conversations; zero while an offer is open; may be negative
	TicketRoom int  // likewise for tickets
	WrappingUp bool // capacity is in wrap-up, and no offer is open; only explanations use it
	Queues     []Membership
	Skills     centre.Levels // shared; must not be changed
	IdleSince  int64         // Unix milliseconds: when the agent last took or ended work, or became accepting
	Version    uint64        // seq of the agent's state from which the candidate was read
	Config     uint64        // version of the configuration with which it was read; 0 = unknown

	RoomAfterOffer int // free capacity for live conversations beside the open offer of one; zero if there is no such offer
}

// Membership is an agent's membership in one queue.
type Membership struct {
	Queue id.ID
	Rank  int // 1 = first
	Room  int // what is left of the queue's limit per agent, which counts no tickets; NoLimit if there is no limit

	// Load orders agents of the same rank for live conversations, the lowest first, and TicketLoad for tickets. By the queue's strategy it
	// is zero, the agent's workload, or the free capacity as a negative number.
	Load, TicketLoad int
}

// NoLimit is the Room of a queue that has no limit per agent.
const NoLimit = 1 << 30

// Pair is one decision: the conversation is to be offered to the agent.
type Pair struct {
	Waiting Waiting
	Agent   id.ID
	Record  *Record
}

// Match selects the next conversation and its agent. It is used both when a conversation has arrived and when an agent has become
// free. It selects the first conversation in order of rank that any agent can take. Of these agents it selects the preferred one,
// then the one with the best rank in the queue, then by the queue's strategy, then the one who has been idle longest, then the one
// with the lowest id. An agent can take a conversation if the agent is connected, accepting and a member of the queue, has capacity and
// the skills that it requires at present, and is not excluded. An agent
// gets no ticket while a live conversation waits for them, even if they have no capacity for it. Match returns false if there is no pair.
//
// For the times that its rank names, a live conversation waits although agents can take it: for the customer's last agent if that agent only
// lacks capacity, and for an agent of a better rank who only has to answer another offer.
//
// Conversations of queues from which agents pick manually must not be in waiting.
//
// Match defines the rule. Pool returns the same pairs without checking every conversation and agent.
func Match(waiting []Waiting, candidates []Candidate, now time.Time) (conversation, agent id.ID, ok bool) {
	var bestWaiting *Waiting
	var bestAgent agentRank
	for i := range waiting {
		w := &waiting[i]
		if w.Offered() || w.withheld() || bestWaiting != nil && bestWaiting.Compare(w) < 0 {
			continue
		}
		s, found := choose(w, waiting, candidates, now)
		if found {
			bestWaiting, bestAgent = w, s
		}
	}
	if bestWaiting == nil {
		return id.ID{}, id.ID{}, false
	}
	return bestWaiting.Conversation, bestAgent.agent, true
}

func choose(w *Waiting, waiting []Waiting, candidates []Candidate, now time.Time) (best agentRank, ok bool) {
	preferred, tierSoon := false, math.MaxInt
	for i := range candidates {
		c := &candidates[i]
		p, member := c.membership(w.Queue)
		if !member || !c.Connected || !c.Accepting || !c.mayGet(w, now) {
			continue
		}
		s, free := c.rankIn(p, w.ticket()), c.roomIn(p, w.ticket()) > 0
		if c.Agent == w.lastAgent(now) {
			return s, free
		}
		if min(c.RoomAfterOffer, p.Room) > 0 {
			tierSoon = min(tierSoon, p.Rank)
		}
		if !free || w.ticket() && slices.ContainsFunc(waiting, func(o Waiting) bool { return c.awaited(&o, now) }) {
			continue
		}
		if c.Agent == id.FromBytes(w.Prefer) {
			best, ok, preferred = s, true, true
		} else if !preferred && (!ok || s.compare(best) < 0) {
			best, ok = s, true
		}
	}
	return best, ok && (preferred || !w.waitsForRank(now) || best.tier <= tierSoon)
}

// roomIn returns the number of further live conversations or tickets of a queue that the agent may hold.
func (c *Candidate) roomIn(p Membership, ticket bool) int {
	if ticket {
		return c.TicketRoom
	}
	return min(c.Room, p.Room)
}

// awaited reports whether w is a live conversation that waits for the agent.
func (c *Candidate) awaited(w *Waiting, now time.Time) bool {
	_, member := c.membership(w.Queue)
	return member && !w.Aside() && !w.Offered() && !w.withheld() && c.mayGet(w, now)
}

// mayGet reports whether the agent has the skills for a conversation and is not excluded.
func (c *Candidate) mayGet(w *Waiting, now time.Time) bool {
	return !w.excludes(c.Agent, now) && !slices.ContainsFunc(w.Rank.GetSkills(), func(r *centre.Requirement) bool {
		return r.Applies(now.UnixMilli()) && !c.Skills.Meets(r)
	})
}

func (c *Candidate) rankIn(p Membership, ticket bool) agentRank {
	s := agentRank{tier: p.Rank, load: p.Load, idle: c.IdleSince, agent: c.Agent}
	if ticket {
		s.load = p.TicketLoad
	}
	return s
}

func (c *Candidate) membership(queue id.ID) (Membership, bool) {
	for _, p := range c.Queues {
		if p.Queue == queue {
			return p, true
		}
	}
	return Membership{}, false
}

// agentRank orders the members of one queue.
type agentRank struct {
	tier  int
	load  int
	idle  int64
	agent id.ID
}

func (s agentRank) compare(o agentRank) int {
	if c := cmp.Compare(s.tier, o.tier); c != 0 {
		return c
	}
	if c := cmp.Compare(s.load, o.load); c != 0 {
		return c
	}
	if c := cmp.Compare(s.idle, o.idle); c != 0 {
		return c
	}
	return bytes.Compare(s.agent[:], o.agent[:])
}
