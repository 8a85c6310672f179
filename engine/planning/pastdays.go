package planning

import (
	"iter"
	"math"
	"slices"
	"time"
)

const (
	unusualFactor = 2.5 // by which an unusual day differs from its weekday
	changeFactor  = 1.5 // by which the days after a lasting change differ from those before
	changeDays    = 5   // after which a change is lasting
	minCoverage   = 0.1 // a smaller part of a day says too little about its level
)

// UnusualDay is a day that a forecast leaves out, because it had far more or far fewer arrivals than is usual for its weekday.
type UnusualDay struct {
	From            time.Time // of its first interval
	Arrivals, Usual int
}

// LevelChange is a lasting rise or fall of the arrivals. A forecast scales the days before it to the new level.
type LevelChange struct {
	From   time.Time // of the first interval at the new level
	Factor float64
}

// pastDay is a day of a history.
type pastDay struct {
	from, until time.Time
	counts      [intervalsOfDay]float64
	seen        [intervalsOfDay]float64 // how often the history has each interval: 2 when the clocks go back
	scale       float64                 // brings the counts to the present level
	coverage    float64                 // share of a whole day's arrivals that falls into its intervals; set by measureCoverage
}

func (d *pastDay) weekday() time.Weekday { return d.from.Weekday() }
func (d *pastDay) total() float64        { return sumOf(d.counts[:]) }

// covers returns the share of a profile that falls into the intervals of the day.
func (d *pastDay) covers(p *profile) (share float64) {
	for i, part := range p {
		share += part * d.seen[i]
	}
	return share
}

func pastDays(past []Count) (days []pastDay) {
	for n, c := range past {
		if n == 0 || c.From.YearDay() != past[n-1].From.YearDay() {
			days = append(days, pastDay{from: c.From, scale: 1})
		}
		d, i := &days[len(days)-1], intervalOfDay(c.From)
		d.until, d.counts[i], d.seen[i] = c.From.Add(Interval), d.counts[i]+float64(c.Arrivals), d.seen[i]+1
	}
	return days
}

// withoutGaps removes the times in which the queue was not in use: before its first arrivals, and after the end of an import. A few
// trial chats do not end a gap. The empty days of a very quiet queue are none.
func withoutGaps(days []pastDay) (kept []pastDay) {
	const (
		innerDays, lastDays = 7, 3 // of the shortest gap; a weekend is none
		missing             = 10   // arrivals that a gap lacks at least
	)
	var totals []float64
	for _, d := range days {
		if d.total() > 0 {
			totals = append(totals, d.total())
		}
	}
	if len(totals) == 0 {
		return nil
	}
	slices.Sort(totals)
	upperQuartile := totals[max((len(totals)-1)*3/4, len(totals)/2)] // of two days, the busier one
	inUse := func(d pastDay) bool { return d.total() > upperQuartile/20 }
	days = days[slices.IndexFunc(days, inUse):]
	days[0].trim(slices.All)
	for n := 0; n < len(days); {
		empty, shortest := slices.IndexFunc(days[n:], inUse), innerDays
		if empty < 0 {
			empty, shortest = len(days)-n, lastDays
		}
		if empty < shortest || sumOf(totals)/float64(len(days)-empty)*float64(empty) < missing {
			kept = append(kept, days[n:n+max(empty, 1)]...)
		} else if kept[len(kept)-1].trim(slices.Backward); n+empty < len(days) {
			days[n+empty].trim(slices.All)
		}
		n += max(empty, 1)
	}
	return kept
}

// trim removes the empty intervals from one end of a day beside a gap, because the history may begin or end at any time of that day.
func (d *pastDay) trim(order func([]float64) iter.Seq2[int, float64]) {
	for i, count := range order(d.counts[:]) {
		if count > 0 {
			return
		}
		d.seen[i] = 0
	}
}

// lastWeeks returns a copy of the last ForecastWeeks days of each weekday.
func lastWeeks(all []pastDay) (days []pastDay) {
	var taken [7]int
	for _, d := range slices.Backward(all) {
		if taken[d.weekday()]++; taken[d.weekday()] <= ForecastWeeks {
			days = append(days, d)
		}
	}
	slices.Reverse(days)
	return days
}

func measureCoverage(days []pastDay) {
	p := profileOf(days)
	for n := range days {
		days[n].coverage = days[n].covers(p)
	}
}

// usual returns the arrivals that a day would have at the median level of its weekday among some days. The median of all days with
// arrivals breaks a tie, and bounds the level of a weekday that has occurred only once.
func (d *pastDay) usual(among []pastDay) float64 {
	var all, same []float64
	for _, other := range among {
		if other.coverage < minCoverage {
			continue
		}
		level := other.total() * other.scale / other.coverage
		if level > 0 {
			all = append(all, level)
		}
		if other.weekday() == d.weekday() {
			same = append(same, level)
		}
	}
	if len(same) == 1 || len(same)%2 == 0 {
		same = append(same, lowMedian(all))
	}
	return lowMedian(same) * d.coverage / d.scale
}

// lowMedian returns the median, the lower of the two in the middle, or 0 if there are no values. It sorts them.
func lowMedian(values []float64) float64 {
	if len(values) == 0 {
		return 0
	}
	slices.Sort(values)
	return values[(len(values)-1)/2]
}

// differs returns 1 or -1 if a count is higher or lower than the usual one by a factor, and by a number of standard deviations of Poisson
// arrivals. Otherwise it returns 0.
func differs(count, usual, factor, deviations float64) int {
	switch {
	case 2*math.Abs(math.Sqrt(count)-math.Sqrt(usual)) < deviations:
	case count >= usual*factor:
		return 1
	case count <= usual/factor:
		return -1
	}
	return 0
}

// adjustToChange finds the first day since which nearly all days differ in the same direction from the days before, and scales those.
func adjustToChange(days []pastDay) *LevelChange {
	for first := 7; first+changeDays <= len(days); first++ {
		var directions []int
		var factors []float64
		for _, d := range days[first:] {
			if usual := d.usual(days[:first]); d.coverage >= minCoverage && usual > 0 {
				directions, factors = append(directions, differs(d.total(), usual, changeFactor, 2)), append(factors, d.total()/usual)
			} else if len(directions) == 0 {
				break // a change begins with a day that shows it
			}
		}
		if len(directions) < changeDays || directions[0] == 0 || directions[len(directions)-1] != directions[0] {
			continue
		}
		direction, factor := directions[0], lowMedian(factors)
		if agreeing := slices.DeleteFunc(directions, func(d int) bool { return d != direction }); 5*len(agreeing) >= 4*len(factors) && factor > 0 {
			for n := range first {
				days[n].scale = factor
			}
			return &LevelChange{From: days[first].from, Factor: factor}
		}
	}
	return nil
}

// withoutUnusual separates days such as those of an incident or an outage from the others. Of two days, neither is unusual.
func withoutUnusual(days []pastDay) (kept []pastDay, unusual []UnusualDay) {
	for _, d := range days {
		if usual := d.usual(days); len(days) > 2 && d.coverage >= minCoverage && differs(d.total(), usual, unusualFactor, 5) != 0 {
			unusual = append(unusual, UnusualDay{From: d.from, Arrivals: int(d.total()), Usual: int(math.Round(usual))})
		} else {
			kept = append(kept, d)
		}
	}
	return kept, unusual
}
