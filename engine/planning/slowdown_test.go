package planning_test

import (
	"math"
	"math/rand/v2"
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
	p := slowedHistory(t, withLimit(2), hours, all, slowdown)
	before := p.Actual(withLimit(2)).Total.MeanHandle().Seconds()
	for limit, factor := range map[int32][2]float64{1: {0.75, 0.9}, 20: {1.5, 4}} {
		c := withLimit(limit)
		got, want := replay(t, p, c).Total.MeanHandle().Seconds(), slowedHistory(t, c, hours, all, slowdown).Actual(c).Total.MeanHandle().Seconds()
		t.Logf("limit %d: chats take %.0f s, really %.0f s, before %.0f s", limit, got, want, before)
		if math.Abs(got/want-1) > 0.1 || got < before*factor[0] || got > before*factor[1] {
			t.Errorf("limit %d: the prediction is wrong, or the change has no effect", limit)
		}
	}
}

// The formula assumes that chats are spread evenly, and that wrap-ups vary as handle times do. The simulation assumes neither. It runs the
// highest rate for which the formula asks for a team, at which the service level should be the target. The teams are small,
// because the service level of a large one varies by several points even between runs of 100,000 chats.
func TestStaffingAgreesWithTheSimulation(t *testing.T) {
	testlevel.CI(t)
	for _, test := range []struct {
		agents   int
		staffing planning.Staffing
	}{
		{5, planning.Staffing{Concurrency: 3, Slowdown: planning.UsualSlowdown}},
		{3, planning.Staffing{Concurrency: 4, Slowdown: 0.3, WrapUp: 2 * time.Minute}},
		{6, planning.Staffing{Concurrency: 1, WrapUp: time.Minute}},
		{2, planning.Staffing{Concurrency: 10, Slowdown: planning.UsualSlowdown}},
	}[:testlevel.Size(2, 4)] {
		s := test.staffing
		s.Handle, s.Within, s.Target = 6*time.Minute, 20*time.Second, 0.8
		traffic := simulation.Traffic{PerHour: 1, Handle: s.Handle, Exp: rand.New(rand.NewPCG(1, 0)).ExpFloat64}
		for s.Agents(traffic.PerHour*1.001) <= test.agents {
			traffic.PerHour *= 1.001
		}
		sc := simulation.Uniform(1, test.agents, s.Concurrency)
		sc.Config.Queue(simulation.ID(1)).WrapUpMs = s.WrapUp.Milliseconds()
		sc.Arrivals = traffic.Poisson(simulation.ID(1), time.Duration(float64(testlevel.Size(20_000, 100_000))/traffic.PerHour*float64(time.Hour)))
		sc.Slowdown, sc.Threshold = s.Slowdown, s.Within
		r, err := simulation.Run(sc)
		t.Logf("%+v: service level %.3f at %.1f chats an hour", test, r.ServiceLevel, traffic.PerHour)
		if err != nil || math.Abs(r.ServiceLevel-s.Target) > 0.04 {
			t.Errorf("the difference is too large, or: %v", err)
		}
	}
}
