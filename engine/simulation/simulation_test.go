package simulation_test

import (
	"errors"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/msg/agt"
	"parley/engine/simulation"
	"parley/internal/heap"
	"parley/internal/seedtest"
)

const handle = 6 * time.Minute

var first = simulation.ID(1) // queue or agent

func TestMain(m *testing.M) {
	heap.KeepHeadroom(time.Now) // as parley simulate does
	m.Run()
}

// poisson returns a scenario with one queue and about n measured conversations. load is the offered load per unit of capacity.
func poisson(seed uint64, agents, concurrency int, load float64, patience time.Duration, warmup, n int) simulation.Scenario {
	traffic := simulation.Traffic{PerHour: load * float64(agents*concurrency) / handle.Hours(), Handle: handle, Patience: patience,
		Exp: rand.New(rand.NewPCG(seed, 0)).ExpFloat64}
	gap := time.Duration(float64(time.Hour) / traffic.PerHour)
	sc := simulation.Uniform(1, agents, concurrency)
	sc.Warmup, sc.Until, sc.Threshold = time.Duration(warmup)*gap, time.Duration(warmup+n)*gap, 20*time.Second
	sc.Arrivals = traffic.Poisson(first, sc.Until)
	return sc
}

// run simulates a scenario and checks what holds for all of them.
func run(t testing.TB, sc simulation.Scenario) simulation.Result {
	t.Helper()
	r, err := simulation.Run(sc)
	if err != nil {
		t.Fatal(err)
	}
	if r.CapacityExceeded != 0 || r.Offered != r.Answered+r.Abandoned {
		t.Fatalf("capacity was exceeded, or a conversation was lost: %+v", r)
	}
	return r
}

// arrival returns a customer of the first queue. The times are seconds.
func arrival(at, handle, patience time.Duration) simulation.Arrival {
	return simulation.Arrival{At: at * time.Second, Queue: first, Handle: handle * time.Second, Patience: patience * time.Second}
}

func TestSmallScenarios(t *testing.T) {
	type (
		arrivals = []simulation.Arrival
		result   = simulation.Result
		waits    = simulation.Waits
	)
	for _, test := range []struct {
		name     string
		arrivals arrivals
		change   func(*simulation.Scenario)
		want     result
	}{
		{"nobody comes", nil, nil, result{}},
		{"one waits and one leaves", arrivals{arrival(0, 60, 0), arrival(10, 60, 5), arrival(40, 40, 0), arrival(150, 50, 1)}, nil,
			result{Offered: 4, Answered: 3, Abandoned: 1, Wait: waits{Mean: 20.0 / 3, P90: 20, P99: 20, Max: 20}, WaitedShare: 0.5, ServiceLevel: 0.75, Occupancy: 0.75}},
		{"the warm-up and the time after the end are not measured", arrivals{arrival(0, 60, 0), arrival(30, 10, 0), arrival(130, 10, 0)},
			func(sc *simulation.Scenario) { sc.Warmup, sc.Until = 20*time.Second, 120*time.Second },
			result{Offered: 1, Answered: 1, Wait: waits{30, 30, 30, 30, 30}, WaitedShare: 1, Occupancy: 0.5}},
		{"two conversations at once occupy an agent once", arrivals{arrival(0, 50, 0), arrival(0, 50, 0), arrival(75, 25, 0)},
			func(sc *simulation.Scenario) { sc.Config.Settings.Limit = 2 },
			result{Offered: 3, Answered: 3, ServiceLevel: 1, Occupancy: 0.75}},
		{"a break is not idle time", arrivals{arrival(10, 60, 0)},
			func(sc *simulation.Scenario) {
				sc.Presence = []simulation.PresenceChange{{Agent: first, Presence: agt.Presence_BREAK}, {At: time.Minute, Agent: first, Presence: agt.Presence_ACCEPTING}}
			},
			result{Offered: 1, Answered: 1, Wait: waits{50, 50, 50, 50, 50}, WaitedShare: 1, Occupancy: 1}},
		{"the longest wait of the queue ends a conversation", arrivals{arrival(0, 600, 0), arrival(1, 60, 0)},
			func(sc *simulation.Scenario) { sc.Config.Queues[first].MaxWaitMs = 30_000 },
			result{Offered: 2, Answered: 1, Abandoned: 1, WaitedShare: 0.5, ServiceLevel: 0.5, Occupancy: 1}},
		{"a resolved conversation closes later", arrivals{arrival(0, 60, 0), arrival(60, 60, 0)},
			func(sc *simulation.Scenario) { sc.Config.Inboxes[sc.Inbox].Style = centre.Style_LIVE_RETURN },
			result{Offered: 2, Answered: 2, ServiceLevel: 1, Occupancy: 1}},
		{"the priority of a queue counts", arrivals{arrival(0, 60, 0), arrival(0, 30, 0), {At: 50 * time.Second, Queue: simulation.ID(2), Handle: 20 * time.Second}},
			func(sc *simulation.Scenario) { sc.Config.Queues[simulation.ID(2)].Priority = 1 },
			result{Offered: 3, Answered: 3, Wait: waits{30, 10, 80, 80, 80}, WaitedShare: 2.0 / 3, ServiceLevel: 2.0 / 3, Occupancy: 1}},
	} {
		t.Run(test.name, func(t *testing.T) {
			sc := simulation.Uniform(2, 1, 1)
			sc.Arrivals, sc.Threshold = slices.Values(test.arrivals), 20*time.Second
			if test.change != nil {
				test.change(&sc)
			}
			got := run(t, sc)
			if got.ETA = (simulation.ETA{}); got != test.want {
				t.Errorf("got  %+v\nwant %+v", got, test.want)
			}
		})
	}
}

// The waits in one first-come, first-served queue follow from the arrivals alone (the recursion of Kiefer and Wolfowitz). Unlike a
// confidence interval, this comparison finds an error of one millisecond.
func TestWaitsAreThoseOfOneLine(t *testing.T) {
	const agents, concurrency = 4, 3
	sc := poisson(seedtest.First(), agents, concurrency, 1, 10*time.Minute, 0, 5000)
	arrivals := slices.Collect(sc.Arrivals)
	sc.Arrivals = slices.Values(arrivals)
	sc.Config.Queues[first].FirstReplyMs = 60_000 // a conversation without a reply would be offered to a second agent
	free := make([]int64, agents*concurrency)     // time from which each slot is free
	var answered, sum int64
	for _, a := range arrivals {
		slices.Sort(free)
		at := a.At.Milliseconds()
		if wait := max(0, free[0]-at); wait <= a.Patience.Milliseconds() {
			free[0] = at + wait + a.Handle.Milliseconds()
			answered, sum = answered+1, sum+wait
		}
	}
	r := run(t, sc)
	if got := int64(math.Round(r.Wait.Mean * 1000 * float64(r.Answered))); int64(r.Answered) != answered || got != sum {
		t.Errorf("%d were answered and waited %d ms, want %d and %d ms", r.Answered, got, answered, sum)
	}
}

func TestSameSeedSameResult(t *testing.T) {
	of := func(seed uint64) simulation.Result { return run(t, poisson(seed, 5, 2, 1, handle, 100, 1000)) }
	if a, again, b := of(1), of(1), of(2); a != again || a == b {
		t.Errorf("seed 1: %+v\nagain:  %+v\nseed 2: %+v", a, again, b)
	}
}

// The planted defect is a limit that rises after the simulation has read it.
func TestExceededCapacityIsFound(t *testing.T) {
	sc := simulation.Uniform(1, 1, 1)
	sc.Arrivals = func(yield func(simulation.Arrival) bool) {
		sc.Config.Settings.Limit = 2
		_ = yield(arrival(0, 60, 0)) && yield(arrival(1, 60, 0))
	}
	if r, err := simulation.Run(sc); err != nil || r.CapacityExceeded != 1 {
		t.Errorf("capacity was exceeded %d times, want once; error %v", r.CapacityExceeded, err)
	}
}

func TestErrors(t *testing.T) {
	sc := simulation.Uniform(1, 1, 1)
	sc.Arrivals = slices.Values([]simulation.Arrival{arrival(2, 1, 0), arrival(1, 1, 0)})
	if _, err := simulation.Run(sc); !errors.Is(err, simulation.ErrUnsorted) {
		t.Errorf("unsorted arrivals: %v", err)
	}
	sc.Arrivals = slices.Values([]simulation.Arrival{{Queue: simulation.ID(2)}})
	if _, err := simulation.Run(sc); err == nil {
		t.Error("an unknown queue is accepted")
	}
	stop := errors.New("stop")
	sc = poisson(1, 5, 1, 0.5, 0, 0, 1_000_000)
	sc.Progress = func(time.Duration) error { return stop }
	if _, err := simulation.Run(sc); !errors.Is(err, stop) {
		t.Errorf("stopped by Progress: %v", err)
	}
}

// The customers' patience ends long after the run, so a timer that stayed would keep its conversation in memory.
func TestFinishedConversationsAreForgotten(t *testing.T) {
	const from, to = 3000, 11_000
	sc := poisson(1, 5, 1, 0.8, 5000*time.Hour, 0, 2*to)
	var used []int64
	all := sc.Arrivals
	sc.Arrivals = func(yield func(simulation.Arrival) bool) {
		n := 0
		for a := range all {
			if n++; n == from || n == to {
				var m runtime.MemStats
				runtime.GC()
				runtime.ReadMemStats(&m)
				used = append(used, int64(m.HeapAlloc))
			}
			if n == to || !yield(a) {
				return
			}
		}
	}
	run(t, sc)
	if each := (used[1] - used[0]) / (to - from); each > 24 {
		t.Errorf("%d bytes stay for each conversation; its wait needs 8", each)
	}
}

// One operation is one conversation.
func BenchmarkRun(b *testing.B) {
	for _, c := range []struct {
		name     string
		agents   int
		load     float64
		patience time.Duration
	}{{"agents=20", 20, 0.85, 0}, {"agents=1000", 1000, 0.99, 0}, {"overload", 1000, 3, time.Hour}} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			r := run(b, poisson(1, c.agents, 1, c.load, c.patience, 0, b.N))
			b.ReportMetric(float64(r.Offered)/b.Elapsed().Seconds(), "conversations/s")
		})
	}
}
