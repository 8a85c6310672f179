// Package scenario has the fixed scenarios of parley bench. Each keeps a number of conversations going, while those of
// package loadgen arrive by a schedule.
package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/bench/reporting"
	"parley/client"
)

// Chats is the scenario of dialogues. Without Rate and Pace, the next message is sent when the last one is acknowledged and
// delivered.
type Chats struct {
	Scenario      string        // name in the report; empty = chats
	URL           string        // address of the server; with several, of the first one, which customers use
	Others        []string      // gateways of the other nodes of a cluster; agents use the first of them first
	Balanced      bool          // customers and agents use all gateways in turn instead, as behind a load balancer
	Token         string        // of an administrator
	Relay         bool          // the server is the reference relay, which has no accounts and no invitations
	Borrowed      bool          // the server is not the benchmark's own, as in fixture.Options
	PIDs          []int         // of all nodes, for CPU and memory; none = unknown
	Ops           []string      // addresses of their operations ports, for memory and log entries; none = unknown
	Folders       []string      // their data folders, for the size on disk; none = unknown
	Replicas      int           // how many nodes apply each log entry; 0 = 1
	Conversations int           // at the same time
	Duration      time.Duration // of the measurement, after all agents have signed in
	WarmUp        time.Duration // with Mixed: before the measurement, while the first customers arrive; 0 = none
	Corpus        []people.Dialogue
	Dir           string // folder on the disk to probe
	Commit        string
	Settings      reporting.Settings               // for the report
	Progress      func(stage string, done, of int) // may be nil

	Rate      float64 // messages a second by a schedule; one that is late counts from when it was due. 0 = none
	StartRate float64 // the same for conversations
	Agents    int     // each with room for one conversation; 0 = as few as can hold all conversations
	Queues    int     // among which agents and customers are divided; 0 = 1
	Skills    int     // among which agents and customers are divided; 0 = none
	Rules     int     // on the messages of customers and agents, of which none matches
	Webhook   bool    // gets every message
	Open      int     // further conversations, which wait in a queue of their own
	Watchers  int     // supervisors who follow each conversation
	Invited   int     // agents who are invited to each conversation
	Mixed     bool    // people also do what people.Mix describes; needs Rate
	Kill      func()  // called after half of the duration; may be nil

	Pace            time.Duration                 // between two messages of a conversation, from half to one and a half of it; 0 = none
	Patience        time.Duration                 // how long a command, a message, an offer or an end may take before it counts as failed or late; 0 = 20 s
	Answer, Silence time.Duration                 // as client.SessionOptions
	Begun           func()                        // called when the measurement begins; may be nil
	Trend           bool                          // record how memory, disk and delays change during the measurement
	Indexes         bool                          // afterwards, measure the work of the indexes; ignored without PIDs and Ops
	Ended           func()                        // called when the measurement has ended, with that work; may be nil
	Audit           bool                          // read every conversation again at the end, from each node in turn
	Stop            <-chan struct{}               // closed: the measurement ends before its duration; may be nil
	Opened          func(*client.Session, string) // called with each session, and whether it is a customer's or an agent's; may be nil
	Watch           func(people.Message)          // called with each delivered message, from many goroutines; may be nil
	Fault           func(string)                  // called with the description of each fault, from many goroutines; may be nil
	Noted           func(client.Note)             // called with events of connections; may be nil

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

// Gateways returns the addresses of all nodes.
func (c Chats) Gateways() []string { return append([]string{c.URL}, c.Others...) }

// Connections returns how many connections the scenario has at a time.
func (c Chats) Connections() int {
	agents, _, supervisors, invited := c.staff()
	return c.Conversations + agents + supervisors + invited
}

// Run runs the scenario. A report with faults is no error; an error means that nothing could be measured.
func (c Chats) Run(ctx context.Context) (rep *Report, err error) {
	if c.Progress == nil {
		c.Progress = measure.Quiet
	}
	c.Patience = cmp.Or(c.Patience, 20*time.Second)
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	rep = &Report{
		Scenario: cmp.Or(c.Scenario, "chats"), Conversations: c.Conversations, Commit: c.Commit, Settings: c.Settings,
		Durable: true, Started: time.Now().UTC(),
	}
	if rep.Fdatasync, err = measure.ProbeDisk(c.Dir); err != nil {
		return nil, err
	}
	if c.Open > 0 && !c.Relay {
		if err := c.open(ctx, rep); err != nil {
			return nil, explain(ctx, err)
		}
	}
	_, limit, _, _ := c.staff()
	err = c.withFixture(ctx, limit, func(f *fixture.Fixture) error {
		if f != nil {
			c.mostPerAgent = f.Limit
		}
		return c.run(ctx, rep, f, c.newGroup(abort))
	})
	return rep, explain(ctx, err)
}

func (c Chats) newGroup(abort func(error)) *people.Group {
	return people.NewGroup(people.Options{
		Gateways: c.Gateways(), Balanced: c.Balanced, Counters: &measure.Counters{OnFault: c.Fault, Abort: abort},
		Patience: c.Patience, Answer: c.Answer, Silence: c.Silence, Audit: c.Audit, AuditByAgents: c.Borrowed,
		Opened: c.Opened, Watch: c.Watch, Noted: c.Noted,
	})
}

func (c Chats) run(ctx context.Context, rep *Report, f *fixture.Fixture, group *people.Group) (err error) {
	tokens, inboxes, err := c.prepare(ctx, f)
	if err != nil {
		return err
	}
	agents, _, supervisors, _ := c.staff()
	rep.Agents = agents
	before := measure.ReadUsages(c.PIDs).Sum()
	defer group.CloseAgents()
	err = measure.ForAll("connecting agents", agents, c.Progress, func(i int) error { return group.StartAgent(ctx, tokens[i]) })
	if err != nil {
		return fmt.Errorf("connect an agent: %w", err)
	}
	var watchers []*people.Watcher
	for i, token := range tokens[agents:] {
		w, err := group.StartWatcher(ctx, token, i >= supervisors && !c.Relay)
		if err != nil {
			return fmt.Errorf("connect a watcher: %w", err)
		}
		defer w.Close()
		watchers = append(watchers, w)
	}
	talks, err := c.connect(ctx, group, inboxes, watchers[:supervisors], watchers[supervisors:])
	defer closeCustomers(talks)
	if err != nil {
		return err
	}
	// Measure the connections alone: with messages, the memory of log and entities grows. Open conversations leave
	// garbage that is freed meanwhile.
	if c.Open == 0 {
		rep.ServerRSS = float64(measure.ReadUsages(c.PIDs).Sum().RSS-before.RSS) / float64(len(talks)+len(tokens))
	}
	if err := c.measureAll(ctx, rep, f, func() { c.measure(ctx, rep, group, talks, watchers) }); err != nil {
		return err
	}
	if c.Ended != nil {
		c.Ended()
	}
	if err := group.AuditAll(ctx, c.Token, c.Progress); err != nil {
		return err
	}
	rep.tell(group.Counters)
	return ctx.Err()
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
