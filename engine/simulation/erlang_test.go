package simulation_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"parley/internal/seedtest"
	"parley/internal/testlevel"
)

// figures are the results that queueing theory predicts. The wait is in seconds.
type figures struct{ wait, serviceLevel, waited, abandoned, occupancy float64 }

// erlangB returns the probability that all n agents are busy if nobody waits. a is the offered load in erlangs.
func erlangB(n int, a float64) float64 {
	b := 1.0
	for i := 1; i <= n; i++ {
		b = a * b / (float64(i) + a*b)
	}
	return b
}

// erlangC returns the figures of the M/M/n queue.
func erlangC(n int, load float64, threshold time.Duration) figures {
	b := erlangB(n, load*float64(n))
	waited, drain := b/(1-load*(1-b)), float64(n)*(1-load)/handle.Seconds()
	return figures{wait: waited / drain, serviceLevel: 1 - waited*math.Exp(-drain*threshold.Seconds()), waited: waited, occupancy: load}
}

// erlangA returns the figures of the M/M/n+M queue. It integrates the density of the wait of a customer who would never leave
// (Baccelli and Hebuterne, 1981), relative to the probability that an agent is free.
func erlangA(n int, load float64, patience, threshold time.Duration) figures {
	const step = 0.01 // seconds
	a := load * float64(n)
	arrive, serve, leave := a/handle.Seconds(), float64(n)/handle.Seconds(), 1/patience.Seconds()
	lastFree := erlangB(n-1, a)
	all, answered, inTime, wait := 1.0, 1.0, 1.0, 0.0
	for x := step / 2; x < 20*patience.Seconds(); x += step {
		stays := math.Exp(-leave * x)
		p := lastFree * arrive * math.Exp(arrive*(1-stays)/leave-serve*x) * step
		all, answered, wait = all+p, answered+p*stays, wait+x*p*stays
		if x < threshold.Seconds() {
			inTime += p * stays
		}
	}
	return figures{wait: wait / answered, serviceLevel: inTime / all, waited: 1 - 1/all, abandoned: 1 - answered/all, occupancy: load * answered / all}
}

// The error of a run is random, so the theory must lie between the 15 % and the 85 % quantile of many
// runs. The margin allows for chance, and for the skew of a short run: its mean wait is more often below
// the true mean than above it. The nearer the load is to 1, the longer the queue takes to forget its past,
// and the longer the runs and their warm-up are.
func TestAgreesWithErlang(t *testing.T) {
	testlevel.CI(t)
	const agents, seeds = 10, 41
	for _, test := range []struct {
		load      float64
		patience  time.Duration
		warmup, n int
	}{
		{0.7, 0, 100, 1000},
		{0.85, 0, 300, 2000},
		{0.95, 0, 1500, 6000},
		{0.85, 3 * time.Minute, 100, 1000},
		{1.2, 10 * time.Minute, 100, 1000},
	} {
		t.Run(fmt.Sprintf("load %v, patience %v", test.load, test.patience), func(t *testing.T) {
			t.Parallel()
			theory := erlangC(agents, test.load, 20*time.Second)
			if test.patience > 0 {
				theory = erlangA(agents, test.load, test.patience, 20*time.Second)
			}
			n := testlevel.Size(test.n, 2*test.n)
			differences := seedtest.Measure(seeds, func(seed uint64, s seedtest.Samples) {
				r := run(t, poisson(seed, agents, 1, test.load, test.patience, test.warmup, n))
				s.Add("mean wait", r.Wait.Mean-theory.wait)
				s.Add("service level", r.ServiceLevel-theory.serviceLevel)
				s.Add("waited", r.WaitedShare-theory.waited)
				s.Add("abandoned", float64(r.Abandoned)/float64(r.Offered)-theory.abandoned)
				s.Add("occupancy", r.Occupancy-theory.occupancy)
			})
			differences.Check(t, 0.15, math.Inf(-1), 0)
			differences.Check(t, 0.85, 0, math.Inf(1))
		})
	}
}
