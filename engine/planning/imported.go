package planning

import (
	"cmp"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// pastAgent is an agent as the imported chats show them.
type pastAgent struct {
	account id.ID // in the configuration
	limit   int
	queues  []id.ID
	picked  map[int64]int // the number of chats that the agent took at a time between two absences
}

// pastHold is a hold of an imported chat.
type pastHold struct {
	*hold
	offered int64 // from when the slot was in use, in Unix milliseconds
	waited  bool  // the chat was in the queue until then
	ended   *Chat // the chat, if it has ended with this hold
}

// EstimateAgents infers the limits, queues and states of the agents of imported chats, because an import has none of them. The period
// must be prepared, and States must have been read. Replays take what differs from the saved configuration for a deliberate change.
//
// It returns the after-chat work that the period shows, for use in a later period. It calls yield before each agent, and ends with its error.
func (p *Period) EstimateAgents(saved *centre.Config, yield func() error) (seen AfterWork, _ error) {
	p.saved, p.pastAgents = saved, map[id.ID]*pastAgent{}
	held, volume, total := map[id.ID][]pastHold{}, map[id.ID]int{}, 0
	for _, c := range p.Chats {
		c.actual.cut(p.Until)
		for i := range c.actual.holds {
			h := pastHold{hold: &c.actual.holds[i], offered: c.actual.holds[i].from}
			if !h.imported {
				continue
			}
			if i == 0 && c.rang {
				h.offered -= c.actual.wait.Milliseconds()
			}
			if h.waited = i == 0 && !c.rang; i == len(c.actual.holds)-1 && !h.endedIn.IsZero() {
				h.ended = c
			}
			held[h.agent] = append(held[h.agent], h)
			volume[h.queue]++
			total++
		}
	}
	waits := newBacklog(p.Chats, p.Until)
	for agent, holds := range held {
		if err := yield(); err != nil {
			return nil, err
		}
		slices.SortStableFunc(holds, func(a, b pastHold) int { return cmp.Compare(a.offered, b.offered) })
		a := &pastAgent{account: agent, queues: estimateQueues(holds, saved.Agent(agent), volume, total)}
		a.limit = estimateLimit(holds, a.queues, waits)
		// One who has also worked in parley keeps the recorded states and the saved settings for that work, and is a second agent for the import.
		if slices.ContainsFunc(p.States[agent], func(s *audit.State) bool { return s.Presence != agt.Presence_OFFLINE }) {
			agent[0] = ^agent[0]
			for _, h := range holds {
				h.agent = agent
			}
		}
		gaps := a.gaps(holds, waits)
		p.pastAgents[agent], p.States[agent] = a, a.estimateStates(gaps)
		seen = append(seen, p.AfterWork.estimate(gaps)...)
	}
	slices.Sort(seen)
	return seen, nil
}

// estimateQueues returns the queues that an agent has served. volume has the holds of all agents by queue, and total is their sum.
//
// An agent who has less than a tenth of the usual share of a queue has only helped out. A saved membership is believed unless the agent
// would usually have had five of the queue's chats.
func estimateQueues(holds []pastHold, saved *centre.Agent, volume map[id.ID]int, total int) (queues []id.ID) {
	usual := func(q id.ID) float64 { return float64(len(holds)) * share(volume[q], total) }
	served := map[id.ID]float64{}
	for _, h := range holds {
		if served[h.queue]++; served[h.queue] == max(1, float64(int(usual(h.queue)/10))) {
			queues = append(queues, h.queue)
		}
	}
	for _, m := range saved.GetQueues() {
		if q := id.FromBytes(m.Queue); served[q] == 0 && usual(q) < 5 {
			queues = append(queues, q)
		}
	}
	return queues
}

// HasImports reports whether a chat of the period is imported.
func (p *Period) HasImports() bool {
	return slices.ContainsFunc(p.Chats, func(c *Chat) bool { return c.imported })
}

// FirstRecorded returns the earliest time, in Unix milliseconds, at which a chat of the period began in this centre or was imported.
func (p *Period) FirstRecorded() int64 {
	first := int64(math.MaxInt64)
	for _, c := range p.Chats {
		first = min(first, max(c.at.UnixMilli(), c.importedAt))
	}
	return first
}

// quotaAt returns after how many chats an agent who begins to accept chats at a time stops again; zero = no limit. a may be nil.
func (a *pastAgent) quotaAt(at int64) int {
	if a == nil {
		return 0
	}
	return a.picked[at]
}

// PastLimits returns the lowest and the highest limit that EstimateAgents has inferred, or zeros.
func (p *Period) PastLimits() (low, high int) {
	for _, a := range p.pastAgents {
		low, high = min(cmp.Or(low, a.limit), a.limit), max(high, a.limit)
	}
	return low, high
}

// withPastAgents returns a configuration in which the agents of imported chats have the limits and queues of their time, also those who
// are deactivated by now. A limit or a membership in which c differs from the saved configuration stays as c has it.
func (p *Period) withPastAgents(c *centre.Config) *centre.Config {
	if len(p.pastAgents) == 0 {
		return c
	}
	copied := *c
	copied.Settings, copied.Agents = proto.CloneOf(cmp.Or(c.Settings, &centre.Settings{})), map[id.ID]*centre.Agent{}
	copied.Settings.Limit = centre.NoLimit // each agent gets a limit of their own
	for agent, a := range c.Agents {
		if p.pastAgents[agent] == nil {
			copied.Agents[agent] = proto.CloneOf(a)
			copied.Agents[agent].Limit = int32(c.Limit(agent))
		}
	}
	for agent, past := range p.pastAgents {
		members, a := past.members(p.saved, c), c.Agent(past.account)
		copied.Agents[agent] = &centre.Agent{Id: agent.Bytes(), Role: centre.Role_AGENT, Skills: a.GetSkills(), TicketLimit: a.GetTicketLimit(),
			Queues: members, Limit: int32(past.limitIn(p.saved, c, members))}
	}
	return copied.IndexAfter(c)
}

func inUse(q *centre.Queue) bool { return q != nil && !q.Archived }

// members returns the past queues of the agent without those that c removes, and the queues that c adds.
func (a *pastAgent) members(saved, c *centre.Config) (members []*centre.Member) {
	was, past := map[id.ID]bool{}, map[id.ID]bool{}
	for _, m := range saved.Agent(a.account).GetQueues() {
		was[id.FromBytes(m.Queue)] = true
	}
	for _, q := range a.queues {
		past[q] = true
	}
	for _, m := range c.Agent(a.account).GetQueues() {
		q := id.FromBytes(m.Queue)
		if past[q] || !was[q] {
			members = append(members, m)
		}
		delete(past, q)
	}
	for _, q := range a.queues {
		if past[q] && !was[q] && inUse(c.Queue(q)) {
			members = append(members, &centre.Member{Queue: q.Bytes()})
		}
	}
	return members
}

// limitIn returns the past limit of the agent, unless c changes the agent's limit, or raises that of a queue above the past one.
func (a *pastAgent) limitIn(saved, c *centre.Config, members []*centre.Member) int {
	if c.Limit(a.account) != saved.Limit(a.account) || c.Agent(a.account).GetLimit() != saved.Agent(a.account).GetLimit() {
		return c.Limit(a.account)
	}
	limit := a.limit
	for _, m := range members {
		if q := id.FromBytes(m.Queue); c.QueueLimit(q) != saved.QueueLimit(q) {
			limit = max(limit, min(c.QueueLimit(q), c.Limit(a.account)))
		}
	}
	return limit
}
