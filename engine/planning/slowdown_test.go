package planning_test

import (
	"iter"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/planning"
	"parley/engine/simulation"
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
	const hours, slowdown = 24, 0.3
	p := slowedHistory(t, historySeed, withLimit(2), hours, all, slowdown)
	before := p.Actual(withLimit(2)).Total.MeanHandle().Seconds()
	for limit, factor := range map[int32][2]float64{1: {0.75, 0.9}, 20: {1.5, 4}} {
		c := withLimit(limit)
		got, want := replay(t, p, c).Total.MeanHandle().Seconds(), slowedHistory(t, historySeed, c, hours, all, slowdown).Actual(c).Total.MeanHandle().Seconds()
		t.Logf("limit %d: chats take %.0f s, really %.0f s, before %.0f s", limit, got, want, before)
		if math.Abs(got/want-1) > 0.1 || got < before*factor[0] || got > before*factor[1] {
			t.Errorf("limit %d: the prediction is wrong, or the change has no effect", limit)
		}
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
		first := func(chats int) iter.Seq[simulation.Arrival] {
			traffic := simulation.Traffic{PerHour: perHour, Handle: s.Handle, Exp: rand.New(rand.NewPCG(1, 0)).ExpFloat64}
			return traffic.Poisson(simulation.ID(1), time.Duration(float64(chats)/perHour*float64(time.Hour)))
		}
		sc, chats := simulation.Uniform(1, test.agents, s.Concurrency), testlevel.Size(20_000, 100_000)
		sc.Config.Queue(simulation.ID(1)).WrapUpMs = s.WrapUp.Milliseconds()
		sc.Arrivals, sc.Slowdown, sc.Threshold = first(chats), s.Slowdown, s.Within
		r, err := simulation.Run(sc)
		luck, tolerance := 0.0, 0.04
		if s.WrapUp == 0 {
			luck, tolerance = evenTeam(s, test.agents, first(chats))-evenTeam(s, test.agents, first(5_000_000)), 0.015
		}
		t.Logf("%+v: service level %.3f at %.1f chats an hour; %.3f before the correction", test, r.ServiceLevel-luck, perHour, r.ServiceLevel)
		if err != nil || math.Abs(r.ServiceLevel-luck-s.Target) > tolerance {
			t.Errorf("the difference is too large, or: %v", err)
		}
	}
}
