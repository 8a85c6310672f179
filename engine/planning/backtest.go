package planning

import (
	"math"
	"slices"
	"time"
)

// Backtest is how well the method of a forecast has predicted the last weeks of its history, each from the days before that week.
type Backtest struct {
	Weeks int
	// The errors are the sum of the absolute errors, as a share of all arrivals (WAPE).
	IntervalError, DayError float64
	InRange                 float64 // share of the intervals that were within their range, of those with expected or actual arrivals
}

// Backtest tests up to ForecastWeeks weeks, without the unusual days. It returns nil unless the history has two weeks with arrivals.
func (f *Forecast) Backtest() *Backtest {
	var b Backtest
	var arrivals, intervals float64
	for days := f.all; b.Weeks < ForecastWeeks; b.Weeks++ {
		before := withoutLastWeek(days)
		if !hasEachWeekday(before, days[len(before):]) {
			break
		}
		then := forecastFrom(before)
		then.spread = spreadOf(then.used)
		for _, d := range days[len(before):] {
			if slices.ContainsFunc(f.Unusual, func(u UnusualDay) bool { return u.From.Equal(d.from) }) {
				continue
			}
			var ofDay float64
			for i, count := range d.counts {
				expected := then.model[d.weekday()][i] * d.seen[i]
				if expected == 0 && count == 0 {
					continue
				}
				if low, high := then.Range(expected); low <= int(count) && int(count) <= high {
					b.InRange++
				}
				b.IntervalError += math.Abs(count - expected)
				ofDay, intervals = ofDay+expected, intervals+1
			}
			b.DayError, arrivals = b.DayError+math.Abs(d.total()-ofDay), arrivals+d.total()
		}
		days = before
	}
	if arrivals == 0 {
		return nil
	}
	b.IntervalError, b.DayError, b.InRange = b.IntervalError/arrivals, b.DayError/arrivals, b.InRange/intervals
	return &b
}

// withoutLastWeek removes days from the end until a weekday would be removed twice.
func withoutLastWeek(days []pastDay) []pastDay {
	removed := map[time.Weekday]bool{}
	for len(days) > 0 && !removed[days[len(days)-1].weekday()] {
		removed[days[len(days)-1].weekday()], days = true, days[:len(days)-1]
	}
	return days
}

func hasEachWeekday(days, of []pastDay) bool {
	return !slices.ContainsFunc(of, func(wanted pastDay) bool {
		return !slices.ContainsFunc(days, func(d pastDay) bool { return d.weekday() == wanted.weekday() })
	})
}
