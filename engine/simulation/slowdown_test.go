package simulation_test

import (
	"math"
	"slices"
	"testing"

	"parley/engine/simulation"
	"parley/internal/seedtest"
)

// waitsForOneAgent returns the waits, in seconds, for an agent whose conversations all advance at a speed that falls with their number.
func waitsForOneAgent(arrivals []simulation.Arrival, limit int, slowdown float64) (waits []float64) {
	var now float64
	var left []float64 // the work of the agent's conversations
	for len(arrivals) > 0 {
		stretch, next := 1+slowdown*float64(len(left)-1), math.Inf(1)
		if len(left) < limit {
			next = max(now, arrivals[0].At.Seconds())
		}
		if len(left) > 0 {
			next = min(next, now+slices.Min(left)*stretch)
		}
		for i := range left {
			left[i] -= (next - now) / stretch
		}
		now, left = next, slices.DeleteFunc(left, func(work float64) bool { return work < 1e-6 })
		if a := arrivals[0]; len(left) < limit && a.At.Seconds() <= now {
			waits, left, arrivals = append(waits, now-a.At.Seconds()), append(left, a.Handle.Seconds()), arrivals[1:]
		}
	}
	return waits
}

func TestSlowdownAgreesWithAModelOfOneAgent(t *testing.T) {
	for _, test := range []struct {
		limit          int
		slowdown, load float64
	}{{1, 1, 0.8}, {4, 0.13, 0.65}, {3, 1, 0.3}, {20, 0.13, 0.3}} {
		sc := poisson(seedtest.First(), 1, test.limit, test.load, 0, 0, 1000)
		arrivals := slices.Collect(sc.Arrivals)
		sc.Arrivals, sc.Slowdown = slices.Values(arrivals), test.slowdown
		waits, mean := waitsForOneAgent(arrivals, test.limit, test.slowdown), 0.0
		for _, w := range waits {
			mean += w / float64(len(waits))
		}
		// The simulation rounds each step to milliseconds.
		if got := run(t, sc).Wait; mean < 10 || math.Abs(got.Mean-mean) > 0.05 || math.Abs(got.Max-slices.Max(waits)) > 0.05 {
			t.Errorf("%+v: got %+v, want a mean of %v and at most %v", test, got, mean, slices.Max(waits))
		}
	}
}
