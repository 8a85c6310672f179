package seedtest_test

import (
	"math"
	"testing"

	"parley/internal/seedtest"
)

// recorder is a test that only notes whether it has failed.
type recorder struct {
	testing.TB
	failed bool
}

func (r *recorder) Error(...any)          { r.failed = true }
func (r *recorder) Errorf(string, ...any) { r.failed = true }

func TestCheck(t *testing.T) {
	for _, test := range []struct {
		name    string
		samples seedtest.Samples
		q       float64
		want    bool
	}{
		{"two outliers of five", seedtest.Samples{"a": {9, 0, 1, 9, 0}}, 0.5, true},
		{"three above", seedtest.Samples{"a": {9, 0, 2, 9, 0}}, 0.5, false},
		{"three below", seedtest.Samples{"a": {-1, 0, -1, -1, 0}}, 0.5, false},
		{"a higher quantile", seedtest.Samples{"a": {9, 0, 1, 9, 0}}, 0.75, false},
		{"one figure of two", seedtest.Samples{"a": {0}, "b": {2}}, 0.5, false},
		{"not a number", seedtest.Samples{"a": {0, math.NaN(), 0}}, 0.5, false},
		{"nothing", seedtest.Samples{}, 0.5, false},
	} {
		r := &recorder{TB: t}
		test.samples.Check(r, test.q, 0, 1)
		if r.failed == test.want {
			t.Errorf("%s: failed is %v", test.name, r.failed)
		}
	}
}

func TestCheckMediansHasBoundsForEachFigure(t *testing.T) {
	for _, test := range []struct {
		small, large float64
		want         bool
	}{{1, 10, true}, {10, 10, false}, {1, 1, false}} {
		r := &recorder{TB: t}
		seedtest.CheckMedians(r, 3, func(_ uint64, expect seedtest.Expect) {
			expect("small", test.small, 0, 2)
			expect("large", test.large, 9, 11)
		})
		if r.failed == test.want {
			t.Errorf("%+v: failed is %v", test, r.failed)
		}
	}
}
