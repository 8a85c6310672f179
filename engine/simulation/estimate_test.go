package simulation_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/simulation"
	"parley/internal/seedtest"
	"parley/internal/testlevel"
)

// centreDay describes a centre whose arrivals follow a daily curve. Its shifts follow the curve only roughly, and each agent has a
// break of 15 minutes in every two hours.
type centreDay struct {
	name                string
	agents, concurrency int
	peak                float64 // load at noon, if all agents were at work
	patience            time.Duration
	chats               int  // at least so many are expected in the proofs
	everyday            bool // the others run only in CI and the proofs

	queues    []queueShare // that share all agents; nil = one queue
	logNormal bool         // handle times are log-normal and end with 90 s of after-call work; otherwise they are exponential
	surge     float64      // by which the arrivals are multiplied for 20 minutes in every seven hours; 0 = none
	night     bool         // from 22 to 6 o'clock nobody works, and from 22 to 5:45 nobody comes
}

type queueShare struct {
	share    float64
	priority int32
}

// curve returns the arrival rate as a share of that at noon.
func curve(at time.Duration) float64 { return 0.6 - 0.4*math.Cos(2*math.Pi*at.Hours()/24) }

// scenario returns whole days of the centre.
func (c centreDay) scenario(seed uint64, chats int) simulation.Scenario {
	const day, shift, pause, afterCall = 24 * time.Hour, 2 * time.Hour, 15 * time.Minute, 90 * time.Second
	random := rand.New(rand.NewPCG(seed, 0))
	perHour, surge := c.peak*float64(c.agents*c.concurrency)/handle.Hours(), max(1, c.surge)
	closed := func(at time.Duration) bool { return c.night && (at+2*time.Hour)%day < 8*time.Hour }
	sc := simulation.Uniform(max(1, len(c.queues)), c.agents, c.concurrency)
	for i, q := range c.queues {
		sc.Config.Queue(simulation.ID(i + 1)).Priority = q.priority
	}
	sc.Until = time.Duration(math.Ceil(float64(chats)/(perHour*0.6*24))) * day
	for from := time.Duration(0); from < sc.Until; from += shift {
		for i := range c.agents {
			set := func(at time.Duration, p agt.Presence) {
				sc.Presence = append(sc.Presence, simulation.PresenceChange{At: at, Agent: simulation.ID(i + 1), Presence: p})
			}
			if closed(from) || float64(i) >= float64(c.agents)*(0.1+0.9*curve(from+shift/2)) {
				set(from, agt.Presence_NOT_ACCEPTING)
				continue
			}
			begins := from + time.Duration(random.Int64N(int64(shift-pause)))
			set(from, agt.Presence_ACCEPTING)
			set(begins, agt.Presence_BREAK)
			set(begins+pause, agt.Presence_ACCEPTING)
		}
	}
	sc.Arrivals = func(yield func(simulation.Arrival) bool) {
		traffic := simulation.Traffic{PerHour: perHour * surge, Handle: handle, Patience: c.patience, Exp: random.ExpFloat64}
		for a := range traffic.Poisson(first, sc.Until) {
			rate := curve(a.At)
			if a.At%(7*time.Hour) >= 20*time.Minute {
				rate /= surge
			}
			if random.Float64() >= rate || closed(a.At) && closed(a.At+pause) {
				continue
			}
			if c.logNormal { // the 90th percentile is 3.8 times the median, as in a bank's call centre
				const sigma = 1.05
				a.Handle = afterCall + time.Duration(float64(handle-afterCall)*math.Exp(sigma*random.NormFloat64()-sigma*sigma/2))
			}
			for i, left := 0, random.Float64(); i < len(c.queues) && left >= 0; i++ {
				a.Queue, left = simulation.ID(i+1), left-c.queues[i].share
			}
			if !yield(a) {
				return
			}
		}
	}
	return sc
}

// The method was developed on another model, with other centres and seeds.
func TestMostWaitsAreInTheEstimatedRange(t *testing.T) {
	testlevel.Slow(t)
	const minute = time.Minute
	for _, c := range []centreDay{
		{name: "six queues", agents: 10, concurrency: 1, peak: 0.9, patience: 8 * minute, chats: 40_000, logNormal: true,
			queues: []queueShare{{0.6, 50}, {0.15, 50}, {0.1, 50}, {0.07, 50}, {0.05, 50}, {0.03, 50}}},
		{name: "six queues with priorities", agents: 6, concurrency: 1, peak: 0.9, patience: 8 * minute, chats: 25_000, logNormal: true, everyday: true,
			queues: []queueShare{{0.5, 50}, {0.2, 90}, {0.12, 10}, {0.08, 50}, {0.06, 90}, {0.04, 10}}},
		{name: "small", agents: 5, concurrency: 1, peak: 0.9, patience: 10 * minute},
		{name: "impatient customers", agents: 20, concurrency: 1, peak: 1, patience: 2 * minute},
		{name: "patient customers", agents: 20, concurrency: 1, peak: 1, patience: 30 * minute},
		{name: "three at once", agents: 10, concurrency: 3, peak: 1, patience: 10 * minute},
		{name: "large", agents: 80, concurrency: 1, peak: 1, patience: 5 * minute},
		{name: "very large", agents: 250, concurrency: 1, peak: 1.05, patience: 10 * minute, logNormal: true},
		{name: "understaffed", agents: 20, concurrency: 1, peak: 1.3, patience: 15 * minute},
		{name: "long queue", agents: 30, concurrency: 1, peak: 1.6, patience: time.Hour, chats: 16_000, logNormal: true},
		{name: "nobody leaves", agents: 20, concurrency: 1, peak: 0.85},
		{name: "surges", agents: 25, concurrency: 1, peak: 0.7, patience: 15 * minute, chats: 16_000, surge: 3},
		{name: "closed at night", agents: 8, concurrency: 2, peak: 0.95, patience: 10 * minute, logNormal: true, night: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.agents > 100 {
				testlevel.Proof(t)
			} else if !c.everyday {
				testlevel.CI(t)
			}
			seedtest.CheckMedians(t, testlevel.Size(3, 5), func(seed uint64, expect seedtest.Expect) {
				sc := c.scenario(seed, max(c.chats, 8000)/testlevel.Size(2, 1))
				byQueue := map[id.ID][]simulation.Estimate{}
				sc.Estimated = func(e simulation.Estimate) { byQueue[e.Queue] = append(byQueue[e.Queue], e) }
				run(t, sc)
				for q := 1; q <= len(sc.Config.Queues); q++ {
					measureEstimates(t, expect, fmt.Sprint("queue ", q), byQueue[simulation.ID(q)])
				}
			})
		})
	}
}

// measureEstimates adds the figures of the estimates of one queue. DESIGN.md quotes them.
func measureEstimates(t *testing.T, expect seedtest.Expect, queue string, all []simulation.Estimate) {
	t.Helper()
	if len(all) < 50 {
		t.Fatalf("%s: only %d customers got an estimate", queue, len(all))
	}
	var waits, widths []time.Duration
	inside := 0
	for _, e := range all {
		waits, widths = append(waits, e.Wait), append(widths, e.High-e.Low)
		if e.Holds() {
			inside++
		}
	}
	slices.Sort(waits)
	slices.Sort(widths)
	expect(queue+", in the range", float64(inside)/float64(len(all)), 0.75, 0.85)
	t.Logf("%s: %d waits, median %.0f s, median width %.0f s",
		queue, len(all), waits[len(all)/2].Seconds(), widths[len(all)/2].Seconds())
}
