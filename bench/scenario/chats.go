package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/gateway/protocol"
)

// Chats is the scenario of dialogues. Without Rate and Pace, the next message is sent when the last one is acknowledged
// and delivered. The default of People.Patience is 20 s.
type Chats struct {
	Preset
	Scenario      string        // name in the report; empty = chats
	Conversations int           // at the same time
	Duration      time.Duration // of the measurement, after all agents have signed in
	WarmUp        time.Duration // with Mixed: before the measurement, while the first customers arrive; 0 = none
	Corpus        []people.Dialogue

	Pace      time.Duration // as in people.Habits
	Rate      float64       // messages a second by a schedule; one that is late counts from when it was due. 0 = none
	StartRate float64       // the same for conversations
	Agents    int           // each with room for one conversation; 0 = as few as can hold all conversations
	Queues    int           // among which agents and customers are divided; 0 = 1
	Skills    int           // among which agents and customers are divided; 0 = none
	Rules     int           // on the messages of customers and agents, of which none matches
	Webhook   bool          // gets every message
	Open      int           // further conversations, which wait in a queue of their own
	Watchers  int           // supervisors who follow each conversation
	Invited   int           // agents who are invited to each conversation
	Mixed     bool          // people also do what people.Mix describes; needs Rate
	Trend     bool          // record how memory, disk and delays change during the measurement
	Indexes   bool          // afterwards, measure the work of the indexes; ignored without PIDs and Ops

	// These may be nil.
	Begun, Ended func()          // called before the measurement, and after it and the work of the indexes
	Kill         func()          // called after half of the duration
	Stop         <-chan struct{} // closed: the measurement ends before its duration

	mostPerAgent int // that a borrowed centre allows; 0 = any
}

// staff returns how many people of each kind the scenario needs, and the conversations that an agent may hold.
func (c Chats) staff() (agents, limit, supervisors, invited int) {
	groups := func(size int) int { return (c.Conversations + size - 1) / size }
	limit = fixture.PerAgent
	if c.Mixed {
		limit = people.MixedPerAgent
	}
	limit = min(limit, cmp.Or(c.mostPerAgent, limit))
	agents = groups(limit)
	if c.Mixed {
		return agents, limit, groups(people.MixedPerSupervisor), 0
	}
	if c.Agents > 0 {
		agents, limit = c.Agents, 1
	}
	return agents, limit, c.Watchers * groups(people.PerWatcher), c.Invited * groups(people.PerWatcher)
}

// Connections returns how many connections the scenario has at a time.
func (c Chats) Connections() int {
	agents, _, supervisors, invited := c.staff()
	return c.Conversations + agents + supervisors + invited
}

// load returns the centre: the agents, then the supervisors and the invited agents.
func (c *Chats) load() loadgen.Load {
	_, limit, _, _ := c.staff()
	shape := func(limit int) (fixture.Shape, error) {
		c.mostPerAgent = limit
		agents, _, supervisors, invited := c.staff()
		sh := fixture.EvenShape(agents, max(1, c.Queues))
		sh.Rating = c.Mixed
		if c.Skills > 0 && !c.Relay {
			addSkills(&sh, c.Skills, c.Conversations)
		}
		sh.AddMembers(supervisors, protocol.AgentConfig{Role: "supervisor"})
		sh.AddMembers(invited, protocol.AgentConfig{})
		return sh, nil
	}
	return loadgen.Load{Limit: limit, Shape: shape, Webhooks: c.Webhook, OnlyOwnWebhook: c.Webhook}
}

// Run runs the scenario. A report with faults is no error; an error means that nothing could be measured.
func (c Chats) Run(ctx context.Context) (rep *Report, err error) {
	c.People.Patience = cmp.Or(c.People.Patience, 20*time.Second)
	rep = &Report{
		Scenario: cmp.Or(c.Scenario, "chats"), Conversations: c.Conversations, Commit: c.Commit, Settings: c.Settings,
		Durable: true, Started: time.Now().UTC(),
	}
	if rep.Fdatasync, err = measure.ProbeDisk(os.TempDir()); err != nil {
		return nil, err
	}
	if c.Open > 0 && !c.Relay {
		if err := c.open(ctx, rep); err != nil {
			return nil, explain(ctx, err)
		}
	}
	return rep, c.generate(ctx, c.load(), func(ctx context.Context, g *loadgen.Generator) error {
		return c.run(ctx, rep, g)
	})
}

func (c Chats) run(ctx context.Context, rep *Report, g *loadgen.Generator) error {
	if c.Rules > 0 && !c.Relay {
		if err := c.createRules(ctx, g.Fixture); err != nil {
			return err
		}
	}
	agents, _, supervisors, _ := c.staff()
	rep.Agents = agents
	before := measure.ReadUsages(c.PIDs).Sum()
	if err := g.StartAgents(ctx, agents); err != nil {
		return err
	}
	var watchers []*people.Watcher
	for i, token := range g.Fixture.Tokens[agents:] {
		w, err := g.StartWatcher(ctx, token, i >= supervisors && !c.Relay)
		if err != nil {
			return fmt.Errorf("connect a watcher: %w", err)
		}
		defer w.Close()
		watchers = append(watchers, w)
	}
	if err := c.connect(ctx, g, watchers[:supervisors], watchers[supervisors:]); err != nil {
		return err
	}
	// Measure the connections alone: with messages, the memory of log and entities grows. Open conversations leave
	// garbage that is freed meanwhile.
	if c.Open == 0 {
		rep.ServerRSS = float64(measure.ReadUsages(c.PIDs).Sum().RSS-before.RSS) / float64(c.Connections())
	}
	if err := c.measureAll(ctx, rep, g.Fixture, func() { c.measure(ctx, rep, g, watchers) }); err != nil {
		return err
	}
	if c.Ended != nil {
		c.Ended()
	}
	err := g.Audit(ctx)
	rep.tell(g.Counters)
	return err
}

// measureAll calls talk, and adds the figures of the log, the webhook and the indexes.
func (c Chats) measureAll(ctx context.Context, rep *Report, f *fixture.Fixture, talk func()) (err error) {
	delivered := func(*Report) error { return nil }
	if c.Webhook && !c.Relay {
		var stop func() error
		if delivered, stop, err = c.subscribe(ctx, f.Name+fixture.WebhookSuffix); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, stop()) }()
	}
	first, err := measure.ReadMetrics(ctx, c.Ops)
	if err != nil {
		return err
	}
	began := time.Now()
	talk()
	last, err := measure.ReadMetrics(ctx, c.Ops)
	if err != nil {
		return err
	}
	const applied = "parley_journal_applied_total"
	rep.LogEntries = measure.Ratio(last[applied]-first[applied], float64(rep.Finished*int64(max(1, c.Replicas))))
	rep.Entities = int(last["parley_entities"])
	slow := measure.SlowSyncSeconds(last) - measure.SlowSyncSeconds(first)
	rep.SlowSyncPercent = 100 * measure.Ratio(slow, time.Since(began).Seconds()*float64(len(c.Ops)))
	if err := delivered(rep); err != nil {
		return err
	}
	if c.Indexes && len(c.Ops) > 0 && rep.CPUPercent > 0 {
		return c.addIndexWork(ctx, rep)
	}
	return nil
}
