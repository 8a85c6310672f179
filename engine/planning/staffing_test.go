package planning_test

import (
	"math"
	"testing"
	"time"

	"parley/engine/planning"
)

// erlangAgents returns the agents that Erlang C asks for.
func erlangAgents(s *planning.Staffing, perHour float64) int {
	load, blocked := perHour*s.Handle.Hours(), 1.0
	for slots := 1.0; ; slots++ {
		blocked = load * blocked / (slots + load*blocked)
		waited := blocked / (1 - load/slots*(1-blocked))
		if slots > load && 1-waited*math.Exp(-(slots-load)*s.Within.Seconds()/s.Handle.Seconds()) >= s.Target {
			return int(math.Ceil(slots / float64(s.Concurrency)))
		}
	}
}

func TestStaffingEqualsErlangC(t *testing.T) {
	for _, s := range []planning.Staffing{
		{Concurrency: 1, Target: 0.5},
		{Concurrency: 1, Within: 20 * time.Second, Target: 0.8, Slowdown: planning.UsualSlowdown},
		{Concurrency: 2, Within: time.Minute, Target: 0.9, PastConcurrency: 2},
		{Concurrency: 3, Within: time.Hour, Target: 0.95},
		{Concurrency: 200, Within: time.Second, Target: 0.99},
	} {
		s.Handle = 6 * time.Minute
		for rate := 0.02; rate < 200_000; rate *= 1.37 {
			if got, want := s.Agents(rate), erlangAgents(&s, rate); got != want {
				t.Errorf("%+v at %v an hour: %d agents, want %d", s, rate, got, want)
			}
		}
	}
}

func TestStaffing(t *testing.T) {
	for _, test := range []struct {
		name     string
		staffing planning.Staffing
		perHour  float64
		want     int
	}{
		{"no chats", planning.Staffing{}, 0, 0},
		{"few chats", planning.Staffing{}, 0.02, 1},
		{"10 in a half hour", planning.Staffing{}, 20, 6},
		{"30 in a half hour", planning.Staffing{}, 60, 14},
		{"40 in a half hour", planning.Staffing{}, 80, 17},
		{"500 erlangs", planning.Staffing{}, 3000, 511},
		{"wrap-up is work", planning.Staffing{WrapUp: 10 * time.Minute}, 1500, 515},
		{"500 erlangs are 80 % of 625", planning.Staffing{MaxOccupancy: 0.8}, 3000, 625},
		{"an occupancy that the target keeps anyway", planning.Staffing{MaxOccupancy: 0.85}, 20, 6},
		{"four at once", planning.Staffing{Concurrency: 4}, 3000, 128},
		{"500 erlangs are 80 % of 625 slots", planning.Staffing{Concurrency: 4, MaxOccupancy: 0.8}, 3000, 157},
		{"four are worth 2.9", planning.Staffing{Concurrency: 4, Slowdown: planning.UsualSlowdown}, 3000, 177},
		{"the history already had four", planning.Staffing{Concurrency: 4, Slowdown: planning.UsualSlowdown, PastConcurrency: 4}, 3000, 128},
		{"twenty are worth 5.8", planning.Staffing{Concurrency: 20, Slowdown: planning.UsualSlowdown}, 3000, 88},
		{"one at a time is faster than the history", planning.Staffing{Slowdown: 0.5, PastConcurrency: 3}, 6000, 507},
	} {
		s := test.staffing
		s.Concurrency, s.Handle, s.Within, s.Target = max(1, s.Concurrency), 10*time.Minute, time.Minute, 0.8
		if got := s.Agents(test.perHour); got != test.want {
			t.Errorf("%s: %d agents, want %d", test.name, got, test.want)
		}
	}
}

func BenchmarkStaffing(b *testing.B) {
	s := planning.Staffing{Concurrency: 4, Handle: 10 * time.Minute, Within: time.Minute, Target: 0.8, Slowdown: planning.UsualSlowdown}
	for b.Loop() {
		b.ReportMetric(float64(s.Agents(86_000)), "agents")
	}
}
