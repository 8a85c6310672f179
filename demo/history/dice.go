package history

import (
	"math/rand/v2"
	"time"
)

// dice is a sequence of random numbers that is the same at every start.
type dice struct{ *rand.Rand }

// Shifts and arrivals are planned in advance. Each has a stream of its own, so that a longer history does not change
// what happens on the earlier days.
const (
	visitStream = iota
	shiftStream
	arrivalStream
)

func newDice(stream uint64) dice { return dice{rand.New(rand.NewPCG(1, stream))} }

// between returns a random duration.
func (d dice) between(least, most time.Duration) time.Duration {
	return least + time.Duration(d.Int64N(int64(most-least)))
}

// chance reports true in so many percent of the calls.
func (d dice) chance(percent int) bool { return d.IntN(100) < percent }

func pick[T any](d dice, all []T) T { return all[d.IntN(len(all))] }
