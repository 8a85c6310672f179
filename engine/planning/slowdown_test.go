package planning_test

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/planning"
	"parley/engine/simulation"
	"parley/internal/seedtest"
	"parley/internal/testlevel"
)

// withLimit returns a centre of two agents, who are too few for its chats unless they hold several at once.
func withLimit(limit int32) *centre.Config {
	return settings(func(c *centre.Config) {
		c.Settings.Limit = limit
		for n := 3; n <= agents; n++ {
			c.Agents[simulation.ID(n)].Limit = 0
		}
	})
}

// The history had two chats at once. Its replays are compared with what the same customers really get at other limits.
func TestReplayPredictsTheSlowdownAtAnotherLimit(t *testing.T) {
	testlevel.Slow(t)
	const slowdown = 0.3
	for _, test := range []struct {
		limit     int32
		hours     int
		low, high float64 // of the handle time, relative to the past one
	}{{1, 6, 0.75, 0.9}, {20, 16, 1.3, 1.8}} {
		t.Run(fmt.Sprint("limit ", test.limit), func(t *testing.T) {
			if test.hours > 8 {
				testlevel.CI(t)
			}
			past, c := withLimit(2), withLimit(test.limit)
			seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
				p := slowedHistory(t, seed, past, test.hours, all, slowdown)
				got, before := replay(t, p, c).Total.MeanHandle(), p.Actual(past).Total.MeanHandle()
				want := slowedHistory(t, seed, c, test.hours, all, slowdown).Actual(c).Total.MeanHandle()
				expect("handle time, relative to the real one", got.Seconds()/want.Seconds(), 0.9, 1.1)
				expect("handle time, relative to the past one", got.Seconds()/before.Seconds(), test.low, test.high)
			})
		})
	}
}

// evenTeam returns the service level of a team whose chats are always spread evenly, as the formula assumes. It has no wrap-up.
func evenTeam(s planning.Staffing, agents int, arrivals iter.Seq[simulation.Arrival]) float64 {
	speeds := []float64{1} // of each chat, by the number of chats
	for n := 1; n <= agents*s.Concurrency; n++ {
		work := func(chats int) float64 { return float64(chats) / (1 + s.Slowdown*float64(max(0, chats-1))) }
		speeds = append(speeds, (float64(n%agents)*work(n/agents+1)+float64(agents-n%agents)*work(n/agents))/float64(n))
	}
	var now, done, chats, inTime float64 // done is the work on a chat that has been there from the beginning
	var ends []float64                   // the values of done at which the chats end, sorted
	for a := range arrivals {
		at := a.At.Seconds()
		for len(ends) > 0 {
			end := now + (ends[0]-done)/speeds[len(ends)]
			if end > at && len(ends) < agents*s.Concurrency {
				break
			}
			now, done, ends = end, ends[0], ends[1:]
		}
		if now < at {
			now, done = at, done+(at-now)*speeds[len(ends)]
		}
		if chats++; now-at <= s.Within.Seconds() {
			inTime++
		}
		n, _ := slices.BinarySearch(ends, done+a.Handle.Seconds())
		ends = slices.Insert(ends, n, done+a.Handle.Seconds())
	}
	return inTime / chats
}

// The formula assumes that chats are spread evenly, and that wrap-ups vary as handle times do. The simulation assumes neither. It runs the
// highest rate for which the formula asks for a team, at which the service level should be the target.
//
// The service level of a large team varies by several points between samples that the simulation can afford. evenTeam is fast enough for a
// far larger sample, so it shows how lucky the simulated customers were, and the result is corrected by that (a control variate).
func TestStaffingAgreesWithTheSimulation(t *testing.T) {
	testlevel.CI(t)
	for _, test := range []struct {
		agents   int
		staffing planning.Staffing
	}{
		{30, planning.Staffing{Concurrency: 3, Slowdown: planning.UsualSlowdown}},
		{3, planning.Staffing{Concurrency: 4, Slowdown: 0.3, WrapUp: 2 * time.Minute}},
		{5, planning.Staffing{Concurrency: 3, Slowdown: planning.UsualSlowdown}},
		{6, planning.Staffing{Concurrency: 1, WrapUp: time.Minute}},
		{2, planning.Staffing{Concurrency: 10, Slowdown: planning.UsualSlowdown}},
	}[:testlevel.Size(3, 5)] {
		s, perHour := test.staffing, 1.0
		s.Handle, s.Within, s.Target = 6*time.Minute, 20*time.Second, 0.8
		for s.Agents(perHour*1.0001) <= test.agents {
			perHour *= 1.0001
		}
		arrivals := func(seed uint64, chats int) iter.Seq[simulation.Arrival] {
			random := rand.New(rand.NewPCG(seed, 0))
			traffic := simulation.Traffic{PerHour: perHour, Handle: s.Handle, Exp: random.ExpFloat64}
			return traffic.Poisson(simulation.ID(1), time.Duration(float64(chats)/perHour*float64(time.Hour)))
		}
		corrected, tolerance, usual := s.WrapUp == 0, 0.04, 0.0
		if corrected {
			tolerance, usual = 0.02, evenTeam(s, test.agents, arrivals(seedtest.First(), 5_000_000))
		}
		name := fmt.Sprintf("service level of %d agents with %d chats each", test.agents, s.Concurrency)
		seedtest.CheckMedians(t, testlevel.Size(5, 7), func(seed uint64, expect seedtest.Expect) {
			sc, chats := simulation.Uniform(1, test.agents, s.Concurrency), testlevel.Size(8000, 16_000)
			sc.Config.Queue(simulation.ID(1)).WrapUpMs = s.WrapUp.Milliseconds()
			sc.Arrivals, sc.Slowdown, sc.Threshold = arrivals(seed, chats), s.Slowdown, s.Within
			r, err := simulation.Run(sc)
			if err != nil {
				t.Fatal(err)
			}
			luck := 0.0
			if corrected {
				luck = evenTeam(s, test.agents, arrivals(seed, chats)) - usual
			}
			expect(name, r.ServiceLevel-luck, s.Target-tolerance, s.Target+tolerance)
		})
	}
}
