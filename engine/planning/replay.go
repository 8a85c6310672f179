package planning

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/report"
	"parley/engine/simulation"
)

// Warmup is how long before a period its replay begins, so that the agents are busy at its beginning as they were.
const Warmup = 30 * time.Minute

// Random is a seeded source of random numbers, such as *rand.Rand.
type Random interface {
	ExpFloat64() float64
	IntN(n int) int
}

// Period is what happened in a past time and in the Warmup before it.
type Period struct {
	Since, Until time.Time
	Chats        []*Chat
	States       map[id.ID][]*audit.State // by agent, oldest first
	Zone         func(name string) *time.Location
	Thresholds   []*report.PastThreshold // of the service level, which were replaced since the beginning
	Slowdown     float64                 // as in simulation.Scenario; it must be set before Prepare

	AfterWork AfterWork // of an earlier time; it must be set before EstimateAgents

	arrivals   []simulation.Arrival // of Chats
	pastAgents map[id.ID]*pastAgent // of imported chats
	saved      *centre.Config       // nil before EstimateAgents
}

// Prepare estimates what the chats do not show: the patience of customers who were answered, and the work that the others would have
// been. All replays use the same estimates, so that only their settings differ. It returns false if no chat of the period had an agent.
func (p *Period) Prepare(random Random) bool {
	slices.SortStableFunc(p.Chats, func(a, b *Chat) int { return a.at.Compare(b.at) })
	p.removeSlowdown()
	var served []*Chat
	servedIn := map[id.ID][]*Chat{}
	for _, c := range p.Chats {
		if c.served() {
			served, servedIn[c.queue] = append(served, c), append(servedIn[c.queue], c)
		}
	}
	if len(served) == 0 || p.Chats[len(p.Chats)-1].at.Before(p.Since) {
		return false
	}
	markRings(p.Chats)
	patience, acceptAfter := estimatePatience(p.Chats, p.Until), medianAcceptance(served)
	for _, c := range p.Chats {
		a := simulation.Arrival{At: c.at.Sub(p.begin()), Answers: c.answers, AcceptAfter: acceptAfter, Patience: max(c.actual.wait, time.Millisecond)}
		if !c.left() {
			a.Patience = patience.beyond(c.actual.waited(c.at, p.Until), random.ExpFloat64())
		}
		if c.rang {
			a.AcceptAfter = c.actual.wait
			if c.left() {
				a.AcceptAfter += time.Second
			}
		} else if c.imported {
			a.AcceptAfter = 0 // it is part of the estimated absence
		}
		c.work = c
		if similar := servedIn[c.queue]; !c.served() {
			if len(similar) == 0 {
				similar = served
			}
			c.work = similar[random.IntN(len(similar))]
		}
		a.Steps = c.work.steps
		p.arrivals = append(p.arrivals, a)
	}
	return true
}

func (p *Period) begin() time.Time { return p.Since.Add(-Warmup) }

func medianAcceptance(chats []*Chat) time.Duration {
	var times []time.Duration
	for _, c := range chats {
		if n := len(c.answers); n > 0 && !c.answers[n-1].Decline && c.answers[n-1].After != never {
			times = append(times, c.answers[n-1].After)
		}
	}
	if len(times) == 0 {
		return 0
	}
	slices.Sort(times)
	return times[len(times)/2]
}

// Actual returns the figures of what happened. The configuration provides the members, the present threshold and the wrap-up time of each queue.
func (p *Period) Actual(c *centre.Config) Summary {
	return p.summarize(p.withPastAgents(c), func(i int) *outcome { return &p.Chats[i].actual })
}

// Replay simulates a prepared period with a configuration. progress is as in simulation.Scenario. Errors: those of simulation.Run.
func (p *Period) Replay(c *centre.Config, progress func(time.Duration) error) (Summary, error) {
	c = withoutManualWork(p.withPastAgents(c))
	outcomes := make([]outcome, len(p.Chats))
	_, err := simulation.Run(simulation.Scenario{
		Config: c, Presence: p.presence(c), Offline: true, Begin: p.begin(), Zone: p.Zone, Until: p.Until.Sub(p.begin()), Cut: true, Progress: progress,
		Slowdown: p.Slowdown,
		Arrivals: func(yield func(simulation.Arrival) bool) {
			previous := map[id.ID]*outcome{} // by contact
			for i, a := range p.arrivals {
				a.Start, a.Observe = proto.CloneOf(p.Chats[i].start), outcomes[i].observe
				a.Start.CustomerAttributes, a.Start.CustomerLabels = c.Tested(p.Chats[i].customer), c.TestedLabels(p.Chats[i].labels)
				p.route(p.Chats[i], a.Start, c)
				a.AfterWork = time.Duration(p.Chats[i].work.afterWork) * time.Millisecond
				if o := previous[p.Chats[i].contact]; o != nil {
					a.Start.LastAgent = o.progress.Agent
				}
				if previous[p.Chats[i].contact] = &outcomes[i]; !yield(a) {
					return
				}
			}
		},
	})
	if err != nil {
		return Summary{}, err
	}
	return p.summarize(c, func(i int) *outcome { return &outcomes[i] }), nil
}

// route sets the queue of a start. The other product has routed an imported chat in its own way, so that chat keeps its queue unless c
// changes where its inbox and topic lead.
func (p *Period) route(chat *Chat, start *conv.Start, c *centre.Config) {
	inbox, topic := id.FromBytes(start.Inbox), start.Topic
	contact.Route(start, c.Inbox(inbox), topic, c)
	if chat.imported && inUse(c.Queue(chat.queue)) {
		var saved conv.Start
		if contact.Route(&saved, p.saved.Inbox(inbox), topic, p.saved); bytes.Equal(saved.Queue, start.Queue) {
			start.Queue = chat.queue.Bytes()
		}
	}
}

// presence returns the states of the agents who serve a queue in a configuration.
func (p *Period) presence(c *centre.Config) (changes []simulation.PresenceChange) {
	for agent, states := range p.States {
		if a := c.Agent(agent); len(a.GetQueues()) == 0 || a.Deactivated {
			continue
		}
		for _, s := range states {
			presence := s.Presence
			if presence == agt.Presence_CALL { // the states already include the wrap-up that the end of a call would add
				presence = agt.Presence_BREAK
			}
			changes = append(changes, simulation.PresenceChange{At: time.UnixMilli(s.At).Sub(p.begin()), Agent: agent, Presence: presence,
				Quota: p.pastAgents[agent].quotaAt(s.At)})
		}
	}
	slices.SortStableFunc(changes, func(a, b simulation.PresenceChange) int {
		return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.Agent[:], b.Agent[:]))
	})
	return changes
}

// withoutManualWork returns a configuration without the settings that ask for what simulated agents cannot do: picking a conversation,
// filling in attributes, and naming the reason of a break. It has no bots either, because a recorded chat begins at its handover.
func withoutManualWork(c *centre.Config) *centre.Config {
	copied := *c
	copied.Queues, copied.Inboxes = maps.Clone(c.Queues), maps.Clone(c.Inboxes)
	for i, q := range c.Queues {
		q = proto.CloneOf(q)
		q.PullOnly, q.RequiredAttributes = false, nil
		copied.Queues[i] = q
	}
	for i, inbox := range c.Inboxes {
		inbox = proto.CloneOf(inbox)
		inbox.PullOnly, inbox.Bot = false, nil
		copied.Inboxes[i] = inbox
	}
	if c.Settings != nil {
		copied.Settings = proto.CloneOf(c.Settings)
		copied.Settings.BreakReasons = nil
	}
	return &copied
}
