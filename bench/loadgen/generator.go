// Package loadgen is the load generator. It creates a centre, lets simulated people work in it, checks their messages
// and removes it. A scenario file describes one load, and each benchmark of package scenario is a preset.
package loadgen

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/internal/backoff"
	"parley/internal/dispatch"
)

// Target is the cluster that gets a load.
type Target struct {
	Gateways []string
	Balanced bool   // as in people.Options
	Token    string // of an administrator
	Borrowed bool   // as in fixture.Options
	Relay    bool   // the same

	// These are known only for nodes that the benchmark has started.
	PIDs     []int
	Ops      []string // addresses of the operations ports
	Folders  []string // for the data
	Replicas int      // how many nodes apply each log entry
}

// API returns a client of the administrator.
func (t Target) API() *fixture.API { return &fixture.API{Gateways: t.Gateways, Token: t.Token} }

// Load says whom a generator simulates.
type Load struct {
	Limit int                                    // conversations that an agent should be able to hold
	Shape func(limit int) (fixture.Shape, error) // limit is lower if a borrowed centre allows no more

	Webhooks, OnlyOwnWebhook bool           // as in fixture.Options
	People                   people.Options // without what the target says. Counters may be nil
}

// Generator is one run of a load.
type Generator struct {
	*people.Group
	Fixture   *fixture.Fixture
	Customers []*people.Customer // those of Connect
	Arrivals  atomic.Int64       // those of Arrive
	Lateness  *measure.Latencies // from the planned time of an arrival to the real one

	target  Target
	running sync.WaitGroup
}

// Generate creates the centre of a load, calls play, and removes the centre. progress may be nil.
func Generate(ctx context.Context, t Target, l Load, progress measure.Progress, play func(*Generator) error) error {
	f, err := fixture.Begin(ctx, fixture.Options{
		API: t.API(), Borrowed: t.Borrowed, Relay: t.Relay, Webhooks: l.Webhooks, OnlyOwnWebhook: l.OnlyOwnWebhook,
		Limit: l.Limit, Progress: progress,
	})
	if err != nil {
		return err
	}
	o := l.People
	o.Gateways, o.Balanced, o.AuditByAgents = t.Gateways, t.Balanced, t.Borrowed
	g := &Generator{Group: people.NewGroup(o), Fixture: f, Lateness: measure.NewLatencies(), target: t}
	shape, err := l.Shape(f.Limit)
	if err == nil && t.Borrowed {
		f.Progress(f.Notice(), 0, 0)
	}
	if err == nil {
		err = f.Create(ctx, shape)
	}
	if err == nil {
		err = play(g)
	}
	for _, c := range g.Customers {
		c.Close()
	}
	g.CloseAgents()
	return errors.Join(err, f.Remove(ctx))
}

// Seats returns what the consoles of the centre's agents and supervisors need.
func (g *Generator) Seats() (seats []people.Seat) {
	f := g.Fixture
	for i, a := range f.Agents {
		seat := people.Seat{Token: f.Tokens[i], Limit: fixture.LimitOf(a, f.Limit), Supervises: a.Role == "supervisor"}
		for _, m := range a.Queues {
			if limit := int(f.Queue(m.Queue).Limit); limit > 0 {
				seat.Limit = min(seat.Limit, limit)
			}
		}
		seats = append(seats, seat)
	}
	return seats
}

// StartAgents lets the first agents of the centre accept work, without a console.
func (g *Generator) StartAgents(ctx context.Context, count int) error {
	return measure.ForAll("connecting agents", count, g.Fixture.Progress, func(i int) error {
		if err := g.StartAgent(ctx, g.Fixture.Tokens[i]); err != nil {
			return fmt.Errorf("connect an agent: %w", err)
		}
		return nil
	})
}

// Habits returns those of a customer who has the demand with an index.
func (g *Generator) Habits(demand int) people.Habits {
	return people.Habits{Inbox: g.Fixture.Inboxes[demand], Topic: g.Fixture.Demands[demand].Name}
}

// Connect connects customers who stay for the whole run. One follows the other, so that each has the same gateway in
// every run.
func (g *Generator) Connect(ctx context.Context, count int, habits func(number int) people.Habits) error {
	for i := range count {
		h := habits(i)
		h.Number = i
		c := g.NewCustomer(h)
		if err := c.Connect(ctx); err != nil {
			return fmt.Errorf("connect customer %d: %w", i+1, err)
		}
		g.Customers = append(g.Customers, c)
		g.Fixture.Progress("connecting customers", i+1, count)
	}
	return nil
}

// Go starts a task for which Finish waits.
func (g *Generator) Go(task func()) { g.running.Go(task) }

// Try is Go for a task whose error counts as a failure, unless ctx has ended.
func (g *Generator) Try(ctx context.Context, task func() error) {
	g.Go(func() {
		if err := task(); err != nil && ctx.Err() == nil {
			g.Fail("%v", err)
		}
	})
}

// Talk begins a closed loop: each customer of Connect has one dialogue after the other, until talking ends.
func (g *Generator) Talk(ctx, talking context.Context, corpus []people.Dialogue) {
	begin := time.Now()
	for i, c := range g.Customers {
		c.StartDue = begin.Add(-c.StartEvery / time.Duration(len(g.Customers)) * time.Duration(i))
		g.Try(ctx, func() error { return c.Play(ctx, talking, corpus) })
	}
}

// Arrive runs an open loop: a customer comes at each of the times after begin, whatever the server does. next returns
// what that customer does, or nil if the generator has no room. Arrive returns when the last one has come.
func (g *Generator) Arrive(
	ctx context.Context, begin time.Time, times iter.Seq[time.Duration], next func(number int, due time.Time) func(),
) {
	var workers dispatch.Pool // a new goroutine would have to grow its stack
	defer g.running.Go(workers.Close)
	for at := range times {
		due := begin.Add(at)
		if wait := time.Until(due); ctx.Err() != nil || wait > 0 && !backoff.Sleep(ctx, wait) {
			return
		}
		number := int(g.Arrivals.Add(1) - 1)
		if number%16 == 0 {
			runtime.Gosched() // a generator that is behind must not hold up the running conversations
		}
		visit := next(number, due)
		if visit == nil {
			continue
		}
		g.running.Add(1)
		workers.Go(dispatch.Func(func() {
			defer g.running.Done()
			g.Lateness.Add(time.Since(due))
			visit()
		}))
	}
}

// pollEvery is how often a generator looks whether the last customers of a measurement are done.
const pollEvery = 10 * time.Millisecond

// AwaitDueMessages waits until the customers of Connect have completed the messages that are due by now. Latencies
// that are read earlier leave out the messages that a stalled server holds up.
func (g *Generator) AwaitDueMessages(ctx context.Context) {
	now := time.Now()
	for _, c := range g.Customers {
		for c.Owes(now) && backoff.Sleep(ctx, pollEvery) {
		}
	}
}

// Finish waits until all customers and tasks have ended.
func (g *Generator) Finish() { g.running.Wait() }

// Audit reads all conversations again. The relay keeps none.
func (g *Generator) Audit(ctx context.Context) error {
	if g.target.Relay {
		return nil
	}
	return g.AuditAll(ctx, g.target.Token, g.Fixture.Progress)
}
