package reports

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/planning"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/index"
	"parley/internal/zone"
	"parley/service"
)

const (
	forecastDays     = 28                 // of history
	minGoal, maxGoal = 0.5, 0.99          // of the service level
	maxWithin        = 7 * 24 * time.Hour // as of service_level_ms
	intervalsInQuery = report.MaxRows / 5 // each has a row for each style
)

// staffing forecasts the chats of a queue for next week, and finds the agents that they need (F91).
func (svc *Service) staffing(ctx context.Context, x *service.Exec, b *protocol.Staffing) (*protocol.StaffingOK, *protocol.Error) {
	var r service.Reader
	config, queue := x.Backend.Config(), r.ID(id.Queue, "queue", b.Queue)
	goal := min(max(float64(config.Queue(queue).ServiceLevelTarget())/100, minGoal), maxGoal)
	target := *cmp.Or(b.ServiceLevel, &goal)
	switch {
	case target < minGoal || target > maxGoal:
		return nil, service.Invalid("service_level").Say("The service level is a share from 0.5 to 0.99.")
	case b.WithinMS < 0 || b.WithinMS > maxWithin.Milliseconds():
		return nil, service.Invalid("within_ms")
	}
	f := &forecast{Exec: x, queue: queue, hours: config.Hours(queue, zone.OrUTC).Regular(),
		wrapUp: time.Duration(config.Queue(queue).WrapUpMs) * time.Millisecond, now: x.Now().In(zone.OrUTC(config.Settings.GetZone()))}
	ok := &protocol.StaffingOK{Zone: f.now.Location().String(), ServiceLevel: target, Concurrency: concurrency(config, queue),
		WithinMS: cmp.Or(b.WithinMS, config.Queue(queue).ServiceLevelThreshold().Milliseconds())}
	if bad := svc.simulate(ctx, x, func(ctx context.Context) error { return f.run(ctx, ok) }); bad != nil {
		return nil, bad
	}
	return ok, nil
}

// concurrency returns how many chats of a queue its typical member holds at once.
func concurrency(c *centre.Config, queue id.ID) int {
	var limits []int
	for _, a := range c.Members(queue) {
		if limit := min(c.Limit(a), c.QueueLimit(queue)); limit > 0 {
			limits = append(limits, limit)
		}
	}
	if len(limits) == 0 {
		return 1
	}
	slices.Sort(limits)
	return limits[(len(limits)-1)/2]
}

// forecast is the execution of staffing.
type forecast struct {
	*service.Exec
	queue  id.ID
	hours  centre.Hours
	wrapUp time.Duration
	now    time.Time // in the centre's time zone
}

func (f *forecast) run(ctx context.Context, ok *protocol.StaffingOK) error {
	since := f.day(1 - forecastDays)
	handle, err := f.handleTime(ctx, since)
	if err != nil {
		return err
	}
	past, err := f.pastChats(ctx, since)
	if err != nil {
		return err
	}
	ok.HandleMS, ok.HistoryDays = handle.Milliseconds(), min(forecastDays, int(f.now.Sub(past[0].From).Hours()/24)+1)
	// A holiday says nothing about its weekday.
	expected := planning.NewForecast(slices.DeleteFunc(past, func(c planning.Count) bool { return c.Chats == 0 && f.closed(c.From) }))
	search := &planning.Staffing{Concurrency: ok.Concurrency, Handle: handle, WrapUp: f.wrapUp, Within: time.Duration(ok.WithinMS) * time.Millisecond, Target: ok.ServiceLevel}
	monday := 7 - int(f.now.Weekday()+6)%7
	for from, end := f.day(monday), f.day(monday+7); from.Before(end); from = from.Add(planning.Interval) {
		row := protocol.StaffingInterval{From: from.UnixMilli()}
		if !f.closed(from) {
			row.Arrivals = math.Round(expected.Chats(from)*100) / 100
		}
		row.Agents = search.Agents(row.Arrivals / planning.Interval.Hours())
		ok.Intervals = append(ok.Intervals, row)
	}
	return nil
}

// day returns the beginning of the day that is n days from today.
func (f *forecast) day(n int) time.Time {
	y, m, d := f.now.Date()
	at := f.now.Location()
	return report.DayStart(time.Date(y, m, d+n, 12, 0, 0, 0, at), at).In(at)
}

// closed reports whether the queue is closed for a whole interval.
func (f *forecast) closed(from time.Time) bool {
	return f.hours.Between(from, from.Add(planning.Interval)) == 0
}

// count returns the rows of a figure of the queue, without those of tickets. An interval has a row for each style.
func (f *forecast) count(ctx context.Context, metric string, bounds ...int64) ([]*report.Row, error) {
	a, partial := index.Report.Ask(ctx, f.Backend, &report.Query{Metric: metric, By: report.By_STYLE, Queue: f.queue.Bytes(), Viewer: f.Caller.ID.Bytes(), Bounds: bounds})
	if partial {
		return nil, errPartial()
	}
	return slices.DeleteFunc(a.Rows, func(r *report.Row) bool { return r.Key == "ticket" }), nil
}

// handleTime returns all time that agents spent on the queue's chats, for each chat that they answered. So it includes the work on
// customers who returned, and on chats that were transferred to the queue.
func (f *forecast) handleTime(ctx context.Context, since time.Time) (time.Duration, error) {
	held, err := f.count(ctx, "handling", since.UnixMilli(), f.now.UnixMilli()+1)
	if err != nil {
		return 0, err
	}
	answered, err := f.count(ctx, "waiting", since.UnixMilli(), f.now.UnixMilli()+1)
	if err != nil {
		return 0, err
	}
	var ms, chats int64
	for _, r := range held {
		ms += r.Sum
	}
	for _, r := range answered {
		chats += int64(r.Count)
	}
	if len(held) == 0 || chats == 0 {
		return 0, errNoForecast()
	}
	return min(max(time.Duration(ms/chats)*time.Millisecond, time.Second), 24*time.Hour), nil
}

// pastChats returns the chats of each interval from the first one with a chat until now.
func (f *forecast) pastChats(ctx context.Context, since time.Time) (past []planning.Count, _ error) {
	for from := since; !from.After(f.now); from = from.Add(planning.Interval) {
		past = append(past, planning.Count{From: from})
	}
	for some := range slices.Chunk(past, intervalsInQuery) {
		var bounds []int64
		for i := range len(some) + 1 {
			bounds = append(bounds, some[0].From.Add(time.Duration(i)*planning.Interval).UnixMilli())
		}
		rows, err := f.count(ctx, "volume", bounds...)
		if err != nil {
			return nil, err
		}
		for _, r := range rows {
			some[(r.From-bounds[0])/planning.Interval.Milliseconds()].Chats += int(r.Count)
		}
	}
	first := slices.IndexFunc(past, func(c planning.Count) bool { return c.Chats > 0 })
	if first < 0 {
		return nil, errNoForecast()
	}
	if first < len(past)-1 { // the present interval is not over, and counts only if there is no other
		past = past[:len(past)-1]
	}
	return past[first:], nil
}

func errNoForecast() error {
	return protocol.NewError(protocol.NoHistory).Say("No agent has finished a chat that began in this queue in the last %d days, so there is no forecast.", forecastDays)
}
