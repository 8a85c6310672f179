// Package bench drives a server through its public protocol and reports what it did.
package bench

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"parley/client"
	"parley/ops/probe"
)

// Chats is the scenario of dialogues. Without Rate and Pace, the next message is sent when the last one is acknowledged and
// delivered.
type Chats struct {
	Scenario      string        // name in the report; empty = chats
	URL           string        // address of the server; with several, of the first one, which customers use
	Others        []string      // gateways of the other nodes of a cluster; agents use the first of them first
	Token         string        // of an administrator
	Fixture       *Fixture      // nil: it is created with the token
	PID           int           // of the server, for CPU and memory; 0 = unknown
	Conversations int           // at the same time
	Duration      time.Duration // of the measurement, after all agents have signed in
	Corpus        []Dialogue
	Dir           string // folder on the disk to probe
	Commit        string
	Progress      func(stage string, done, of int) // may be nil

	Rate     float64 // messages a second by a schedule; one that is late counts from when it was due. 0 = none
	Agents   int     // each with room for one conversation; 0 = as few as can hold all conversations
	Watchers int     // other agents who follow each conversation
	Kill     func()  // called after half of the duration; may be nil

	Pace            time.Duration                 // between two messages of a conversation, from half to one and a half of it; 0 = none
	Patience        time.Duration                 // how long a command, a message, an offer or an end may take before it counts as failed or lost; 0 = 20 s
	Answer, Silence time.Duration                 // as client.SessionOptions
	Begun           func()                        // called when the measurement begins; may be nil
	Audit           bool                          // read every finished conversation again at the end, from each node in turn
	Stop            <-chan struct{}               // closed: the measurement ends before its duration; may be nil
	Opened          func(*client.Session, string) // called with each session, and whether it is a customer's or an agent's; may be nil
	Watch           func(Message)                 // called with each delivered message, from many goroutines; may be nil
	Fault           func(string)                  // called with the description of each fault, from many goroutines; may be nil
	Noted           func(client.Note)             // called with events of connections; may be nil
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
	rep := &Report{Scenario: cmp.Or(c.Scenario, "chats"), Conversations: c.Conversations, Commit: c.Commit, Durable: true, Started: time.Now().UTC()}
	if err := c.probe(rep); err != nil {
		return nil, err
	}
	all := &counters{tell: c.Fault}
	registry := newRegistry(all, c)
	stage, watching := c.Fixture, c.Watchers*((c.Conversations+perWatcher-1)/perWatcher)
	if stage == nil {
		agents, limit := (c.Conversations+perAgent-1)/perAgent, perAgent
		if c.Agents > 0 {
			agents, limit = c.Agents, 1
		}
		made, err := Prepare(ctx, c.URL, c.Token, agents+watching, limit, func(done, of int) { c.Progress("seating agents", done, of) })
		if err != nil {
			return nil, err
		}
		stage = &made
	}
	rep.Agents = len(stage.Tokens) - watching
	before, _ := c.usage()
	for _, token := range stage.Tokens[:rep.Agents] {
		s, err := registry.startAgent(ctx, token)
		if err != nil {
			return nil, fmt.Errorf("seat an agent: %w", err)
		}
		defer s.conn.Close()
	}
	var watchers []*watcher
	for _, token := range stage.Tokens[rep.Agents:] {
		w, err := registry.startWatcher(ctx, token)
		if err != nil {
			return nil, fmt.Errorf("seat a watcher: %w", err)
		}
		defer w.conn.Close()
		watchers = append(watchers, w)
	}
	book := &ledger{}
	talks, err := c.connect(ctx, registry, stage.Inbox, book, watchers)
	if err != nil {
		return nil, err
	}
	defer func() {
		for _, t := range talks {
			t.conn.Close()
		}
	}()
	// Measure the connections alone: with messages, the memory of log and entities grows.
	if after, err := c.usage(); err == nil && c.PID != 0 {
		rep.ServerRSS = float64(after.rss-before.rss) / float64(len(talks)+len(stage.Tokens))
	}
	c.measure(ctx, rep, talks, all)
	if c.Audit {
		if err := c.audit(ctx, book, all); err != nil {
			return rep, err
		}
	}
	rep.tell(all)
	return rep, ctx.Err()
}

func (c Chats) usage() (usage, error) {
	if c.PID == 0 {
		return usage{}, nil
	}
	return readUsage(c.PID)
}

func (c Chats) probe(rep *Report) error {
	r, err := probe.Sync(c.Dir, 200, time.Now)
	if err != nil {
		return err
	}
	ms := func(q float64) float64 { return float64(r.Quantile(q).Microseconds()) / 1000 }
	rep.Fdatasync = Quantiles{P50: ms(0.5), P99: ms(0.99), P999: ms(0.999)}
	return nil
}

func (c Chats) connect(ctx context.Context, registry *registry, inbox string, b *ledger, watchers []*watcher) ([]*customer, error) {
	ack, deliver, offer, watched := newLatencies(), newLatencies(), newLatencies(), newLatencies()
	var messages, finished atomic.Int64
	talks := make([]*customer, c.Conversations)
	for i := range talks {
		talks[i] = &customer{number: i, registry: registry, ack: ack, deliver: deliver, offer: offer, messages: &messages, finished: &finished,
			patience: c.Patience, pace: c.Pace, watch: c.Watch, audit: func(string, []string) {}}
		talks[i].watched, talks[i].seen = watched, make(chan delivery, c.Watchers)
		talks[i].watchers = watchers[i/perWatcher*c.Watchers:][:c.Watchers]
		if c.Rate > 0 {
			talks[i].every = time.Duration(float64(c.Conversations) / c.Rate * float64(time.Second))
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

// measure runs all customers until the time is over and every message under way has ended.
func (c Chats) measure(ctx context.Context, rep *Report, talks []*customer, all *counters) {
	if c.Begun != nil {
		c.Begun()
	}
	server, _ := c.usage()
	self, _ := readUsage(os.Getpid())
	begin := time.Now()
	more := func() bool {
		select {
		case <-c.Stop:
			return false
		case <-ctx.Done():
			return false
		default:
			return time.Since(begin) < c.Duration
		}
	}
	afterKill := newLatencies()
	if c.Kill != nil {
		defer c.killLater(talks, afterKill)()
	}
	var wg sync.WaitGroup
	for i, t := range talks {
		wg.Go(func() { c.play(ctx, t, i, more, all) })
	}
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	finished := make(chan struct{})
	go func() { wg.Wait(); close(finished) }()
	t, counted := talks[0], int64(0)
	for running := true; running; {
		select {
		case <-ticks.C:
			sum := t.messages.Load()
			rep.Timeline, counted = append(rep.Timeline, sum-counted), sum
			c.Progress("talking", int(min(time.Since(begin), c.Duration).Seconds()), int(c.Duration.Seconds()))
		case <-finished:
			running = false
		}
	}
	rep.Seconds = time.Since(begin).Seconds()
	rep.Messages, rep.Finished = t.messages.Load(), t.finished.Load()
	rep.Rate = float64(rep.Messages) / rep.Seconds
	rep.Ack, rep.Deliver, rep.Offer = t.ack.quantiles(), t.deliver.quantiles(), t.offer.quantiles()
	rep.Watched, rep.AfterKill = t.watched.ifAny(), afterKill.ifAny()
	if c.Agents > 0 && c.Agents < c.Conversations { // otherwise a free agent also waits for a customer
		rep.Freed = t.registry.freed.ifAny()
	}
	rep.Routed, rep.LoadAverage = float64(rep.Finished)/rep.Seconds, loadAverage()
	if after, err := c.usage(); err == nil && c.PID != 0 {
		cpu := float64((after.cpu - server.cpu).Microseconds())
		rep.ServerCPU, rep.ConversationCPU = ratio(cpu, float64(rep.Messages)), ratio(cpu, float64(rep.Finished))
	}
	if after, err := readUsage(os.Getpid()); err == nil {
		rep.ClientCPU = ratio(float64((after.cpu - self.cpu).Microseconds()), float64(rep.Messages))
	}
}

// killLater calls Kill after half of the duration. It collects the acknowledgements of the messages that are under way then, or are sent in the
// second after. It returns what cancels it.
func (c Chats) killLater(talks []*customer, into *latencies) (cancel func()) {
	at := time.Now().Add(c.Duration / 2)
	for _, t := range talks {
		t.watch = func(m Message) {
			if m.Acked.After(at) && m.Sent.Before(at.Add(time.Second)) {
				into.add(m.Acked.Sub(m.Sent))
			}
			c.Watch(m)
		}
	}
	timer := time.AfterFunc(time.Until(at), c.Kill)
	return func() { timer.Stop() }
}

// play replays dialogues in an order that differs for each customer but not between runs. After a failed dialogue the
// customer stops, because the next message is unknown; what was lost is counted.
func (c Chats) play(ctx context.Context, t *customer, i int, more func() bool, all *counters) {
	order := rand.New(rand.NewPCG(uint64(i), 1))
	for more() {
		if err := t.replay(ctx, c.Corpus[order.IntN(len(c.Corpus))], more); err != nil {
			if ctx.Err() == nil {
				all.note(&all.failed, "%v", err)
			}
			return
		}
	}
}
