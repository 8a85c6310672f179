package scenario

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/client"
	"parley/gateway/protocol"
)

// Surge is the scenario of running conversations during a rush of new customers. It measures for a quarter of Duration before the rush,
// and for half of it afterwards.
type Surge struct {
	Chats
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
	err = s.withFixture(ctx, 1, func(f *fixture.Fixture) error {
		capacity, err = s.measureCapacity(ctx, f)
		return err
	})
	return capacity, explain(ctx, err)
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
				} else if !temporary(err) || time.Since(begin) > s.Duration+s.Patience {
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
	*measure.Counters
	group                  *people.Group // for the audit
	begin, rush, calm, end time.Time     // the rush lasts from rush to calm

	quiet, loaded, reloads *measure.Latencies
	failedReloads          atomic.Int64
	mu                     struct {
		sync.Mutex
		slowest  []int64   // ms, of the messages that were due in each second
		lastSlow time.Time // of the last answer that took longer than normalAck
	}
}

// runningChat is a conversation whose customer sends numbered messages.
type runningChat struct {
	send      Send
	delivered chan int // numbers that the agent has received
}

// Run runs the scenario. A report with faults is no error; an error means that nothing could be measured.
func (s Surge) Run(ctx context.Context) (report *SurgeReport, err error) {
	group := s.newGroup(nil)
	r := &surgeRun{
		Surge: s, Counters: group.Counters, group: group, quiet: measure.NewLatencies(), loaded: measure.NewLatencies(), reloads: measure.NewLatencies(),
	}
	err = s.withFixture(ctx, fixture.PerAgent, func(f *fixture.Fixture) error {
		report, err = r.run(ctx, f)
		return errors.Join(err, ctx.Err())
	})
	return report, explain(ctx, err)
}

// run gives the new customers the first queue, which has no agents, and the running conversations one for each gateway.
func (r *surgeRun) run(ctx context.Context, f *fixture.Fixture) (*SurgeReport, error) {
	customers, err := r.newPopulation(ctx, f, CustomerKind(r.Settings.Customers), 1+int(r.Load*r.Capacity*r.Duration.Seconds()))
	if err != nil {
		return nil, err
	}
	gateways := r.Gateways()
	gateways = gateways[:min(len(gateways), r.Conversations)]
	inboxes, err := putQueues(ctx, f, 1+len(gateways), false)
	if err != nil {
		return nil, err
	}
	each := (r.Conversations-1)/len(gateways)/f.Limit + 1 // agents of a gateway
	tokens, err := f.Enrol(ctx, each*len(gateways), func(i int) object { return f.AgentFields(i, nil, 1+i/each) })
	if err != nil {
		return nil, err
	}
	var chats []runningChat
	for g, url := range gateways {
		server, err := connectParley(ctx, url, inboxes[1+g], tokens[g*each:][:each])
		if err != nil {
			return nil, err
		}
		defer server.Close()
		for i := range (r.Conversations + len(gateways) - 1 - g) / len(gateways) {
			chat, err := r.openChat(ctx, server, i)
			if err != nil {
				return nil, err
			}
			chats = append(chats, chat)
			r.Progress("beginning conversations", len(chats), r.Conversations)
		}
	}
	return r.measure(ctx, chats, customers)
}

func (r *surgeRun) openChat(ctx context.Context, server Protocol, number int) (chat runningChat, err error) {
	ctx, cancel := context.WithTimeout(ctx, r.Patience)
	defer cancel()
	delivered := make(chan int, 4*r.Duration/surgeMessageEvery) // room for each message twice
	send, err := server.Open(ctx, number, func(at Side, text string) {
		if n, err := strconv.Atoi(text); err == nil && at == Agent {
			delivered <- n
		}
	})
	return runningChat{send, delivered}, err
}

func (r *surgeRun) measure(ctx context.Context, chats []runningChat, customers *population) (*SurgeReport, error) {
	r.begin = time.Now()
	r.rush = r.begin.Add(r.Duration / 4)
	r.calm = r.rush.Add(r.Duration)
	r.end = r.calm.Add(r.Duration / 2)
	r.mu.slowest = make([]int64, (r.end.Sub(r.begin)+time.Second-1)/time.Second)
	crowd := &arrivals{group: r.group, end: r.calm, most: int64(measure.MaxConnections() - 2*len(chats)), result: measure.NewLatencies(), lateness: measure.NewLatencies()}

	var all sync.WaitGroup
	for i, chat := range chats {
		all.Go(func() {
			r.checkDeliveries(ctx, chat, r.talk(ctx, chat, surgeMessageEvery*time.Duration(i)/time.Duration(len(chats))))
		})
	}
	all.Go(func() { crowd.run(ctx, customers, r.rush, r.Load*r.Capacity) })
	reloads := int(r.Duration / time.Second)
	for i := range reloads {
		all.Go(func() { r.reload(ctx, i) })
	}
	measure.Rest(ctx, time.Until(r.rush), "before the rush", r.Progress)
	r.Profiles.Start(ctx, r.Duration)
	own := measure.OwnCPU()
	server := measure.CPUOf(r.PIDs, func() { measure.Rest(ctx, time.Until(r.calm), "the rush", r.Progress) })
	own = measure.OwnCPU() - own
	measure.Rest(ctx, time.Until(r.end), "after the rush", r.Progress)
	all.Wait()

	rep := r.report(crowd)
	rep.Reloads, rep.ServerCPU, rep.ClientCPU = reloads, 100*server.Seconds()/r.Duration.Seconds(), 100*own.Seconds()/r.Duration.Seconds()
	var err error
	if rep.Profile, err = r.Profiles.Finish(ctx); err == nil {
		err = r.group.AuditAll(ctx, r.Token, r.Progress)
	}
	rep.Faults = r.Faults()
	return rep, err
}

// talk sends messages by a schedule, and returns the numbers of those that were acknowledged. Their time counts from when they were due.
func (r *surgeRun) talk(ctx context.Context, chat runningChat, offset time.Duration) (acknowledged []int) {
	ctx, cancel := context.WithDeadline(ctx, r.end.Add(r.Patience))
	defer cancel()
	for n, due := 1, r.begin.Add(offset); due.Before(r.end) && measure.Pause(ctx, time.Until(due)); n, due = n+1, due.Add(surgeMessageEvery) {
		if err := chat.send(ctx, Customer, strconv.Itoa(n)); err != nil {
			r.Note(&r.Refused, "a message of a running conversation: %v", err)
		} else {
			acknowledged = append(acknowledged, n)
		}
		r.answered(due, time.Now())
	}
	return acknowledged
}

func (r *surgeRun) answered(due, now time.Time) {
	took := now.Sub(due)
	if due.Before(r.rush) {
		r.quiet.Add(took)
	} else if due.Before(r.calm) {
		r.loaded.Add(took)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	slowest := &r.mu.slowest[due.Sub(r.begin)/time.Second]
	*slowest = max(*slowest, took.Milliseconds())
	if took > normalAck {
		r.mu.lastSlow = now
	}
}

// checkDeliveries checks that the agent has each acknowledged message once and in order. Those with an unknown outcome may be among them.
func (r *surgeRun) checkDeliveries(ctx context.Context, chat runningChat, acknowledged []int) {
	for last := 0; len(acknowledged) > 0; {
		switch n, err := measure.Await(ctx, chat.delivered, r.Patience); {
		case err != nil:
			r.Note(&r.Late, "message %d of a running conversation has not reached the agent in time", acknowledged[0])
			return
		case n > acknowledged[0]:
			r.Note(&r.Lost, "message %d of a running conversation has not reached the agent in its turn", acknowledged[0])
			return
		case n <= last:
			r.Note(&r.Duplicated, "message %d of a running conversation has reached the agent twice", n)
		case n == acknowledged[0]:
			last, acknowledged = n, acknowledged[1:]
		}
	}
}

// reload opens a console in that second of the rush, and makes its first requests.
func (r *surgeRun) reload(ctx context.Context, second int) {
	due, gateways := r.rush.Add(time.Duration(second)*time.Second+time.Second/2), r.Gateways()
	measure.Pause(ctx, time.Until(due))
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	conn, err := client.Dial(ctx, gateways[second%len(gateways)], protocol.Hello{Role: "agent", Token: r.Token, Short: true}, nil, func(client.Frame) {})
	if err == nil {
		defer conn.Close()
		err = errors.Join(conn.Do(ctx, "short_config", protocol.Empty{}, nil), conn.Do(ctx, "watch", protocol.Watch{View: "queues"}, nil), conn.Do(ctx, "views", protocol.Empty{}, nil))
	}
	if err != nil {
		r.Note(&r.failedReloads, "a console was not loaded: %v", err)
		return
	}
	r.reloads.Add(time.Since(due))
}
