package reports

import (
	"cmp"
	"context"
	"time"

	"parley/engine/id"
	"parley/engine/planning"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/service"
)

// intraday returns the figures that explain the service level of a day, by half hour.
func intraday(ctx context.Context, x *service.Exec, b *protocol.Intraday) (*protocol.IntradayOK, *protocol.Error) {
	var r service.Reader
	config, queue := x.Backend.Config(), id.FromBytes(r.OptionalID(id.Queue, "queue", b.Queue))
	switch {
	case r.Err != nil:
		return nil, r.Explained()
	case b.Queue != "" && (config.Queue(queue) == nil || !config.Sees(x.Caller.ID, queue)):
		return nil, protocol.NewError(protocol.NotFound)
	}
	h := newQueueHistory(x, queue)
	today := h.now.Format(time.DateOnly)
	date, err := time.Parse(time.DateOnly, cmp.Or(b.Date, today))
	if err != nil || date.Year() < firstYear || b.Date > today {
		return nil, service.Invalid("date").Say("The date is a day such as 2026-12-24, and today at the latest.")
	}
	// The history ends where the day begins, so the forecast is the one that could be known then.
	h.now = time.Date(date.Year(), date.Month(), date.Day(), 12, 0, 0, 0, h.now.Location())
	h.now = h.day(0)

	d := &pastDay{queueHistory: h, ok: &protocol.IntradayOK{Zone: h.now.Location().String()}}
	end := h.day(1)
	for from := h.now; from.Before(end); from = from.Add(planning.Interval) {
		d.bounds = append(d.bounds, from.UnixMilli())
		d.ok.Intervals = append(d.ok.Intervals, protocol.IntradayInterval{From: from.UnixMilli()})
	}
	d.bounds = append(d.bounds, end.UnixMilli())
	d.addFigures(ctx)
	d.addEarlierWaits(ctx)
	d.addChanges(ctx)
	d.addForecast(ctx)
	return d.ok, nil
}

const (
	// firstYear is the first year whose days, and the weeks before them, have positive Unix times.
	firstYear = 1971
	// forecastWithin limits the time for reading four weeks. After it, the day is returned without a forecast.
	forecastWithin = 10 * time.Second
	// maxListedWaits limits the waits of a day that are read one by one.
	maxListedWaits = 5000
)

// pastDay is the execution of intraday.
type pastDay struct {
	queueHistory
	bounds []int64 // of the intervals
	ok     *protocol.IntradayOK
}

// addFigures adds what has happened in each interval.
func (d *pastDay) addFigures(ctx context.Context) {
	d.ok.Goal, _ = commonTarget(d.query("service_level", d.bounds), d.Backend.Config())
	d.eachRow(ctx, d.query(report.Demand.Name, d.bounds), func(i *protocol.IntradayInterval, r *report.Row) {
		i.Arrivals += r.Count
	})
	d.eachRow(ctx, d.query("service_level", d.bounds), func(i *protocol.IntradayInterval, r *report.Row) {
		i.InTime += r.Count
		i.Waits += r.Of
	})
	d.eachRow(ctx, d.query("handling", d.bounds), func(i *protocol.IntradayInterval, r *report.Row) {
		i.Handled += r.Count
		i.HandleMS += r.Sum
	})
	for n := range d.ok.Intervals {
		d.ok.Intervals[n].HandleMS /= int64(max(1, d.ok.Intervals[n].Handled))
	}
	// Occupancy is a share of the time in which agents accepted chats or had one.
	working := d.query(report.Occupancy.Name, d.bounds)
	working.By = report.By_NOTHING
	d.eachRow(ctx, working, func(i *protocol.IntradayInterval, r *report.Row) {
		elapsed := min(planning.Interval.Milliseconds(), d.Now().UnixMilli()-i.From)
		i.Agents = hundredths(float64(r.Of) / float64(max(1, elapsed)))
	})
}

// addEarlierWaits counts the waits that ended in a later interval than they began. An arrival counts at the beginning of
// its wait, and the service level at the end, so an interval can have more waits than arrivals.
func (d *pastDay) addEarlierWaits(ctx context.Context) {
	day := []int64{d.bounds[0], d.bounds[len(d.bounds)-1]}
	earlier := make([]uint64, len(d.ok.Intervals))
	// Only the list of the missed chats has the waits of the abandoned ones.
	for metric, missed := range map[string]bool{"waiting": false, "service_level": true} {
		q := d.query(metric, day)
		q.Conversations, q.Missed = maxListedWaits, missed
		a, partial := ask(ctx, d.Env, q)
		d.ok.Partial = d.ok.Partial || partial
		if len(a.Conversations) >= maxListedWaits {
			return
		}
		for _, c := range a.Conversations {
			n := (c.At - day[0]) / planning.Interval.Milliseconds()
			if c.Abandoned == missed && c.At-c.Value < d.bounds[n] {
				earlier[n]++
			}
		}
	}
	for n, count := range earlier {
		d.ok.Intervals[n].Earlier = count
	}
}

// eachRow calls add for each row of a query that is not about tickets.
func (d *pastDay) eachRow(ctx context.Context, q *report.Query, add func(*protocol.IntradayInterval, *report.Row)) {
	a, partial := ask(ctx, d.Env, q)
	d.ok.Partial = d.ok.Partial || partial
	for _, r := range a.Rows {
		if r.Key != ticketKey {
			add(&d.ok.Intervals[(r.From-d.bounds[0])/planning.Interval.Milliseconds()], r)
		}
	}
}

// addForecast adds the expected arrivals. It adds none from an incomplete history.
func (d *pastDay) addForecast(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, forecastWithin)
	defer cancel()
	past, _, err := d.demand(ctx, d.day(-7*planning.ForecastWeeks), d.now)
	if err != nil {
		d.ok.Partial = true
		return
	}
	forecast := planning.NewForecast(past)
	if forecast == nil {
		return
	}
	for n := range d.ok.Intervals {
		expected := &protocol.ExpectedArrivals{}
		from := time.UnixMilli(d.bounds[n]).In(d.now.Location())
		if d.isOpen(from) {
			if !forecast.Covers(from) {
				continue
			}
			expected.Mean = hundredths(forecast.Arrivals(from))
			expected.Low, expected.High = forecast.Range(expected.Mean)
		}
		d.ok.Intervals[n].Expected = expected
	}
}
