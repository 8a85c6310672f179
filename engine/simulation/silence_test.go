package simulation_test

import (
	"slices"
	"testing"

	"parley/engine/simulation"
)

// The second customer waits for the handle time of the first one and for the wrap-up, and not only until the first one counts as silent.
func TestAutoAcceptWrapUpAndSilence(t *testing.T) {
	sc := simulation.Uniform(1, 1, 1)
	q := sc.Config.Queues[first]
	q.AutoAccept, q.WrapUpMs, q.InactiveMs, q.FirstReplyMs = true, 15_000, 10_000, 0
	sc.Arrivals = slices.Values([]simulation.Arrival{arrival(0, 60, 0), arrival(0, 60, 0)})
	if r := run(t, sc); r.Answered != 2 || r.Wait.Max != 75 {
		t.Errorf("%+v", r)
	}
}
