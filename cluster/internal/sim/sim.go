// Package sim gives the simulations of cluster/ their two flags and their seeded rounds. Every test package under
// cluster/ imports it, so that `go test ./cluster/... -sim.rounds=N -sim.seed=S` is understood by all of them. Only
// tests may import it.
package sim

import (
	"flag"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"testing"

	"parley/internal/testlevel"
)

// fixedSeed stands for seed 0: the everyday run plays the same rounds every day, so that what goes red is the change.
const fixedSeed = 20_000

// enoughFailures ends a series: by then the first seeds say all there is to say.
const enoughFailures = 3

var (
	roundsFlag = flag.Int("sim.rounds", testlevel.RaceSize(3, testlevel.Size(50, 400)), "rounds each simulation plays")
	seedFlag   = flag.Uint64("sim.seed", 0, "seed of the first round, the next ones count up; 0: a fixed one")
)

// Rounds is the value of -sim.rounds, at least 1. Read it inside of tests only: flags are parsed by then.
func Rounds() int { return max(1, *roundsFlag) }

// RoundsOr is what a simulation with rounds of another weight plays: n, but Rounds in the proofs or if -sim.rounds was given.
func RoundsOr(n int) int {
	given := testlevel.Proofs
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == "sim.rounds" })
	if given {
		return Rounds()
	}
	return n
}

// Seed is the seed of the first round, never 0.
func Seed() uint64 {
	if *seedFlag == 0 {
		return fixedSeed
	}
	return *seedFlag
}

// Rand returns the dice of one round. The same seed and name throw the same; what throws for its own sake (the network,
// the load, the disk) takes a name of its own, so that one more throw in one of them leaves the others as they were.
func Rand(seed uint64, name string) *rand.Rand {
	h := fnv.New64a()
	h.Write([]byte(name))
	return rand.New(rand.NewPCG(seed, h.Sum64()))
}

// Each plays rounds seeds Seed(), Seed()+1, … as sub-tests named after their seed, and says after a failure or a panic
// how to play that round alone. It stops after the third failure.
func Each(t *testing.T, rounds int, round func(t *testing.T, seed uint64)) {
	t.Helper()
	testlevel.Slow(t)
	failures := 0
	for i := range rounds {
		seed := Seed() + uint64(i)
		if !t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			ended := false
			defer func() {
				if t.Failed() || !ended && !t.Skipped() {
					fmt.Fprintf(os.Stderr, "sim: play it again with -run '^%s$' -sim.rounds=1 -sim.seed=%d\n", topName(t.Name()), seed)
				}
			}()
			round(t, seed)
			ended = true
		}) {
			failures++
		}
		if failures == enoughFailures {
			t.Fatalf("%d of the first %d rounds failed", failures, i+1)
		}
	}
}

// topName cuts the sub-test off: the seed flag chooses it.
func topName(name string) string {
	for i := len(name) - 1; i >= 0; i-- {
		if name[i] == '/' {
			return name[:i]
		}
	}
	return name
}
