package reports

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/planning"
	"parley/engine/report"
	"parley/index"
	"parley/internal/zone"
	"parley/service"
)

const (
	// historyDays is how far back staffing reads: the weeks of the forecast, those of its backtest, and as many for the age of an import.
	historyDays    = 3 * 7 * planning.ForecastWeeks
	rowsOfInterval = 5        // at most: it has one for each style
	sampledAgents  = 8        // about so many show the past concurrency
	sampledChats   = 5000     // of one agent in a week
	ticketKey      = "ticket" // of a row by style
)

// queueHistory reads what staffing and intraday need of a queue's past from the index of the reports.
type queueHistory struct {
	*service.Exec
	queue    id.ID         // zero: all that the caller sees
	settings *centre.Queue // nil for all queues
	hours    centre.Hours
	now      time.Time // in the centre's time zone
}

func newQueueHistory(x *service.Exec, queue id.ID) queueHistory {
	config := x.Backend.Config()
	return queueHistory{Exec: x, queue: queue, settings: config.Queue(queue),
		hours: config.Hours(queue, zone.OrUTC).Regular(), now: x.Now().In(zone.OrUTC(config.Settings.GetZone()))}
}

// day returns the beginning of the day that is n days from today.
func (h *queueHistory) day(n int) time.Time {
	y, m, d := h.now.Date()
	at := h.now.Location()
	return report.DayStart(time.Date(y, m, d+n, 12, 0, 0, 0, at), at).In(at)
}

// isOpen reports whether the queue is open for a part of an interval.
func (h *queueHistory) isOpen(from time.Time) bool {
	return h.hours.Between(from, from.Add(planning.Interval)) > 0
}

// query returns the query for a figure of the queue. An interval has a row for each style.
func (h *queueHistory) query(metric string, bounds []int64) *report.Query {
	q := &report.Query{Metric: metric, By: report.By_STYLE, Queue: h.queue.Bytes(), Viewer: h.Caller.ID.Bytes(), Bounds: bounds}
	if q.Since() > h.Backend.ClusterVersion() { // an older node measures no demand
		q.Metric = map[string]string{report.Demand.Name: "volume", report.Served.Name: "waiting"}[metric]
	}
	q.MaxRows = h.maxRows()
	return q
}

// maxRows returns the number of rows that all nodes can answer with.
func (h *queueHistory) maxRows() uint32 {
	if h.Backend.ClusterVersion() < report.ColumnsSince {
		return report.MaxRows
	}
	return report.MaxGroups
}

// count returns the rows of that query.
func (h *queueHistory) count(ctx context.Context, metric string, bounds ...int64) ([]*report.Row, error) {
	a, partial := index.Report.Ask(ctx, h.Backend, h.query(metric, bounds))
	if partial {
		return nil, errPartial()
	}
	return a.Rows, nil
}

// demand returns the chats and the tickets of each interval that begins in a past time and is not on a holiday.
// The chats are only those of open intervals.
func (h *queueHistory) demand(ctx context.Context, since, until time.Time) (chats, tickets []planning.Count, _ error) {
	for from := since; from.Before(until); from = from.Add(planning.Interval) {
		chats = append(chats, planning.Count{From: from})
	}
	tickets = slices.Clone(chats)
	intervalsInQuery := int(h.maxRows()) / rowsOfInterval
	for first := 0; first < len(chats); first += intervalsInQuery {
		var bounds []int64
		for i := range min(intervalsInQuery, len(chats)-first) + 1 {
			bounds = append(bounds, chats[first].From.Add(time.Duration(i)*planning.Interval).UnixMilli())
		}
		rows, err := h.count(ctx, report.Demand.Name, bounds...)
		if err != nil {
			return nil, nil, err
		}
		for _, r := range rows {
			of := chats
			if r.Key == ticketKey {
				of = tickets
			}
			of[first+int((r.From-bounds[0])/planning.Interval.Milliseconds())].Arrivals += int(r.Count)
		}
	}
	holidays := map[string]bool{}
	for _, holiday := range h.settings.GetHours().GetHolidays() {
		holidays[holiday.Date] = true
	}
	queueZone := zone.OrUTC(cmp.Or(h.settings.GetHours().GetZone(), h.now.Location().String()))
	onHoliday := func(c planning.Count) bool { return holidays[c.From.In(queueZone).Format(time.DateOnly)] }
	isClosed := func(c planning.Count) bool { return onHoliday(c) || !h.isOpen(c.From) }
	chats = slices.DeleteFunc(withoutPresent(chats, until), isClosed)
	return chats, slices.DeleteFunc(withoutPresent(tickets, until), onHoliday), nil
}

// withoutPresent removes the last interval if it is not over, unless no other one has arrivals.
func withoutPresent(past []planning.Count, now time.Time) []planning.Count {
	over, last := past[:len(past)-1], past[len(past)-1]
	hasArrivals := func(c planning.Count) bool { return c.Arrivals > 0 }
	if last.From.Add(planning.Interval).After(now) && slices.ContainsFunc(over, hasArrivals) {
		return over
	}
	return past
}

// handleTime returns all time that agents spent on the queue's chats, for each chat that they got, or 0 if they have finished none. So it
// includes the work on customers who returned.
func (h *queueHistory) handleTime(ctx context.Context, since time.Time) (time.Duration, error) {
	ofChats := func(metric string) (count, sum int64, err error) {
		rows, err := h.count(ctx, metric, since.UnixMilli(), h.now.UnixMilli()+1)
		for _, r := range rows {
			if r.Key != ticketKey {
				count, sum = count+int64(r.Count), sum+r.Sum
			}
		}
		return count, sum, err
	}
	finished, ms, err := ofChats("handling")
	if err != nil || finished == 0 {
		return 0, err
	}
	chats, _, err := ofChats(report.Served.Name)
	if err != nil || chats == 0 {
		return 0, err
	}
	return min(max(time.Duration(ms/chats)*time.Millisecond, time.Second), 24*time.Hour), nil
}

// pastConcurrency returns the mean number of chats that the agent of a chat held in the week before a time, or 0 if nobody held one. It
// overlays the chats of a sample of the queue's agents, in all queues that the caller sees. Their states would be cheaper to read, but an import has none.
func (h *queueHistory) pastConcurrency(ctx context.Context, until time.Time) (float64, error) {
	handling := func(q *report.Query) (*report.Answer, bool) {
		q.Metric, q.Viewer, q.Bounds = "handling", h.Caller.ID.Bytes(), []int64{until.AddDate(0, 0, -7).UnixMilli(), until.UnixMilli()}
		return index.Report.Ask(ctx, h.Backend, q)
	}
	agents, partial := handling(&report.Query{By: report.By_AGENT, Queue: h.queue.Bytes()})
	if partial && len(agents.Rows) <= report.MaxRows { // a part of very many agents is enough for a sample
		return 0, errPartial()
	}
	var mean float64
	for key, share := range sampleAgents(agents.Rows) {
		agent, _ := id.Parse(id.Agent, key)
		chats, partial := handling(&report.Query{
			Agent: agent.Bytes(), Conversations: sampledChats, By: report.By_STYLE, Keys: report.ChatStyles(),
		})
		if partial {
			return 0, errPartial()
		}
		steps := map[int64]float64{} // by which the agent's chats change at a time
		for _, c := range chats.Conversations {
			steps[c.At-c.Value]++
			steps[c.At]--
		}
		var chatTime, weighted, held float64
		var last int64
		for _, at := range slices.Sorted(maps.Keys(steps)) {
			spent := held * float64(at-last)
			chatTime, weighted, held, last = chatTime+spent, weighted+spent*held, held+steps[at], at
		}
		mean += share * max(1, weighted/max(chatTime, 1))
	}
	return mean, nil
}

// sampleAgents yields the keys of a few rows of handling times, each with the share of all that time for which it stands. The busiest
// agents alone would overstate the concurrency.
func sampleAgents(rows []*report.Row) iter.Seq2[string, float64] {
	slices.SortStableFunc(rows, func(a, b *report.Row) int { return cmp.Compare(b.Sum, a.Sum) })
	var total int64
	for _, r := range rows {
		total += r.Sum
	}
	return func(yield func(string, float64) bool) {
		first, sum := 0, int64(0) // of a group of similar agents
		for n, r := range rows {
			if sum += r.Sum; sum > 0 && (sum*sampledAgents >= total || n == len(rows)-1) {
				if !yield(rows[(first+n)/2].Key, float64(sum)/float64(total)) {
					return
				}
				first, sum = n+1, 0
			}
		}
	}
}
