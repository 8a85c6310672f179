package simulation

import (
	"iter"
	"math"
	"time"

	"parley/engine/id"
)

// Traffic describes customers whose times are exponentially distributed. The means must be at most a year, so that no time overflows.
type Traffic struct {
	PerHour  float64
	Handle   time.Duration  // mean
	Patience time.Duration  // mean; zero = nobody leaves
	Exp      func() float64 // returns exponentially distributed numbers with mean 1, as ExpFloat64 of a seeded generator does
}

// Customer returns an arrival with a random handle time and patience. It always draws both, so that scenarios with the same seed have
// the same customers.
func (t Traffic) Customer(at time.Duration, queue id.ID) Arrival {
	// A patience is rounded up, because zero would mean that the customer never leaves.
	return Arrival{At: at, Queue: queue, Handle: time.Duration(t.Exp() * float64(t.Handle)), Patience: time.Duration(math.Ceil(t.Exp() * float64(t.Patience)))}
}

// Poisson returns the arrivals of a Poisson process in one queue, up to a time.
func (t Traffic) Poisson(queue id.ID, until time.Duration) iter.Seq[Arrival] {
	return func(yield func(Arrival) bool) {
		for at := 0.0; ; {
			at += t.Exp() / t.PerHour * float64(time.Hour)
			if at >= float64(until) || !yield(t.Customer(time.Duration(at), queue)) {
				return
			}
		}
	}
}
