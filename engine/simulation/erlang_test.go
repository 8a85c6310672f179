package simulation_test

import (
	"fmt"
	"math"
	"testing"
	"time"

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

// Consecutive waits are correlated, so the confidence intervals are those of independent replications. The nearer the load is to 1,
// the longer the queue takes to forget its past, and the longer the replications and their warm-up are.
func TestAgreesWithErlang(t *testing.T) {
	testlevel.CI(t)
	const (
		agents       = 10
		replications = 10
		student      = 3.250 // two-sided 99 % quantile for 9 degrees of freedom
	)
	for i, test := range []struct {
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
			var runs []figures
			for j := range replications {
				r := run(t, poisson(uint64(100*i+j), agents, 1, test.load, test.patience, test.warmup, testlevel.Size(test.n, 5*test.n)))
				runs = append(runs, figures{r.Wait.Mean, r.ServiceLevel, r.WaitedShare, float64(r.Abandoned) / float64(r.Offered), r.Occupancy})
			}
			theory := erlangC(agents, test.load, 20*time.Second)
			if test.patience > 0 {
				theory = erlangA(agents, test.load, test.patience, 20*time.Second)
			}
			check := func(name string, of func(figures) float64) {
				var mean, squares float64
				for _, r := range runs {
					mean += of(r) / replications
				}
				for _, r := range runs {
					squares += (of(r) - mean) * (of(r) - mean)
				}
				half := student * math.Sqrt(squares/(replications-1)/replications)
				t.Logf("%s: %.4f ± %.4f, in theory %.4f", name, mean, half, of(theory))
				if math.Abs(mean-of(theory)) > half {
					t.Errorf("%s is outside the confidence interval", name)
				}
			}
			check("mean wait", func(f figures) float64 { return f.wait })
			check("service level", func(f figures) float64 { return f.serviceLevel })
			check("waited", func(f figures) float64 { return f.waited })
			check("abandoned", func(f figures) float64 { return f.abandoned })
			check("occupancy", func(f figures) float64 { return f.occupancy })
		})
	}
}
