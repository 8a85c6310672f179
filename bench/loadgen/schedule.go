package loadgen

import (
	"iter"
	"math/rand/v2"
	"slices"
	"time"
)

// segment is a period in which the arrivals a second change evenly.
type segment struct{ seconds, from, to float64 }

func (s segment) rateAt(second float64) float64 { return s.from + (s.to-s.from)*second/s.seconds }

// schedule is the rate of arrivals over a whole run.
type schedule []segment

// newSchedule returns the part of the stages that one generator plays. day has the rates of the copied half hours.
func newSchedule(stages []Stage, day []float64, share float64) (all schedule) {
	var last float64
	for _, stage := range stages {
		seconds, rate := stage.Duration.Seconds(), stage.Rate*share
		switch stage.Rate {
		case sameRate:
			rate = last
		case peakRate:
			rate = slices.Max(day) * share
		}
		switch stage.Kind {
		case ramp:
			all = append(all, segment{seconds, last, rate})
		case replay:
			for _, past := range day {
				rate = past * share
				all = append(all, segment{seconds / float64(len(day)), rate, rate})
			}
		default:
			all = append(all, segment{seconds, rate, rate})
		}
		if stage.Kind != spike {
			last = rate
		}
	}
	return all
}

func (all schedule) duration() time.Duration {
	var seconds float64
	for _, s := range all {
		seconds += s.seconds
	}
	return time.Duration(seconds * float64(time.Second)).Round(time.Millisecond)
}

// until returns the expected number of arrivals before a second of the run.
func (all schedule) until(second float64) (sum float64) {
	for _, s := range all {
		part := max(0, min(second, s.seconds))
		sum += part * (s.from + s.rateAt(part)) / 2
		second -= s.seconds
	}
	return sum
}

// most returns the highest expected number of arrivals in a period of that length.
func (all schedule) most(period time.Duration) (most float64) {
	const steps = 2000
	whole := all.duration().Seconds()
	for i := range steps + 1 {
		end := whole * float64(i) / steps
		most = max(most, all.until(end)-all.until(end-period.Seconds()))
	}
	return most
}

// arrivals returns the times of a Poisson process, from the beginning of the run. It draws them at the highest rate of a
// segment, and drops some where the rate is lower.
func (all schedule) arrivals(chance *rand.Rand) iter.Seq[time.Duration] {
	return func(yield func(time.Duration) bool) {
		var begin float64
		for _, s := range all {
			highest := max(s.from, s.to)
			for at := chance.ExpFloat64() / highest; at < s.seconds; at += chance.ExpFloat64() / highest {
				comes := chance.Float64()*highest < s.rateAt(at)
				if comes && !yield(time.Duration((begin+at)*float64(time.Second))) {
					return
				}
			}
			begin += s.seconds
		}
	}
}
