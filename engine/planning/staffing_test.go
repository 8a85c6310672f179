package planning_test

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"parley/engine/planning"
	"parley/internal/testlevel"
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

func TestStaffingAgreesWithErlangC(t *testing.T) {
	testlevel.CI(t)
	for _, test := range []struct {
		name     string
		staffing planning.Staffing
		perHour  []float64
	}{
		{"a small team", planning.Staffing{Concurrency: 2, Within: time.Minute, Target: 0.9}, []float64{2, 12}},
		{"80/20", planning.Staffing{Concurrency: 1, Within: 20 * time.Second, Target: 0.8}, []float64{170, 220}},
		{"95/60 with three at once", planning.Staffing{Concurrency: 3, Within: time.Minute, Target: 0.95}, []float64{2, 20, 1200}},
		{"beyond the largest simulated team", planning.Staffing{Concurrency: 4, Within: 20 * time.Second, Target: 0.8}, []float64{5000, 100_000}},
	}[:testlevel.Size(2, 4)] {
		t.Run(test.name, func(t *testing.T) {
			s := &test.staffing
			s.Handle, s.Random = 6*time.Minute, rand.New(rand.NewPCG(1, 0))
			for _, rate := range test.perHour {
				got, err := s.Agents(rate)
				want := erlangAgents(s, rate)
				t.Logf("%v an hour: %d agents, by Erlang C %d", rate, got, want)
				if err != nil || math.Abs(float64(got-want)) > max(min(1, float64(want/10)), 0.05*float64(want)) {
					t.Errorf("the difference is too large, or: %v", err)
				}
			}
		})
	}
}

// One agent would be busy for 10 % of the time without wrap-up, and for 30 % with it.
func TestStaffingCountsWrapUp(t *testing.T) {
	testlevel.Slow(t)
	s := &planning.Staffing{Concurrency: 1, Handle: time.Minute, WrapUp: 2 * time.Minute, Target: 0.8, Random: rand.New(rand.NewPCG(1, 0))}
	if got, err := s.Agents(6); got != 2 || err != nil {
		t.Errorf("%d agents, %v", got, err)
	}
}

func TestForecast(t *testing.T) {
	at := func(day, hour, minute int) time.Time { return time.Date(2026, 1, day, hour, minute, 0, 0, time.UTC) } // the 5th is a Monday
	f := planning.NewForecast([]planning.Count{{at(5, 9, 30), 4}, {at(6, 9, 30), 11}, {at(6, 10, 0), 0}, {at(12, 9, 30), 3}})
	for _, test := range []struct {
		name string
		from time.Time
		want float64
	}{
		{"the mean of two Mondays", at(19, 9, 30), 3.5},
		{"no chats", at(20, 10, 0), 0},
		{"a weekday without history has the mean of the others", at(21, 9, 30), 6},
		{"a time without history", at(19, 3, 0), 0},
	} {
		if got := f.Chats(test.from); got != test.want {
			t.Errorf("%s: %v, want %v", test.name, got, test.want)
		}
	}
}
