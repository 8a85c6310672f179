// Package bench drives a server through its public protocol and reports what it did.
package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"parley/client"
	"parley/node/ops/probe"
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
	Borrowed      bool          // the server is used afterwards, so its settings are restored
	PIDs          []int         // of all nodes, for CPU and memory; none = unknown
	Ops           []string      // addresses of their operations ports, for memory and log entries; none = unknown
	Folders       []string      // their data folders, for the size on disk; none = unknown
	Replicas      int           // how many nodes apply each log entry; 0 = 1
	Conversations int           // at the same time
	Duration      time.Duration // of the measurement, after all agents have signed in
	WarmUp        time.Duration // with Mixed: before the measurement, while the first customers arrive; 0 = none
	Corpus        []Dialogue
	Dir           string // folder on the disk to probe
	Commit        string
	Settings      Settings                         // for the report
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
	Mixed     bool    // people also do what mixed.go describes; needs Rate
	Kill      func()  // called after half of the duration; may be nil

	Pace            time.Duration                 // between two messages of a conversation, from half to one and a half of it; 0 = none
	Patience        time.Duration                 // how long a command, a message, an offer or an end may take before it counts as failed or lost; 0 = 20 s
	Answer, Silence time.Duration                 // as client.SessionOptions
	Begun           func()                        // called when the measurement begins; may be nil
	Trend           bool                          // record how memory, disk and delays change during the measurement
	Indexes         bool                          // afterwards, measure the work of the indexes; ignored without PIDs and Ops
	Ended           func()                        // called when the measurement has ended, with that work; may be nil
	Audit           bool                          // read every finished conversation again at the end, from each node in turn
	Stop            <-chan struct{}               // closed: the measurement ends before its duration; may be nil
	Opened          func(*client.Session, string) // called with each session, and whether it is a customer's or an agent's; may be nil
	Watch           func(Message)                 // called with each delivered message, from many goroutines; may be nil
	Fault           func(string)                  // called with the description of each fault, from many goroutines; may be nil
	Noted           func(client.Note)             // called with events of connections; may be nil
}

// staff returns how many people of each kind the scenario needs, and the conversations that an agent may hold.
func (c Chats) staff() (agents, limit, supervisors, invited int) {
	groups := func(size int) int { return (c.Conversations + size - 1) / size }
	switch {
	case c.Mixed:
		return groups(mixedPerAgent), mixedPerAgent, groups(mixedPerSupervisor), 0
	case c.Agents > 0:
		agents, limit = c.Agents, 1
	default:
		agents, limit = groups(PerAgent), PerAgent
	}
	return agents, limit, c.Watchers * groups(perWatcher), c.Invited * groups(perWatcher)
}

// Gateways returns the addresses of all nodes.
func (c Chats) Gateways() []string { return append([]string{c.URL}, c.Others...) }

// Connections returns how many connections the scenario has at a time.
func (c Chats) Connections() int {
	agents, _, supervisors, invited := c.staff()
	return c.Conversations + agents + supervisors + invited
}

// prepare returns a fixture with the tokens of the agents, then those of the supervisors, and then those of the invited agents.
func (c Chats) prepare(ctx context.Context) (stage Fixture, err error) {
	agents, limit, supervisors, invited := c.staff()
	stage.inboxes = []string{""}
	if !c.Relay {
		if stage, err = newFixture(ctx, c.URL, c.Token, limit, max(1, c.Queues), c.Mixed); err != nil {
			return stage, err
		}
	}
	stage.Tokens = make([]string, agents+supervisors+invited)
	stage.skills = skillPlan{c.Skills, agents}
	err = forAll("creating agents", len(stage.Tokens), c.Progress, func(i int) (err error) {
		role := "agent"
		if i >= agents && i < agents+supervisors {
			role = "supervisor"
		}
		if c.Relay {
			stage.Tokens[i] = newID("agt")
		} else {
			stage.Tokens[i], err = stage.enrol(ctx, c.URL, c.Token, role, i+1)
		}
		return err
	})
	if err == nil && c.Skills > 0 && !c.Relay {
		err = stage.requireSkills(ctx, c.URL, c.Token, c.Conversations)
	}
	if err == nil && c.Rules > 0 && !c.Relay {
		err = c.createRules(ctx)
	}
	return stage, err
}

// Run runs the scenario. A report with faults is no error; an error means that nothing could be measured.
func (c Chats) Run(ctx context.Context) (*Report, error) {
	if c.Progress == nil {
		c.Progress = func(string, int, int) {}
	}
	if c.Patience == 0 {
		c.Patience = 20 * time.Second
	}
	if c.Watch == nil {
		c.Watch = func(Message) {}
	}
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	rep, err := c.run(ctx, &counters{tell: c.Fault, abort: abort})
	return rep, explain(ctx, err)
}

func (c Chats) run(ctx context.Context, all *counters) (rep *Report, err error) {
	rep = &Report{Scenario: cmp.Or(c.Scenario, "chats"), Conversations: c.Conversations, Commit: c.Commit, Settings: c.Settings, Durable: true, Started: time.Now().UTC()}
	if rep.Fdatasync, err = probeDisk(c.Dir); err != nil {
		return nil, err
	}
	if c.Open > 0 && !c.Relay {
		if err := c.open(ctx, rep); err != nil {
			return nil, err
		}
	}
	registry := newRegistry(all, c)
	stage, err := c.prepare(ctx)
	if c.Borrowed && stage.restore != nil {
		defer func() { err = errors.Join(err, stage.restore()) }()
	}
	if err != nil {
		return nil, err
	}
	agents, _, supervisors, _ := c.staff()
	rep.Agents = agents
	before := readUsages(c.PIDs).sum()
	defer registry.closeAgents()
	if err := forAll("connecting agents", agents, c.Progress, func(i int) error { return registry.startAgent(ctx, stage.Tokens[i]) }); err != nil {
		return nil, fmt.Errorf("connect an agent: %w", err)
	}
	var watchers []*watcher
	for i, token := range stage.Tokens[agents:] {
		w, err := registry.startWatcher(ctx, token, i >= supervisors && !c.Relay)
		if err != nil {
			return nil, fmt.Errorf("connect a watcher: %w", err)
		}
		defer w.conn.Close()
		watchers = append(watchers, w)
	}
	book := &ledger{}
	talks, err := c.connect(ctx, registry, stage.inboxes, book, watchers[:supervisors], watchers[supervisors:])
	if err != nil {
		return nil, err
	}
	defer func() {
		for _, t := range talks {
			t.conn.Close()
		}
	}()
	// Measure the connections alone: with messages, the memory of log and entities grows. Open conversations leave garbage that is freed meanwhile.
	if c.Open == 0 {
		rep.ServerRSS = float64(readUsages(c.PIDs).sum().rss-before.rss) / float64(len(talks)+len(stage.Tokens))
	}
	delivered := func(*Report) error { return nil }
	if c.Webhook && !c.Relay {
		var stop func() error
		if delivered, stop, err = c.subscribe(ctx); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, stop()) }()
	}
	first, err := readMetrics(ctx, c.Ops)
	if err != nil {
		return nil, err
	}
	began := time.Now()
	c.measure(ctx, rep, talks, watchers, all)
	last, err := readMetrics(ctx, c.Ops)
	if err != nil {
		return nil, err
	}
	const applied = "parley_journal_applied_total"
	rep.LogEntries, rep.Entities = ratio(last[applied]-first[applied], float64(rep.Finished*int64(max(1, c.Replicas)))), int(last["parley_entities"])
	rep.SlowSyncPercent = 100 * ratio(slowSyncSeconds(last)-slowSyncSeconds(first), time.Since(began).Seconds()*float64(len(c.Ops)))
	if err := delivered(rep); err != nil {
		return nil, err
	}
	if c.Indexes && len(c.Ops) > 0 && rep.CPUPercent > 0 {
		if err := c.addIndexWork(ctx, rep); err != nil {
			return nil, err
		}
	}
	if c.Ended != nil {
		c.Ended()
	}
	if c.Audit {
		if err := c.audit(ctx, book, all); err != nil {
			return rep, err
		}
	}
	rep.tell(all)
	return rep, ctx.Err()
}

// probeDisk measures how long the disk of a folder takes to sync a small write.
func probeDisk(dir string) (Quantiles, error) {
	r, err := probe.Sync(dir, 200, time.Now)
	if err != nil {
		return Quantiles{}, err
	}
	ms := func(q float64) float64 { return float64(r.Quantile(q).Microseconds()) / 1000 }
	return Quantiles{P50: ms(0.5), P99: ms(0.99), P999: ms(0.999)}, nil
}

// interval returns the time between two turns of one customer if all together have rate turns a second; 0 if rate is 0. It is at most
// a year, so that sums of intervals do not overflow.
func (c Chats) interval(rate float64) time.Duration {
	return time.Duration(min(ratio(float64(c.Conversations), rate), 365*24*60*60) * float64(time.Second))
}

func (c Chats) connect(ctx context.Context, registry *registry, inboxes []string, b *ledger, supervisors, invited []*watcher) ([]*customer, error) {
	ack, deliver, offer, watched := newLatencies(), newLatencies(), newLatencies(), newLatencies()
	var messages, finished atomic.Int64
	talks := make([]*customer, c.Conversations)
	for i := range talks {
		inbox := inboxes[i%len(inboxes)]
		talks[i] = &customer{number: i, registry: registry, ack: ack, deliver: deliver, offer: offer, messages: &messages, finished: &finished,
			patience: c.Patience, pace: c.Pace, watch: c.Watch, audit: func(string, []string) {}}
		talks[i].watched, talks[i].seen = watched, make(chan delivery, c.Watchers+c.Invited)
		talks[i].watchers = slices.Concat(supervisors[i/perWatcher*c.Watchers:][:c.Watchers], invited[i/perWatcher*c.Invited:][:c.Invited])
		talks[i].every, talks[i].startEvery = c.interval(c.Rate), c.interval(c.StartRate)
		if c.Skills > 0 && !c.Relay {
			talks[i].topic = skillTopic
		}
		if c.Mixed {
			talks[i].mix = &mix{inbox: inbox, within: cmp.Or(c.WarmUp, 2*mixedGap*talks[i].every), chance: rand.New(rand.NewPCG(uint64(i), 2))}
		}
		if c.Audit {
			talks[i].audit = b.add
		}
		if err := talks[i].dial(ctx, inbox); err != nil {
			return nil, fmt.Errorf("connect customer %d: %w", i+1, err)
		}
		c.Progress("connecting customers", i+1, len(talks))
	}
	return talks, nil
}

// talk starts the customers and supervisors. It returns a channel that is closed when all have ended.
func (c Chats) talk(ctx, talking context.Context, talks []*customer, watchers []*watcher, all *counters) <-chan struct{} {
	var wg sync.WaitGroup
	work := func(f func() error) {
		wg.Go(func() {
			if err := f(); err != nil && ctx.Err() == nil {
				all.note(&all.failed, "%v", err)
			}
		})
	}
	begin := time.Now()
	if c.Agents == 0 && !c.Mixed { // few agents get all offers at once, and one after the other
		talks[0].registry.burstUntil = begin.Add(time.Second)
	}
	for _, t := range talks {
		t.startDue = begin.Add(-t.startEvery / time.Duration(len(talks)) * time.Duration(t.number))
		work(func() error { return c.play(ctx, talking, t) })
	}
	if c.Mixed {
		for _, w := range watchers {
			work(func() error { return w.supervise(ctx, talking, c.interval(c.Rate), c.Corpus) })
		}
	}
	finished := make(chan struct{})
	go func() { wg.Wait(); close(finished) }()
	return finished
}

// measure runs all customers until the time is over and every message under way has ended.
func (c Chats) measure(ctx context.Context, rep *Report, talks []*customer, watchers []*watcher, all *counters) {
	talking, stop := context.WithCancel(ctx)
	defer stop()
	var finished <-chan struct{}
	if c.WarmUp > 0 {
		finished = c.talk(ctx, talking, talks, watchers, all)
		rest(ctx, c.WarmUp, "warming up", c.Progress)
		talks[0].discardFigures()
	}
	if c.Begun != nil {
		c.Begun()
	}
	servers, self, everything := readUsages(c.PIDs), OwnCPU(), machineCPU()
	begin := time.Now()
	defer time.AfterFunc(c.Duration, stop).Stop()
	afterKill := newLatencies()
	if c.Kill != nil {
		defer c.killLater(talks, afterKill)()
	}
	if c.WarmUp == 0 {
		finished = c.talk(ctx, talking, talks, watchers, all)
	}
	c.Progress("talking", 0, int(c.Duration.Seconds()))
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	t, counted := talks[0], int64(0)
	var sampler sync.WaitGroup
	if c.Trend {
		sampler.Go(func() { rep.Trend = c.recordTrend(talking, begin, t.ack, t.registry.queries) })
	}
	for running, stopped := true, c.Stop; running; {
		select {
		case <-stopped:
			stopped = nil
			stop()
		case <-ticks.C:
			sum := t.messages.Load()
			rep.Timeline, counted = append(rep.Timeline, sum-counted), sum
			c.Progress("talking", int(min(time.Since(begin), c.Duration).Seconds()), int(c.Duration.Seconds()))
		case <-finished:
			running = false
		}
	}
	rep.Seconds = time.Since(begin).Seconds()
	stop()
	sampler.Wait()
	c.Progress("talking", int(c.Duration.Seconds()), int(c.Duration.Seconds()))
	rep.Messages, rep.Finished = t.messages.Load(), t.finished.Load()
	rep.Rate = float64(rep.Messages) / rep.Seconds
	rep.Ack, rep.Deliver, rep.Offer = t.ack.quantiles(), t.deliver.quantiles(), t.offer.quantiles()
	rep.Watched, rep.AfterKill, rep.BurstOffer = t.watched.ifAny(), afterKill.ifAny(), t.registry.burst.ifAny()
	rep.Recovered, rep.Queries = t.registry.recovered.ifAny(), t.registry.queries.ifAny()
	acks := t.registry.acks.quantiles()
	rep.MessageAck = acks
	rep.AckOfSync, rep.OfferOfAck, rep.OfferOfAckP99 = ratio(acks.P50, rep.Fdatasync.P50), ratio(rep.Offer.P50, acks.P50), ratio(rep.Offer.P99, acks.P99)
	if c.Agents > 0 && c.Agents < c.Conversations { // otherwise a free agent also waits for a customer
		rep.Freed = t.registry.freed.ifAny()
	}
	rep.Routed, rep.LoadAverage = float64(rep.Finished)/rep.Seconds, loadAverage()
	rep.addServers(c.PIDs, servers)
	own := microseconds(OwnCPU() - self)
	rep.ClientCPU, rep.ClientCPUPercent = ratio(own, float64(rep.Messages)), ratio(own, rep.Seconds*1e4)
	rep.MachineCPUPercent = ratio(microseconds(machineCPU()-everything), rep.Seconds*1e4)
}

// kill is the end of a node.
type kill struct {
	at   time.Time // set before done is closed
	done chan struct{}
}

func (k *kill) happened() bool {
	if k == nil {
		return false
	}
	select {
	case <-k.done:
		return true
	default:
		return false
	}
}

// killLater calls Kill after half of the duration. It collects the acknowledgements of the messages that are under way then, or are sent in the
// second after. It returns what cancels it.
func (c Chats) killLater(talks []*customer, into *latencies) (cancel func()) {
	at := time.Now().Add(c.Duration / 2)
	k := &kill{done: make(chan struct{})}
	for _, t := range talks {
		t.kill = k
		t.watch = func(m Message) {
			if m.Acked.After(at) && m.Sent.Before(at.Add(time.Second)) {
				into.add(m.Acked.Sub(m.Sent))
			}
			c.Watch(m)
		}
	}
	timer := time.AfterFunc(time.Until(at), func() {
		k.at = time.Now()
		c.Kill()
		close(k.done)
	})
	return func() { timer.Stop() }
}

// play replays dialogues in an order that differs for each customer but not between runs. After a failed dialogue the
// customer stops, because the next message is unknown; what was lost is counted.
func (c Chats) play(ctx, talking context.Context, t *customer) error {
	order := rand.New(rand.NewPCG(uint64(t.number), 1))
	for talking.Err() == nil {
		if t.mix != nil {
			if arrived, err := t.arrive(ctx, talking); !arrived || err != nil {
				return err
			}
		}
		d := c.Corpus[order.IntN(len(c.Corpus))]
		if t.mix != nil && t.mix.midway {
			d.Turns, t.mix.midway = d.Turns[:1+order.IntN(len(d.Turns))], false
		}
		if err := t.replay(ctx, talking, d); err != nil {
			return err
		}
	}
	return nil
}
