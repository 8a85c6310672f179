package loadgen

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/bench/people"
	"parley/client"
	"parley/cluster/rebalancer"
)

// Options say where a scenario runs.
type Options struct {
	API          *fixture.API // of an administrator, with the gateways that everybody uses
	Borrowed     bool         // as in fixture.Options
	Part         Part
	WaitForParts time.Duration
	Commit       string

	Status   func(context.Context) (*rebalancer.Status, error) // of the cluster; nil: the report has no nodes
	Progress measure.Progress
	Lines    io.Writer // gets a line each second
	Metrics  *Metrics  // may be nil
}

// lateAfter is how long a command or a message may take before it counts as failed or late.
const lateAfter = time.Minute

// run is the state of one generator.
type run struct {
	Options
	*Scenario
	schedule schedule
	group    *people.Group
	lateness *measure.Latencies // of the arrivals
	result   *Result

	mu struct {
		sync.Mutex
		arrivals int64
		refused  map[string]int64 // by code
		cut      int64            // clients that have come back since the last sample, after they were away noticeably
		away     time.Duration    // the longest of their absences
		nodes    []NodeLoad       // by the last status; nil once a sample has them
	}
}

// Run plays a scenario. It returns a result if the arrivals have begun, also together with an error.
func Run(ctx context.Context, s *Scenario, o Options) (result *Result, err error) {
	r := &run{Options: o, Scenario: s, lateness: measure.NewLatencies()}
	r.mu.refused = map[string]int64{}
	r.result = &Result{
		Scenario: "run", Name: s.Name, Digest: s.digest(), Parts: []int{o.Part.Number}, Of: o.Part.Of, Commit: o.Commit,
		Thresholds: s.Thresholds,
	}
	sh, err := r.findShape(ctx)
	if err != nil {
		return nil, err
	}
	if err := r.checkPartIsFree(ctx); err != nil {
		return nil, err
	}
	limit := s.Capacity
	if limit == 0 && o.Borrowed {
		limit = 1000 // the centre's own is lower
	}
	f, err := fixture.Begin(ctx, fixture.Options{
		API: o.API, Borrowed: o.Borrowed, Webhooks: s.Webhooks, Limit: cmp.Or(limit, people.MixedPerAgent), Progress: o.Progress,
	})
	if err != nil {
		return nil, err
	}
	err = r.playIn(ctx, newSite(sh, f))
	if !r.result.Started.IsZero() {
		result = r.result
	}
	return result, errors.Join(err, f.Remove(ctx))
}

// findShape returns the part of the centre that this generator simulates, and makes its schedule.
func (r *run) findShape(ctx context.Context) (sh shape, err error) {
	switch {
	case r.Copy == nil:
		sh = evenShape(r.Scenario)
	case !r.Borrowed:
		return sh, errors.New("the scenario copies a centre, so it needs --url")
	default:
		if sh, err = copyShape(ctx, r.API, r.Scenario, r.Progress); err != nil {
			return sh, fmt.Errorf("copy the centre: %w", err)
		}
	}
	r.result.Target = "The cluster was a temporary one on the generator's machine."
	if r.Borrowed {
		r.result.Target = strings.TrimSpace("The cluster was " + strings.Join(r.API.Gateways, ", ") + ". " + sh.origin)
	}
	sh = sh.of(r.Part)
	if len(sh.demands) == 0 {
		return sh, fmt.Errorf(
			"no agent with customers is left for the part %d of %d; use fewer parts", r.Part.Number, r.Part.Of,
		)
	}
	r.schedule = newSchedule(r.Stages, sh.day, sh.share())
	return sh, nil
}

// check returns why the run cannot begin, and otherwise says what it will do.
func (r *run) check(s site) error {
	f := s.fixture
	if r.Capacity > f.Limit {
		return fmt.Errorf(
			"capacity is %d, but the centre allows an agent only %d chats. Use more agents instead", r.Capacity,
			f.Limit,
		)
	}
	var places float64
	for _, a := range s.agents {
		places += float64(limitOf(a, f.Limit))
	}
	needed := r.schedule.most(r.talk())
	customers := needed
	if needed > places {
		customers = min(r.schedule.most(r.talk()+r.Patience), places+r.schedule.most(r.Patience))
	}
	connections := len(s.agents) + r.Supervisors + int(1.2*customers) // arrivals are random
	// A port stays in use for a minute after its connection has ended.
	ports := connections + int(r.schedule.most(time.Minute))
	if err := cmp.Or(measure.EnoughHandles(connections), people.EnoughPorts(ports, r.API.Gateways)); err != nil {
		return fmt.Errorf("%w. With --part, several generators share the load", err)
	}
	whole := r.schedule.duration()
	r.Progress(fmt.Sprintf("%s: about %.0f conversations in %s, up to %.0f at a time. %d agents have room for %.0f.",
		r.Name, r.schedule.until(whole.Seconds()), formatDuration(whole), needed, len(s.agents), places), 0, 0)
	if r.Borrowed {
		r.Progress(f.Notice(), 0, 0)
	}
	return nil
}

// playIn creates the site, plays the schedule, and reads all conversations again.
func (r *run) playIn(ctx context.Context, s site) error {
	if err := r.check(s); err != nil {
		return err
	}
	if err := s.putQueues(ctx); err != nil {
		return err
	}
	seats, err := s.enrol(ctx, r.Part.share(r.Supervisors))
	if err != nil {
		return err
	}
	r.group = people.NewGroup(people.Options{
		Gateways: r.API.Gateways, Balanced: true, Counters: &measure.Counters{}, Patience: lateAfter, Noted: r.noted,
		Audit: true, AuditByAgents: true,
	})
	defer r.group.CloseAgents()
	// After an interrupt the sessions end last, or the customers would see their agents fail.
	sessions, endSessions := context.WithCancel(context.WithoutCancel(ctx))
	defer endSessions()
	keepSessions := context.AfterFunc(ctx, endSessions)
	consoles, err := r.group.ConnectConsoles(sessions, seats, r.Progress)
	if err == nil {
		err = consoles.Load(sessions, r.Progress)
	}
	if err != nil {
		return err
	}
	kinds, err := s.putInboxes(ctx, r.Part.tag(r.result.Digest), consoles)
	if err == nil {
		err = r.awaitParts(ctx)
	}
	if err != nil {
		return err
	}
	measure.Rest(ctx, time.Second, "starting", r.Progress) // until all nodes have the inboxes
	r.result.Agents = len(s.agents)
	keepSessions()
	r.play(ctx, s.demands, kinds)
	err = ctx.Err()
	if err == nil {
		err = r.group.AuditAll(ctx, r.API.Token, r.Progress)
	}
	if ctx.Err() != nil {
		r.result.Unchecked = interrupted
	} else if err != nil {
		r.result.Unchecked = err.Error()
	}
	endSessions()
	r.group.CloseAgents()
	r.result.Counts, r.result.RefusedBy, r.result.Histograms = r.counts(), r.mu.refused, r.latencies()
	return nil
}

// play lets the customers arrive, and waits until all have left. kinds has the arrival of each demand.
func (r *run) play(ctx context.Context, demands []demand, kinds []people.Arrival) {
	talking, stop := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	begin := time.Now()
	r.result.Started = begin.UTC()
	running.Go(func() { r.watchNodes(talking) })
	sampled := make(chan struct{})
	go func() {
		defer close(sampled)
		r.recordTimeline(ctx, begin)
	}()
	var shares []float64
	for i := range demands {
		shares = append(shares, shape{demands: demands[:i+1]}.share())
	}
	chance, number := rand.New(rand.NewPCG(uint64(r.Part.Number), 3)), 0
	for at := range r.schedule.arrivals(chance) {
		kind, _ := slices.BinarySearch(shares, chance.Float64()*shares[len(shares)-1])
		a := kinds[kind]
		a.Number, a.Pace, a.Mix = number, r.Pace, &people.Mix{}
		a.Dialogue, a.Due, a.Patience = r.Dialogues[chance.IntN(len(r.Dialogues))], begin.Add(at), r.Patience
		number++
		if !measure.Pause(ctx, time.Until(a.Due)) {
			break
		}
		running.Go(func() {
			r.arrived(time.Since(a.Due))
			r.group.Arrive(ctx, talking, a)
		})
	}
	<-sampled
	r.result.Seconds = min(time.Since(begin), r.schedule.duration()).Seconds()
	r.Progress("ending conversations", 0, 0)
}

func (r *run) arrived(late time.Duration) {
	r.lateness.Add(late)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.mu.arrivals++
}

// noticeable is the absence from which a client counts as cut off. Moves between nodes are shorter.
const noticeable = 200 * time.Millisecond

func (r *run) noted(n client.Note) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case n.What == client.Refused:
		r.mu.refused[n.Code]++
	case n.What == client.Resumed && n.Away >= noticeable:
		r.mu.cut++
		r.mu.away = max(r.mu.away, n.Away)
	}
}

func (r *run) latencies() map[string]*measure.Latencies {
	g := r.group
	return map[string]*measure.Latencies{
		acknowledgement: g.Ack, delivery: g.Deliver, routing: g.Routing, wait: g.Wait, generator: r.lateness,
	}
}

// counts returns the counts so far.
func (r *run) counts() Counts {
	g, c := r.group, r.group.Counters
	r.mu.Lock()
	defer r.mu.Unlock()
	counts := Counts{
		Arrivals: r.mu.arrivals, Finished: g.Finished.Load(), Abandoned: g.Abandoned.Load(), Messages: g.Messages.Load(),
		Failed: c.Failed.Load() + c.Taken.Load(), Faults: c.Faults(),
	}
	for _, n := range r.mu.refused {
		counts.Refused += n
	}
	return counts
}
