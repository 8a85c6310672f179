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
	"parley/internal/backoff"
)

// Options say where a scenario runs.
type Options struct {
	Target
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

// run is the state of a generator that plays a scenario.
type run struct {
	Options
	*Scenario
	*Generator
	schedule schedule
	result   *Result

	mu struct {
		sync.Mutex
		refused map[string]int64 // by code
		cut     int64            // clients that have come back since the last sample, after they were away noticeably
		away    time.Duration    // the longest of their absences
		nodes   []NodeLoad       // by the last status; nil once a sample has them
	}
}

// Run plays a scenario. It returns a result if the arrivals have begun, also together with an error.
func Run(ctx context.Context, s *Scenario, o Options) (*Result, error) {
	r := &run{Options: o, Scenario: s}
	r.mu.refused = map[string]int64{}
	r.result = &Result{
		Scenario: "run", Name: s.Name, Digest: s.digest(), Commit: o.Commit, Thresholds: s.Thresholds,
		Parts: []int{o.Part.Number}, Of: o.Part.Of,
	}
	sh, err := r.findShape(ctx)
	if err != nil {
		return nil, err
	}
	if err := r.checkPartIsFree(ctx); err != nil {
		return nil, err
	}
	load := Load{
		Limit:    cmp.Or(s.Capacity, people.MixedPerAgent),
		Shape:    func(limit int) (fixture.Shape, error) { return r.complete(sh), r.check(sh, limit) },
		Webhooks: s.Webhooks,
		People:   people.Options{Patience: lateAfter, Noted: r.noted},
	}
	if s.Capacity == 0 && o.Borrowed {
		load.Limit = 1000 // the centre's own is lower
	}
	err = Generate(ctx, o.Target, load, o.Progress, func(g *Generator) error {
		r.Generator = g
		return r.playIn(ctx, sh)
	})
	if r.result.Started.IsZero() {
		return nil, err
	}
	return r.result, err
}

// complete adds what does not depend on the copied centre.
func (r *run) complete(sh shape) fixture.Shape {
	sh.Rating = true
	sh.AddSupervisors(r.Part.share(r.Supervisors))
	for i := range sh.Queues {
		sh.Queues[i].Misses = 100 // simulated agents do not come back from a break
	}
	return sh.Shape
}

// findShape returns the part of the centre that this generator simulates, and makes its schedule.
func (r *run) findShape(ctx context.Context) (sh shape, err error) {
	switch {
	case r.Copy == nil:
		sh.Shape = fixture.EvenShape(r.Agents, r.Queues)
	case !r.Borrowed:
		return sh, errors.New("the scenario copies a centre, so it needs --url")
	default:
		if sh, err = copyShape(ctx, r.API(), r.Scenario, r.Progress); err != nil {
			return sh, fmt.Errorf("copy the centre: %w", err)
		}
	}
	if err := sh.checkStages(r.Scenario); err != nil {
		return sh, err
	}
	if sh.day != nil {
		var comparison string
		comparison, r.result.BelowDay = sh.compareWithDay(r.Scenario)
		sh.origin += " " + comparison
		r.Progress(strings.TrimSpace(sh.origin+" "+r.result.BelowDay), 0, 0)
	}
	r.result.Target = "The cluster was a temporary one on the generator's machine."
	if r.Borrowed {
		r.result.Target = strings.TrimSpace("The cluster was " + strings.Join(r.Target.Gateways, ", ") + ". " + sh.origin)
	}
	sh = sh.of(r.Part)
	if len(sh.Demands) == 0 {
		return sh, fmt.Errorf(
			"no agent with customers is left for the part %d of %d; use fewer parts", r.Part.Number, r.Part.Of,
		)
	}
	r.schedule, r.result.Share = newSchedule(r.Stages, sh.day, sh.share()), sh.share()
	return sh, nil
}

// check returns why the run cannot begin, and otherwise says what it will do.
func (r *run) check(s shape, limit int) error {
	if r.Capacity > limit {
		return fmt.Errorf("capacity is %d, but the centre allows an agent only %d chats. Use more agents instead",
			r.Capacity, limit)
	}
	var places float64
	for _, a := range s.Agents {
		places += float64(fixture.LimitOf(a, limit))
	}
	talk := s.talk(r.Scenario)
	needed := r.schedule.most(talk)
	customers := needed
	if patience := r.Scenario.Patience; needed > places {
		customers = min(r.schedule.most(talk+patience), places+r.schedule.most(patience))
	}
	connections := len(s.Agents) + r.Supervisors + int(1.2*customers) // arrivals are random
	// A port stays in use for a minute after its connection has ended.
	ports := connections + int(r.schedule.most(time.Minute))
	if err := cmp.Or(measure.EnoughHandles(connections), people.EnoughPorts(ports, r.Target.Gateways)); err != nil {
		return fmt.Errorf("%w. With --part, several generators share the load", err)
	}
	whole := r.schedule.duration()
	plan := fmt.Sprintf("%s: this generator plays about %.0f conversations in %s, up to %.0f at a time. "+
		"%d agents have room for %.0f.",
		r.Name, r.schedule.until(whole.Seconds()), formatDuration(whole), needed, len(s.Agents), places)
	if needed > places {
		plan += " Customers will have to wait, unless the scenario sets more agents."
	}
	r.Progress(plan, 0, 0)
	return nil
}

// playIn opens the consoles, plays the schedule, and reads all conversations again.
func (r *run) playIn(ctx context.Context, sh shape) error {
	// After an interrupt the sessions end last, or the customers would see their agents fail.
	sessions, endSessions := context.WithCancel(context.WithoutCancel(ctx))
	defer endSessions()
	keepSessions := context.AfterFunc(ctx, endSessions)
	consoles, err := r.ConnectConsoles(sessions, r.Seats(), r.Progress)
	if err == nil {
		err = consoles.Load(sessions, r.Progress)
	}
	if err == nil {
		err = r.awaitParts(ctx)
	}
	if err != nil {
		return err
	}
	measure.Rest(ctx, time.Second, "starting", r.Progress) // until all nodes have the inboxes
	r.result.Agents = len(sh.Agents)
	keepSessions()
	r.play(ctx, sh, sh.arrivals(r.Generator, consoles))
	if ctx.Err() == nil {
		err = r.Audit(ctx)
	}
	if ctx.Err() != nil {
		r.result.Unchecked = interrupted
	} else if err != nil {
		r.result.Unchecked = err.Error()
	}
	endSessions()
	r.CloseAgents()
	r.result.Counts, r.result.RefusedBy, r.result.Histograms = r.counts(), r.mu.refused, r.latencies()
	return nil
}

// play lets the customers arrive, and waits until all have left. kinds has the arrival of each demand.
func (r *run) play(ctx context.Context, sh shape, kinds []people.Arrival) {
	talking, stop := context.WithCancel(ctx)
	playing, endPlay := context.WithCancel(ctx)
	var recording sync.WaitGroup
	begin := time.Now()
	r.result.Started = begin.UTC()
	recording.Go(func() { r.watchNodes(playing) })
	recording.Go(func() { r.recordTimeline(ctx, playing, begin) })
	var upTo []float64 // the shares of the demands so far
	var all float64
	var talks []dialogues
	for _, d := range sh.Demands {
		talks = append(talks, r.dialoguesOf(sh.lengths[d.Queue]))
		all += d.Share
		upTo = append(upTo, all)
	}
	chance := rand.New(rand.NewPCG(uint64(r.Part.Number), 3))
	r.Arrive(ctx, begin, r.schedule.arrivals(chance), func(number int, due time.Time) func() {
		kind, _ := slices.BinarySearch(upTo, chance.Float64()*all)
		a := kinds[kind]
		a.Number, a.Pace, a.Mix = number, talks[kind].pace, &people.Mix{}
		a.Dialogue, a.Due, a.Patience = talks[kind].draw(chance), due, r.Scenario.Patience
		return func() { r.Visit(ctx, talking, a) }
	})
	backoff.Sleep(ctx, time.Until(begin.Add(r.schedule.duration())))
	r.result.Seconds = min(time.Since(begin), r.schedule.duration()).Seconds()
	r.awaitLastWaits(ctx)
	r.Progress("ending conversations", 0, 0)
	stop()
	r.Finish()
	endPlay()
	recording.Wait()
}

// leastOvertime is how long the last customers may wait for an agent after the stages, unless a threshold allows more.
const leastOvertime = 5 * time.Second

// awaitLastWaits lets the conversations go on after the stages while somebody waits, for as long as a wait may take.
// Whoever waits after that has missed every limit of the wait.
func (r *run) awaitLastWaits(ctx context.Context) {
	overtime := leastOvertime
	for _, t := range r.Thresholds {
		if t.Figure == wait {
			overtime = max(overtime, time.Duration(t.Limit*float64(time.Millisecond)))
		}
	}
	ctx, cancel := context.WithTimeout(ctx, overtime)
	defer cancel()
	for r.Wait.Count()+r.Abandoned.Load() < r.Arrivals.Load() && backoff.Sleep(ctx, pollEvery) {
	}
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
	return map[string]*measure.Latencies{
		acknowledgement: r.Ack, delivery: r.Deliver, routing: r.Routing, wait: r.Wait, generator: r.Lateness,
	}
}

// counts returns the counts so far.
func (r *run) counts() Counts {
	counts := Counts{
		Arrivals: r.Arrivals.Load(), Finished: r.Finished.Load(), Abandoned: r.Abandoned.Load(),
		StillWaiting: r.StillWaiting.Load(), Messages: r.Messages.Load(), Faults: r.Counters.Faults(),
		InTime: r.Steps.InTime.Load(), Slow: r.Steps.Slow.Load(), FailedConnections: r.Counters.FailedConnections.Load(),
	}
	counts.Failed += r.Counters.Taken.Load()
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range r.mu.refused {
		counts.Refused += n
	}
	return counts
}
