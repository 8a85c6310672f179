package simulation_test

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"parley/engine/msg/agt"
	"parley/engine/simulation"
	"parley/internal/testlevel"
)

// centreDay describes a centre whose arrivals follow a daily curve. Its shifts follow the curve only roughly, and each agent has a
// break of 15 minutes in every two hours.
type centreDay struct {
	name                string
	agents, concurrency int
	peak                float64 // load at noon, if all agents were at work
	patience            time.Duration
}

// curve returns the arrival rate as a share of that at noon.
func curve(at time.Duration) float64 { return 0.6 - 0.4*math.Cos(2*math.Pi*at.Hours()/24) }

// scenario returns whole days with at least n expected conversations.
func (c centreDay) scenario(seed uint64, n int) simulation.Scenario {
	const day, shift, pause = 24 * time.Hour, 2 * time.Hour, 15 * time.Minute
	random := rand.New(rand.NewPCG(seed, 0))
	traffic := simulation.Traffic{PerHour: c.peak * float64(c.agents*c.concurrency) / handle.Hours(), Handle: handle, Patience: c.patience, Exp: random.ExpFloat64}
	sc := simulation.Uniform(1, c.agents, c.concurrency)
	sc.Until = time.Duration(math.Ceil(float64(n)/(traffic.PerHour*0.6*24))) * day
	for from := time.Duration(0); from < sc.Until; from += shift {
		for i := range c.agents {
			set := func(at time.Duration, p agt.Presence) {
				sc.Presence = append(sc.Presence, simulation.PresenceChange{At: at, Agent: simulation.ID(i + 1), Presence: p})
			}
			if float64(i) >= float64(c.agents)*(0.1+0.9*curve(from+shift/2)) {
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
		for a := range traffic.Poisson(first, sc.Until) {
			if random.Float64() < curve(a.At) && !yield(a) {
				return
			}
		}
	}
	return sc
}

// The constants of queue.WaitRange were fitted to runs with other seeds.
func TestMostWaitsAreInTheEstimatedRange(t *testing.T) {
	testlevel.Slow(t)
	for i, c := range []centreDay{
		{"small", 5, 1, 0.9, 10 * time.Minute},
		{"impatient customers", 20, 1, 1, 2 * time.Minute},
		{"patient customers", 20, 1, 1, 30 * time.Minute},
		{"three at once", 10, 3, 1, 10 * time.Minute},
		{"large", 80, 1, 1, 5 * time.Minute},
		{"understaffed", 20, 1, 1.3, 15 * time.Minute},
		{"nobody leaves", 20, 1, 0.85, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := run(t, c.scenario(uint64(i), testlevel.Size(8000, 50_000)))
			t.Logf("%.3f of %d waits; %d of %d customers left", r.ETA.Inside80, r.ETA.Asked, r.Abandoned, r.Offered)
			if r.ETA.Asked < 1000 || r.ETA.Inside80 < 0.75 || r.ETA.Inside80 > 0.85 {
				t.Error("want 0.75 to 0.85 of at least 1000 waits")
			}
		})
	}
}
