package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"parley/engine/simulation"
	"parley/internal/heap"
)

// simulateCmd is `parley simulate`.
type simulateCmd struct {
	Arrivals        *string        `help:"Arrival rate per s, m, h or d. Default: 120/h." placeholder:"RATE" xor:"arrivals"`
	ArrivalsFile    *string        `help:"NDJSON file with a line for each customer: arrived (seconds), and optionally queue, served_s and patience_s." placeholder:"FILE" xor:"arrivals"`
	Agents          int            `help:"Number of agents." default:"20"`
	Concurrency     int            `help:"Conversations that an agent holds at once." default:"1"`
	Handle          time.Duration  `help:"Mean handle time." default:"6m"`
	Slowdown        float64        `help:"Share by which each further conversation makes all those of an agent longer, from 0 to 1. A usual value is 0.13." default:"0" placeholder:"SHARE"`
	PastConcurrency float64        `help:"Conversations that an agent held at once when --handle or served_s was measured. It matters only with --slowdown." default:"1" placeholder:"N"`
	Patience        time.Duration  `help:"Mean wait after which a customer leaves; 0 means that nobody leaves." default:"0"`
	Hours           *float64       `help:"Hours that are measured after the warm-up. Default: 500, or the whole file." placeholder:"N"`
	Warmup          *time.Duration `help:"Time at the beginning that is not measured. Default: 10h, or 0 with a file." placeholder:"LENGTH"`
	Threshold       time.Duration  `help:"Longest wait that meets the service level." default:"20s"`
	Seed            uint64         `help:"Seed of the random times. The same seed gives the same result." default:"1"`
	JSON            bool           `name:"json" help:"Print one JSON object."`
}

// Bounds of a simulation. Those of time keep every sum within a time.Duration.
const (
	maxSimulatedAgents = 100_000
	maxConcurrency     = 200 // reservations that an agent's state can hold
	maxSimulatedHours  = 100 * 365 * 24
	maxSimulatedLength = 365 * 24 * time.Hour
	maxPerHour         = 3_600_000 // the engine's clock counts milliseconds
)

func (c *simulateCmd) Run(ctx context.Context, s streams) error {
	if err := c.check(); err != nil {
		return usageError{err}
	}
	if environ()["GOGC"] == "" {
		heap.KeepHeadroom(wallClock)
	}
	traffic := simulation.Traffic{Handle: c.Handle, Patience: c.Patience, Exp: rand.New(rand.NewPCG(c.Seed, 0)).ExpFloat64}
	simulate := c.simulateRate
	if c.ArrivalsFile != nil {
		simulate = c.simulateFile
	}
	result, err := simulate(ctx, traffic, s.Err)
	switch {
	case ctx.Err() != nil:
		return errors.New("simulate: interrupted, so there are no figures")
	case err != nil:
		return err
	case result.Offered == 0:
		return errors.New("no customer arrives in the measured time: use more --hours or a shorter --warmup")
	case c.JSON:
		return writeJSON(s.Out, result)
	}
	return printSimulation(s.Out, result, c.Threshold)
}

func (c *simulateCmd) check() error {
	length := func(flag string, d, least time.Duration) error {
		if d < least || d > maxSimulatedLength {
			return fmt.Errorf("%s must be between %v and %.0fh, not %v", flag, least, maxSimulatedLength.Hours(), d)
		}
		return nil
	}
	switch {
	case c.Agents < 1 || c.Agents > maxSimulatedAgents:
		return fmt.Errorf("--agents must be between 1 and %d, not %d", maxSimulatedAgents, c.Agents)
	case c.Concurrency < 1 || c.Concurrency > maxConcurrency:
		return fmt.Errorf("--concurrency must be between 1 and %d, not %d", maxConcurrency, c.Concurrency)
	case !(c.Slowdown >= 0 && c.Slowdown <= simulation.MaxSlowdown):
		return fmt.Errorf("--slowdown must be a share between 0 and %d, such as 0.13 for 13 %%, not %v", simulation.MaxSlowdown, c.Slowdown)
	case !(c.PastConcurrency >= 1 && c.PastConcurrency <= maxConcurrency):
		return fmt.Errorf("--past-concurrency must be between 1 and %d, not %v", maxConcurrency, c.PastConcurrency)
	case c.Hours != nil && !(*c.Hours >= 0.001 && *c.Hours <= maxSimulatedHours):
		return fmt.Errorf("--hours must be between 0.001 and %d, not %v", maxSimulatedHours, *c.Hours)
	}
	return errors.Join(length("--handle", c.Handle, time.Millisecond), length("--patience", c.Patience, 0),
		length("--warmup", valueOr(c.Warmup, 0), 0), length("--threshold", c.Threshold, 0))
}

// scenario returns a scenario without arrivals. warmup and hours are the defaults of their flags; zero hours have no end.
func (c *simulateCmd) scenario(queues int, warmup time.Duration, hours float64) simulation.Scenario {
	sc := simulation.Uniform(queues, c.Agents, c.Concurrency)
	sc.Warmup, sc.Threshold, sc.Slowdown = valueOr(c.Warmup, warmup), c.Threshold, c.Slowdown
	if hours = valueOr(c.Hours, hours); hours > 0 {
		sc.Until = sc.Warmup + time.Duration(hours*float64(time.Hour))
	}
	return sc
}

// alone returns how long a measured handle time would have been if the agent had held no other conversation.
func (c *simulateCmd) alone(handle time.Duration) time.Duration {
	return time.Duration(float64(handle) / simulation.Stretch(c.Slowdown, c.PastConcurrency))
}

func (c *simulateCmd) simulateRate(ctx context.Context, traffic simulation.Traffic, stderr io.Writer) (_ simulation.Result, err error) {
	if traffic.PerHour, err = parseArrivalRate(valueOr(c.Arrivals, "120/h")); err != nil {
		return simulation.Result{}, usageError{err}
	}
	const rounding = 1e-9
	traffic.Handle = c.alone(c.Handle)
	erlangs := traffic.PerHour * traffic.Handle.Hours() * simulation.Stretch(c.Slowdown, float64(c.Concurrency)) // with all slots in use
	if load := erlangs / float64(c.Agents*c.Concurrency); load >= 1-rounding && c.Patience == 0 {
		return simulation.Result{}, usageError{fmt.Errorf("the load is %.2f and nobody leaves, so the queue grows without bound: use at least %.0f agents, or set --patience",
			load, math.Floor(erlangs/float64(c.Concurrency)*(1+rounding))+1)}
	}
	sc := c.scenario(1, 10*time.Hour, 500)
	sc.Arrivals, sc.Progress = traffic.Poisson(simulation.ID(1), sc.Until), simulationProgress(ctx, stderr, wallClock, 0, sc.Until)
	return simulation.Run(sc)
}

func (c *simulateCmd) simulateFile(ctx context.Context, traffic simulation.Traffic, stderr io.Writer) (simulation.Result, error) {
	f, err := openArrivals(ctx, *c.ArrivalsFile)
	if err != nil {
		return simulation.Result{}, err
	}
	defer f.Close()
	sc := c.scenario(len(f.queues), 0, 0)
	sc.Progress = simulationProgress(ctx, stderr, wallClock, f.first, min(f.last, cmp.Or(sc.Until, f.last)))
	var readErr error
	sc.Arrivals = func(yield func(simulation.Arrival) bool) {
		readErr = f.each(ctx, func(l arrivalLine) bool {
			a := l.arrival(traffic, f.queues[l.Queue])
			a.Handle = c.alone(a.Handle)
			return yield(a)
		})
	}
	result, err := simulation.Run(sc)
	return result, cmp.Or(readErr, err)
}

// parseArrivalRate returns the arrivals per hour of a rate such as 2.5/m.
func parseArrivalRate(rate string) (float64, error) {
	count, unit, _ := strings.Cut(rate, "/")
	n, err := strconv.ParseFloat(count, 64)
	perHour := n * map[string]float64{"s": 3600, "m": 60, "min": 60, "h": 1, "d": 1.0 / 24}[unit]
	if err != nil || !(perHour > 0 && perHour <= maxPerHour) {
		return 0, fmt.Errorf("--arrivals must be a rate such as 120/h, 2/m or 0.5/s, above 0 and at most 1000/s, not %q", rate)
	}
	return perHour, nil
}

// simulationProgress returns a function that ends a simulation with its context, and prints a line every two seconds. from and until
// are the virtual times between which customers arrive.
func simulationProgress(ctx context.Context, w io.Writer, clock func() time.Time, from, until time.Duration) func(time.Duration) error {
	printed := clock()
	return func(at time.Duration) error {
		if now := clock(); now.Sub(printed) >= 2*time.Second {
			printed = now
			if at < until {
				fmt.Fprintf(w, "simulated %.1f of %.1f hours\n", (at - from).Hours(), (until - from).Hours())
			} else {
				fmt.Fprintln(w, "simulating the conversations that are still open")
			}
		}
		return ctx.Err()
	}
}

func printSimulation(w io.Writer, r simulation.Result, threshold time.Duration) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(t, "offered\t%d\nanswered\t%d\n", r.Offered, r.Answered)
	fmt.Fprintf(t, "abandoned\t%d (%.1f %%)\n", r.Abandoned, 100*float64(r.Abandoned)/float64(r.Offered))
	fmt.Fprintf(t, "had to wait\t%.1f %%\n", 100*r.WaitedShare)
	fmt.Fprintf(t, "wait\tmean %.1f s, p50 %.1f s, p90 %.1f s, p99 %.1f s, max %.1f s\n", r.Wait.Mean, r.Wait.P50, r.Wait.P90, r.Wait.P99, r.Wait.Max)
	fmt.Fprintf(t, "service level\t%.1f %% answered within %v\n", 100*r.ServiceLevel, threshold)
	fmt.Fprintf(t, "occupancy\t%.1f %%\n", 100*r.Occupancy)
	if r.ETA.Asked > 0 {
		fmt.Fprintf(t, "estimated wait\t%.1f %% of %d waits were in the range\n", 100*r.ETA.Inside80, r.ETA.Asked)
	}
	fmt.Fprintf(t, "capacity exceeded\t%d\n", r.CapacityExceeded)
	return t.Flush()
}

func valueOr[T any](p *T, fallback T) T {
	if p == nil {
		return fallback
	}
	return *p
}
