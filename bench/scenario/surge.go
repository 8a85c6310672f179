package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/bench/fixture"
	"parley/bench/loadgen"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Surge is the scenario of running conversations during a rush of new customers. It measures for a quarter of Duration before the rush,
// and for half of it afterwards.
type Surge struct {
	Chats                      // with Conversations and Duration
	Capacity float64           // new customers a second that the server can take
	Load     float64           // arrivals, as a multiple of Capacity
	Profiles *measure.Profiles // of the rush; may be nil
}

const (
	surgeMessageEvery = 500 * time.Millisecond // in each running conversation
	normalAck         = 150 * time.Millisecond
)

// MeasureCapacity returns how many new customers the server accepts in a second if only AtOnce of them wait at a time. It takes
// as long as the rush, because a new server is faster until its databases begin to flush and compact.
func (s Surge) MeasureCapacity(ctx context.Context) (capacity float64, err error) {
	err = s.generate(ctx, withoutAgents, func(ctx context.Context, g *loadgen.Generator) error {
		capacity, err = s.measureCapacity(ctx, g.Fixture)
		return err
	})
	return capacity, err
}

func (s Surge) measureCapacity(ctx context.Context, f *fixture.Fixture) (float64, error) {
	s.Progress("measuring the capacity", 0, 0)
	kind := CustomerKind(s.Settings.Customers)
	if kind == Former { // nobody knows yet how many would have to be created
		kind = Unannounced
	}
	customers, err := s.newPopulation(ctx, f, kind, 0)
	if err != nil {
		return 0, err
	}
	var arrived, accepted atomic.Int64
	var all errgroup.Group
	begin := time.Now()
	for range measure.AtOnce {
		all.Go(func() error {
			for ctx.Err() == nil && (accepted.Load() == 0 || time.Since(begin) < s.Duration) {
				_, err := customers.customer(int(arrived.Add(1))).start()
				if err == nil {
					accepted.Add(1)
				} else if !temporary(err) || time.Since(begin) > s.Duration+s.People.Patience {
					return fmt.Errorf("measure the capacity: %w", err)
				}
			}
			return ctx.Err()
		})
	}
	err = all.Wait()
	return float64(accepted.Load()) / time.Since(begin).Seconds(), err
}

func temporary(err error) bool {
	refusal, refused := errors.AsType[*client.Error](err)
	return refused && refusal.Retry()
}

// surgeRun is the state of one measurement.
type surgeRun struct {
	Surge
	g                      *loadgen.Generator
	quiet, loaded, reloads *measure.Latencies
	failedReloads          atomic.Int64

	begin, rush, calm, end time.Time // the rush lasts from rush to calm. They are set with the lock
	mu                     struct {
		sync.Mutex
		slowest  []int64      // ms, of the messages that were due in each second
		done     map[int]bool // the customers who have sent all messages that were due before the end
		lastSlow time.Time    // of the last answer that took longer than normalAck
	}
}

// Run runs the scenario. A report with faults is no error; an error means that nothing could be measured.
func (s Surge) Run(ctx context.Context) (report *SurgeReport, err error) {
	r := &surgeRun{Surge: s, quiet: measure.NewLatencies(), loaded: measure.NewLatencies(), reloads: measure.NewLatencies()}
	r.People.Watch = r.answered
	load := loadgen.Load{Limit: fixture.PerAgent, Shape: s.shape}
	err = r.generate(ctx, load, func(ctx context.Context, g *loadgen.Generator) error {
		r.g = g
		report, err = r.run(ctx)
		return err
	})
	return report, err
}

// shape gives the new customers the first queue, which has no agents, and the running conversations the second.
func (s Surge) shape(limit int) (fixture.Shape, error) {
	sh := fixture.EvenShape((s.Conversations+limit-1)/limit, 2)
	for _, a := range sh.Agents {
		a.Queues[0].Queue = sh.Queues[1].ID
	}
	return sh, nil
}

func (r *surgeRun) run(ctx context.Context) (*SurgeReport, error) {
	g, rate := r.g, r.Load*r.Capacity
	newcomers, err := r.newPopulation(ctx, g.Fixture, CustomerKind(r.Settings.Customers), 1+int(rate*r.Duration.Seconds()))
	if err == nil {
		err = g.StartAgents(ctx, len(g.Fixture.Agents))
	}
	if err == nil {
		running := g.Habits(1)
		running.Every = surgeMessageEvery
		err = g.Connect(ctx, r.Conversations, func(int) people.Habits { return running })
	}
	if err != nil {
		return nil, err
	}
	talking, stop := context.WithCancel(ctx)
	defer g.Finish()
	defer stop()
	messages := 2 * (r.Duration + r.People.Patience) / surgeMessageEvery // so that no conversation ends
	turns := slices.Repeat([]people.Turn{{By: "customer", Text: "Hello"}}, int(messages))
	g.Talk(ctx, talking, []people.Dialogue{{Turns: turns}})
	if !r.await(ctx, func() bool { return int(g.Served.Load()) == r.Conversations }) {
		return nil, cmp.Or(g.Counters.Faults().Err(), errors.New("the running conversations have not begun in time"))
	}
	rep := r.measure(ctx, stop, &arrivals{g: g, population: newcomers, result: measure.NewLatencies()})
	if rep.Profile, err = r.Profiles.Finish(ctx); err == nil {
		err = g.Audit(ctx)
	}
	rep.Faults = g.Counters.Faults()
	return rep, err
}

// await reports whether a condition has come true before a fault and within the patience. It is called with the lock.
func (r *surgeRun) await(ctx context.Context, holds func() bool) bool {
	ctx, cancel := context.WithTimeout(ctx, r.People.Patience)
	defer cancel()
	for r.g.Counters.Faults().Err() == nil && backoff.Sleep(ctx, 20*time.Millisecond) {
		r.mu.Lock()
		held := holds()
		r.mu.Unlock()
		if held {
			return true
		}
	}
	return false
}

// measure lets the rush come, and calls stop at the end.
func (r *surgeRun) measure(ctx context.Context, stop func(), crowd *arrivals) *SurgeReport {
	r.mu.Lock()
	r.begin = time.Now()
	r.rush = r.begin.Add(r.Duration / 4)
	r.calm = r.rush.Add(r.Duration)
	r.end = r.calm.Add(r.Duration / 2)
	r.mu.slowest = make([]int64, (r.end.Sub(r.begin)+time.Second-1)/time.Second)
	r.mu.done = map[int]bool{}
	r.mu.Unlock()
	refused := r.g.Counters.Refused.Load()
	crowd.end, crowd.most = r.calm, int64(measure.MaxConnections()-2*r.Conversations)
	r.g.Go(func() { crowd.run(ctx, r.rush, r.Load*r.Capacity) })
	reloads := int(r.Duration / time.Second)
	for i := range reloads {
		r.g.Go(func() { r.reload(ctx, i) })
	}
	measure.Rest(ctx, time.Until(r.rush), "before the rush", r.Progress)
	r.Profiles.Start(ctx, r.Duration)
	own := measure.OwnCPU()
	server := measure.CPUOf(r.PIDs, func() { measure.Rest(ctx, time.Until(r.calm), "the rush", r.Progress) })
	own = measure.OwnCPU() - own
	measure.Rest(ctx, time.Until(r.end), "after the rush", r.Progress)
	r.await(ctx, func() bool { return len(r.mu.done) == r.Conversations })
	refused = r.g.Counters.Refused.Load() - refused
	stop()
	r.g.Finish()

	rep := r.report(crowd)
	rep.Reloads, rep.Refused = reloads, refused
	rep.ServerCPU, rep.ClientCPU = 100*server.Seconds()/r.Duration.Seconds(), 100*own.Seconds()/r.Duration.Seconds()
	return rep
}

// answered records a message of a running conversation. Its time counts from when it was due.
func (r *surgeRun) answered(m people.Message) {
	r.mu.Lock()
	defer r.mu.Unlock()
	due, now := m.Due, m.Acked
	switch {
	case r.begin.IsZero() || due.Before(r.begin):
		return
	case !due.Before(r.end):
		r.mu.done[m.Talk] = true
		return
	}
	took := now.Sub(due)
	if due.Before(r.rush) {
		r.quiet.Add(took)
	} else if due.Before(r.calm) {
		r.loaded.Add(took)
	}
	slowest := &r.mu.slowest[due.Sub(r.begin)/time.Second]
	*slowest = max(*slowest, took.Milliseconds())
	if took > normalAck {
		r.mu.lastSlow = now
	}
}

// reload opens a console in that second of the rush, and makes its first requests.
func (r *surgeRun) reload(ctx context.Context, second int) {
	due, gateways := r.rush.Add(time.Duration(second)*time.Second+time.Second/2), r.Gateways
	backoff.Sleep(ctx, time.Until(due))
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	hello := protocol.Hello{Role: "agent", Token: r.Token, Short: true}
	conn, err := client.Dial(ctx, gateways[second%len(gateways)], hello, nil, func(client.Frame) {})
	if err == nil {
		defer conn.Close()
		err = errors.Join(conn.Do(ctx, "short_config", protocol.Empty{}, nil),
			conn.Do(ctx, "watch", protocol.Watch{View: "queues"}, nil), conn.Do(ctx, "views", protocol.Empty{}, nil))
	}
	if err != nil {
		r.g.Counters.Note(&r.failedReloads, "a console was not loaded: %v", err)
		return
	}
	r.reloads.Add(time.Since(due))
}
