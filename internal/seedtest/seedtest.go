// Package seedtest checks random models over many seeds.
//
// A bound on the result of one seed is either too wide to find a fault, or fails when a harmless
// change uses the random numbers in another order. A quantile of many results varies far less. With
// -first-seed, any other seeds show whether a test has passed by luck.
package seedtest

import (
	"flag"
	"iter"
	"maps"
	"math"
	"slices"
	"testing"
)

var (
	first = flag.Uint64("first-seed", 1, "the first seed of random models")
	count = flag.Int("seeds", 0, "the number of seeds of each measurement; 0: as the test says")
)

// First returns the seed for a test that holds with any one seed.
func First() uint64 { return *first }

// Seeds returns n consecutive seeds, for a test that holds with each of them.
func Seeds(n int) iter.Seq[uint64] {
	if *count > 0 {
		n = *count
	}
	return func(yield func(uint64) bool) {
		for i := range uint64(n) {
			if !yield(*first + i) {
				return
			}
		}
	}
}

// Samples has the values of each figure, one for each seed.
type Samples map[string][]float64

// Measure calls run with n consecutive seeds, and returns the values that it has added.
func Measure(n int, run func(seed uint64, s Samples)) Samples {
	s := Samples{}
	for seed := range Seeds(n) {
		run(seed, s)
	}
	return s
}

// Add adds a value of a figure.
func (s Samples) Add(figure string, value float64) { s[figure] = append(s[figure], value) }

// Check fails the test unless the quantile q of each figure is between low and high. A figure with a
// value that is not a number fails too.
func (s Samples) Check(t testing.TB, q, low, high float64) {
	t.Helper()
	if len(s) == 0 {
		t.Error("nothing was measured")
	}
	for _, figure := range slices.Sorted(maps.Keys(s)) {
		sorted := slices.Sorted(slices.Values(s[figure])) // NaN comes first
		got := sorted[max(0, int(math.Ceil(q*float64(len(sorted))))-1)]
		report := t.Logf
		if got < low || got > high || math.IsNaN(sorted[0]) {
			report = t.Errorf
		}
		report("%s: quantile %v is %.3g, want %.3g to %.3g; by seed: %.3g", figure, q, got, low, high, s[figure])
	}
}

// Expect adds a value of a figure whose median must be between low and high.
type Expect func(figure string, value, low, high float64)

// CheckMedians calls run with n consecutive seeds, and checks the median of each figure. Unlike Check, it
// has other bounds for each figure.
func CheckMedians(t testing.TB, n int, run func(seed uint64, expect Expect)) {
	t.Helper()
	bounds := map[string][2]float64{}
	samples := Measure(n, func(seed uint64, s Samples) {
		run(seed, func(figure string, value, low, high float64) {
			s.Add(figure, value)
			bounds[figure] = [2]float64{low, high}
		})
	})
	if len(samples) == 0 {
		t.Error("nothing was measured")
	}
	for _, figure := range slices.Sorted(maps.Keys(samples)) {
		Samples{figure: samples[figure]}.Check(t, 0.5, bounds[figure][0], bounds[figure][1])
	}
}
