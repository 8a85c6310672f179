package planning_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"parley/engine/planning"
	"parley/internal/seedtest"
	"parley/internal/testlevel"
)

// firstMonday is the day 0 of the histories.
var firstMonday = time.Date(2026, 1, 5, 0, 0, 0, 0, time.UTC)

// daily returns a history whose days have all their arrivals at 10:00.
func daily(runs ...[]int) (past []planning.Count) {
	for day, arrivals := range slices.Concat(runs...) {
		for i := range 48 {
			past = append(past, planning.Count{From: firstMonday.AddDate(0, 0, day).Add(time.Duration(i) * planning.Interval)})
		}
		past[len(past)-28].Arrivals = arrivals
	}
	return past
}

func TestForecastOfUnevenHistories(t *testing.T) {
	days := func(n int, arrivals ...int) []int { return slices.Repeat(arrivals, n) }
	const forty = "[40 40 40 40 40 40 40]"
	for _, c := range []struct {
		name    string
		past    []planning.Count
		want    string // from Monday to Sunday
		unusual []int
		change  float64
	}{
		{"three days", daily(days(3, 40)), forty, nil, 0},
		{"three days, one with ten times as many", daily([]int{40, 400, 40}), forty, []int{1}, 0},
		{"quiet weekends", daily(days(4, 40, 40, 40, 40, 40, 4, 0)), "[40 40 40 40 40 4 0]", nil, 0},
		{"the last day has ten times as many", daily(days(27, 40), days(1, 400)), forty, []int{27}, 0},
		{"one of two Mondays has", daily(days(1, 400), days(13, 40)), forty, []int{0}, 0},
		{"an outage", daily(days(20, 40), days(1, 0), days(7, 40)), forty, []int{20}, 0},
		{"a sale of a week", daily(days(14, 40), days(7, 200), days(7, 40)), forty, []int{14, 15, 16, 17, 18, 19, 20}, 0},
		{"a rise that has lasted for five days", daily(days(23, 4), days(5, 40)), forty, nil, 10},
		{"a rise that has lasted for 17 days", daily(days(11, 20), days(17, 40)), forty, nil, 2},
		{"a lasting fall", daily(days(21, 160), days(7, 40)), forty, nil, 0.25},
		{"a fall by a quarter for a week", daily(days(21, 160), days(7, 120)), "[120 120 120 120 120 120 120]", nil, 0},
		{"a rise by a third for a week", daily(days(21, 120), days(7, 160)), "[160 160 160 160 160 160 160]", nil, 0},
		{"a fall by a tenth for a week", daily(days(21, 400), days(7, 360)), "[390 390 390 390 390 390 390]", nil, 0},
		{"three busy days", daily(days(25, 100), days(3, 200)), "[100 100 100 100 125 125 125]", nil, 0},
		{"a fall that chance explains", daily(days(21, 8), days(7, 6)), "[8 8 8 8 8 8 8]", nil, 0},
		{"an import, and trial chats since", daily(days(28, 40), days(7, 0, 1)), forty, nil, 0},
		{"an import, a pause and two days of work", daily(days(28, 40), days(14, 0), days(2, 40)), forty, nil, 0},
		{"one day, four weeks ago", daily(days(1, 4), days(27, 0)), "[4 4 4 4 4 4 4]", nil, 0},
		{"a chat on each Monday", daily(days(4, 1, 0, 0, 0, 0, 0, 0)), "[1 0 0 0 0 0 0]", nil, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := planning.NewForecast(c.past)
			var got []float64
			for day := range 7 {
				got = append(got, math.Round(f.Arrivals(firstMonday.AddDate(0, 0, day).Add(10*time.Hour))))
			}
			var unusual []int
			for _, d := range f.Unusual {
				unusual = append(unusual, int(d.From.Sub(firstMonday).Hours()/24))
			}
			var change float64
			if f.Change != nil {
				change = f.Change.Factor
			}
			if fmt.Sprint(got) != c.want || !slices.Equal(unusual, c.unusual) || math.Abs(change-c.change) > 1e-9 {
				t.Errorf("%v without the days %v and with a change by %v, want %s, %v and %v", got, unusual, change, c.want, c.unusual, c.change)
			}
		})
	}
	if planning.NewForecast(daily(days(9, 0))) != nil {
		t.Error("there is a forecast without arrivals")
	}
}

// The weeks have the volumes of a real centre's August.
func TestForecastFollowsAFallByAQuarter(t *testing.T) {
	var past []planning.Count
	for _, volume := range []int{8900, 11_700, 10_300, 8100} {
		past = append(past, daily(slices.Repeat([]int{volume / 7}, len(past)/48+7))[len(past):]...)
	}
	f := planning.NewForecast(past)
	if got := f.Arrivals(firstMonday.Add(10 * time.Hour)); math.Round(got) != 8100/7 || math.Round(100*f.Recent) != 83 {
		t.Errorf("%.0f chats a day, scaled by %.2f", got, f.Recent)
	}
}

func TestBacktestUsesOnlyTheDaysBeforeEachWeek(t *testing.T) {
	if b := planning.NewForecast(daily(slices.Repeat([]int{40}, 13))).Backtest(); b != nil {
		t.Errorf("13 days: %+v", b)
	}
	b := planning.NewForecast(daily(slices.Repeat([]int{40}, 7), slices.Repeat([]int{50}, 7))).Backtest()
	if b.Weeks != 1 || math.Abs(b.IntervalError-0.2) > 1e-9 || math.Abs(b.DayError-0.2) > 1e-9 || b.InRange != 0 {
		t.Errorf("a week of 50 after one of 40: %+v", b)
	}
}

// Large counts have an approximate range, which must continue the exact one.
func TestRangeHasNoJump(t *testing.T) {
	for _, variation := range []float64{0, 0.25, 0.6} {
		f := planning.NewForecast(generated(rand.New(rand.NewPCG(seedtest.First(), 0)), 4, 30, variation))
		lastLow, lastHigh := f.Range(1)
		for expected := 1.25; expected < 200; expected += 0.25 {
			low, high := f.Range(expected)
			if max(low-lastLow, lastLow-low, high-lastHigh, lastHigh-high) > 1 {
				t.Errorf("variation %v, %v chats: %d to %d after %d to %d", variation, expected, low, high, lastLow, lastHigh)
			}
			lastLow, lastHigh = low, high
		}
	}
}

// generated returns weeks of Poisson arrivals from 7:00 to 22:00. The level of each day varies by a share, and that of each half hour by a
// third of it. Weekends are quieter and have their peak later.
func generated(r *rand.Rand, weeks int, peak, variation float64) (past []planning.Count) {
	for day := range 7 * weeks {
		level := peak * []float64{1.2, 1, 1, 0.95, 0.85, 0.4, 0.3}[day%7] * math.Exp(variation*r.NormFloat64())
		for i := 14; i < 44; i++ {
			fromPeak := float64(i-22-day%7/5*8) / 10
			rate := level * (0.2 + 0.8*math.Exp(-fromPeak*fromPeak)) * math.Exp(variation/3*r.NormFloat64())
			c := planning.Count{From: firstMonday.AddDate(0, 0, day).Add(time.Duration(i) * planning.Interval)}
			for at := r.ExpFloat64(); at < rate; at += r.ExpFloat64() {
				c.Arrivals++
			}
			past = append(past, c)
		}
	}
	return past
}

// The manual quotes what this test logs.
func TestForecastOfGeneratedHistories(t *testing.T) {
	testlevel.Slow(t)
	const centres, week = 8, 7 * 30 // one week of one centre says little, so each seed has several
	for _, c := range []struct{ peak, variation, wantError, wantInRange float64 }{
		{5, 0.1, 0.51, 0.83}, // a range of small whole numbers contains more than 80 %
		{5, 0.25, 0.55, 0.83},
		{30, 0.1, 0.23, 0.8},
		{30, 0.25, 0.31, 0.8},
		{200, 0.1, 0.13, 0.8},
		{200, 0.25, 0.25, 0.8},
	} {
		t.Run(fmt.Sprintf("peak %v, variation %v", c.peak, c.variation), func(t *testing.T) {
			seedtest.CheckMedians(t, seeds(), func(seed uint64, expect seedtest.Expect) {
				r := rand.New(rand.NewPCG(seed, 0))
				var arrivals, ours, ofMean, ofLastWeek, inRange, reported, unusual float64
				for range centres {
					all := generated(r, 9, c.peak, c.variation)
					f := planning.NewForecast(all[:8*week])
					reported += f.Backtest().IntervalError
					unusual += float64(len(f.Unusual))
					for n := 8 * week; n < len(all); n++ {
						actual, expected := all[n].Arrivals, f.Arrivals(all[n].From)
						if low, high := f.Range(expected); low <= actual && actual <= high {
							inRange++
						}
						off := func(expected float64) float64 { return math.Abs(float64(actual) - expected) }
						before := func(weeks int) float64 { return float64(all[n-weeks*week].Arrivals) }
						arrivals += float64(actual)
						ours += off(expected)
						ofMean += off((before(1) + before(2) + before(3) + before(4)) / 4)
						ofLastWeek += off(before(1))
					}
				}
				expect("in range", inRange/(centres*week), c.wantInRange-0.055, c.wantInRange+0.055)
				expect("error", ours/arrivals, 0.8*c.wantError, 1.2*c.wantError)
				expect("error of the mean of four weeks", ofMean/arrivals, 0.8*c.wantError, 1.2*c.wantError)
				expect("error relative to the best simple method", ours/min(ofMean, ofLastWeek), 0.9, 1.02)
				expect("backtest relative to the error", reported/centres/(ours/arrivals), 0.85, 1.15)
				expect("unusual days", unusual/centres, 0, 0.5)
			})
		})
	}
}
