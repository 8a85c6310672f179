package planning

import (
	"math"
	"slices"
	"time"
)

const (
	// Interval is the length of the intervals of a forecast.
	Interval = 30 * time.Minute
	// ForecastWeeks is the number of past weeks on which a forecast is based.
	ForecastWeeks = 4

	intervalsOfDay = int(24 * time.Hour / Interval)
	tail           = 0.1  // share of the counts below a range, and of those above it
	shortSpread    = 0.09 // least spread of a history of less than a week, which cannot show how weekdays differ
	manyArrivals   = 100  // in an interval; from here on their distribution is nearly a gamma distribution
	noise          = 1.5  // variance of the counts within a day, as a multiple of that of Poisson arrivals
)

// Count is the number of conversations that arrived in a past interval.
type Count struct {
	From     time.Time // in the centre's time zone
	Arrivals int
}

// Forecast has the expected arrivals of each interval of the week, by the clocks of the centre.
//
// They are the mean total of that weekday, spread over the day as on all days together. The mean of the same half hour in four weeks
// would be simpler, but has much more noise: TestForecastOfGeneratedHistories compares the two.
type Forecast struct {
	Since, Until time.Time // of the history on which it is based
	Days         int       // of that history, without those that are left out
	Unusual      []UnusualDay
	Change       *LevelChange // nil if there was none
	Recent       float64      // factor by which the last seven days scale the forecast; 1 if they do not

	all, used []pastDay
	model     *model
	spread    float64 // variance of the true rate around the expected one, relative to the square of that
}

// NewForecast makes a forecast from past intervals in ascending order. Those in which nothing could arrive are left out by the caller.
// It returns nil if nothing has arrived.
func NewForecast(past []Count) *Forecast {
	days := withoutGaps(pastDays(past))
	if len(days) == 0 {
		return nil
	}
	f := forecastFrom(days)
	f.spread = spreadOf(f.used)
	return f
}

// forecastFrom returns a forecast without its spread.
func forecastFrom(all []pastDay) *Forecast {
	days := lastWeeks(all)
	f := &Forecast{all: all, Since: days[0].from, Until: days[len(days)-1].until}
	measureCoverage(days)
	f.Change = adjustToChange(days)
	f.used, f.Unusual = withoutUnusual(days)
	f.Days, f.model = len(f.used), fit(f.used)
	f.Recent = recentLevel(f.used, f.model)
	f.model.scale(f.Recent)
	return f
}

// Arrivals returns the expected arrivals of the interval that begins at a time.
func (f *Forecast) Arrivals(from time.Time) float64 {
	return f.model[from.Weekday()][intervalOfDay(from)]
}

// Covers reports whether the history has this time of day. A history of one day begins with its first arrival.
func (f *Forecast) Covers(from time.Time) bool {
	return slices.ContainsFunc(f.used, func(d pastDay) bool { return d.seen[intervalOfDay(from)] > 0 })
}

// Range returns the counts between which about 80 % of the intervals with these expected arrivals lie, both included. The counts have a
// negative binomial distribution: they are Poisson arrivals at a rate that is itself uncertain.
func (f *Forecast) Range(expected float64) (low, high int) {
	if expected <= 0 {
		return 0, 0
	}
	spread := max(f.spread, 1e-6)
	if expected >= manyArrivals { // the sum below takes a step for each count, so the Wilson-Hilferty approximation replaces it
		v, z := (spread+1/expected)/9, math.Sqrt2*math.Erfinv(1-2*tail)
		bound := func(z float64) float64 { return expected * math.Pow(1-v+z*math.Sqrt(v), 3) }
		return int(math.Ceil(bound(-z))), int(bound(z))
	}
	logP, below := -math.Log1p(spread*expected)/spread, 0.0
	for n := 0; ; n++ {
		p := math.Exp(logP)
		switch middle := below + p/2; {
		case middle < tail:
			low = n + 1
		case middle > 1-tail:
			return min(low, int(expected)), max(n-1, int(math.Ceil(expected)))
		}
		below += p
		logP += math.Log(expected * (1 + spread*float64(n)) / (float64(n+1) * (1 + spread*expected)))
	}
}

// spreadOf compares each day with the forecast from all others, so the result includes the error of the forecast itself.
func spreadOf(days []pastDay) (spread float64) {
	var excess, squares float64
	for n, d := range days {
		others := fit(slices.Delete(slices.Clone(days), n, n+1))
		for i, count := range d.counts {
			expected := others[d.weekday()][i] * d.seen[i] / d.scale
			excess += (count-expected)*(count-expected) - expected
			squares += expected * expected
		}
	}
	if spread = min(ratio(excess, squares), 1); len(days) < 7 {
		return max(spread, shortSpread)
	}
	return spread
}

// model has the expected arrivals by weekday and interval.
type model [7][intervalsOfDay]float64

func fit(days []pastDay) *model {
	const leastCoverage = 0.25 // what a weekday lacks of this is filled in with the mean of all days
	profile := profileOf(days)
	var arrivals, coverage [7]float64
	for _, d := range days {
		arrivals[d.weekday()] += d.total() * d.scale
		coverage[d.weekday()] += d.covers(profile)
	}
	m, mean := &model{}, ratio(sumOf(arrivals[:]), sumOf(coverage[:]))
	for weekday := range m {
		lacking := max(0, leastCoverage-coverage[weekday])
		level := (arrivals[weekday] + lacking*mean) / (coverage[weekday] + lacking)
		for i, part := range weekdayProfile(days, time.Weekday(weekday), profile) {
			m[weekday][i] = level * part
		}
	}
	return m
}

func (m *model) scale(factor float64) {
	for weekday := range m {
		for i := range m[weekday] {
			m[weekday][i] *= factor
		}
	}
}

// profile has the share of each interval in the arrivals of a day.
type profile [intervalsOfDay]float64

// profileOf returns the common profile of some days. They may have different levels and lack different intervals, so levels and profile
// are fitted in turns.
func profileOf(days []pastDay) *profile {
	p := &profile{}
	for round := range 4 {
		var counts, levels profile
		for _, d := range days {
			level := 1.0
			if round > 0 {
				level = ratio(d.total(), d.covers(p))
			}
			for i := range p {
				counts[i], levels[i] = counts[i]+d.counts[i], levels[i]+level*d.seen[i]
			}
		}
		for i := range p {
			p[i] = ratio(counts[i], levels[i])
		}
	}
	sum := sumOf(p[:])
	for i := range p {
		p[i] = ratio(p[i], sum)
	}
	return p
}

// weekdayProfile moves the common profile towards that of a weekday, as far as chance does not explain their difference (James-Stein).
func weekdayProfile(days []pastDay, weekday time.Weekday, common *profile) profile {
	var counts, expected profile
	for _, d := range days {
		if d.weekday() == weekday {
			level := ratio(d.total(), d.covers(common))
			for i := range common {
				counts[i], expected[i] = counts[i]+d.counts[i], expected[i]+level*common[i]*d.seen[i]
			}
		}
	}
	chiSquare, freedom := 0.0, -1.0
	for i, e := range expected {
		if e > 0 {
			chiSquare, freedom = chiSquare+(counts[i]-e)*(counts[i]-e)/e, freedom+1
		}
	}
	p, weight := *common, max(0, ratio(chiSquare-noise*freedom, chiSquare))
	for i, e := range expected {
		p[i] *= 1 + weight*ratio(counts[i]-e, e)
	}
	return p
}

func intervalOfDay(t time.Time) int { return (t.Hour()*60 + t.Minute()) / int(Interval.Minutes()) }

// ratio returns a / b, or 0 if b is 0.
func ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}

func sumOf(values []float64) (sum float64) {
	for _, v := range values {
		sum += v
	}
	return sum
}
