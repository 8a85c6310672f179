package planning

import "time"

// Interval is the length of the intervals of a forecast.
const Interval = 30 * time.Minute

// Count is the number of chats that began in a past interval.
type Count struct {
	From  time.Time // in the centre's time zone
	Chats int
}

// Forecast has the mean number of chats for each interval of the week, by the clocks of the centre.
type Forecast struct {
	counts [7][24 * time.Hour / Interval]struct{ chats, intervals int }
}

// NewForecast makes a forecast from past intervals.
func NewForecast(past []Count) *Forecast {
	f := &Forecast{}
	for _, c := range past {
		n := &f.counts[c.From.Weekday()][intervalOfDay(c.From)]
		n.chats, n.intervals = n.chats+c.Chats, n.intervals+1
	}
	return f
}

// Chats returns the expected chats of the interval that begins at a time: the mean of that weekday and time. If there was no such
// interval yet, it is the mean of that time on the other days.
func (f *Forecast) Chats(from time.Time) float64 {
	n := f.counts[from.Weekday()][intervalOfDay(from)]
	if n.intervals == 0 {
		for day := range f.counts {
			other := f.counts[day][intervalOfDay(from)]
			n.chats, n.intervals = n.chats+other.chats, n.intervals+other.intervals
		}
	}
	return share(n.chats, n.intervals)
}

func intervalOfDay(t time.Time) int { return (t.Hour()*60 + t.Minute()) / int(Interval.Minutes()) }
