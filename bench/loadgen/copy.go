package loadgen

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/internal/zone"
)

// busiestWithin is the number of days among which the busiest is looked for.
const busiestWithin = 365

const halfHour = 30 * time.Minute

// copier reads the shape of a centre.
type copier struct {
	shape
	api      *fixture.API
	progress measure.Progress
	config   protocol.ConfigOK
}

// copyShape returns the queues, agents and arrivals of the centre, without those of load tests.
func copyShape(ctx context.Context, api *fixture.API, s *Scenario, progress measure.Progress) (shape, error) {
	c := &copier{api: api, progress: progress}
	if err := api.Do(ctx, "config", protocol.ReadConfig{}, &c.config); err != nil {
		return shape{}, err
	}
	c.Queues = slices.DeleteFunc(c.config.Queues, func(q protocol.Queue) bool {
		return fixture.ValueOf(q.Archived) || fixture.IsOfLoadTest(q.ID)
	})
	c.Agents = slices.DeleteFunc(c.config.Agents, func(a protocol.AgentConfig) bool {
		return a.Deactivated || len(a.Queues) == 0 || a.Limit != nil && *a.Limit == 0 || fixture.IsOfLoadTest(a.ID)
	})
	if len(c.Agents) == 0 {
		return shape{}, errors.New("no agent of the centre serves a queue, so there is nothing to copy")
	}
	for i := range c.Agents {
		c.Agents[i].Role, c.Agents[i].Access = "agent", nil
	}
	c.resize(s.Agents, s.Capacity)
	if s.Copy.Day == "" {
		for _, q := range c.Queues {
			c.Demands = append(c.Demands, fixture.Demand{Queue: q.ID, Share: 1})
		}
	} else if err := c.readDay(ctx, s.Copy); err != nil {
		return shape{}, err
	}
	err := c.dropUnserved()
	return c.shape, err
}

// resize leaves out or repeats agents evenly until there are so many, and gives them a capacity. 0 changes nothing.
func (c *copier) resize(count, capacity int) {
	c.sortAgents()
	real := c.Agents
	c.Agents = make([]protocol.AgentConfig, cmp.Or(count, len(real)))
	for i := range c.Agents {
		c.Agents[i] = real[i*len(real)/len(c.Agents)]
		if capacity > 0 {
			c.Agents[i].Limit = nil
		}
	}
}

// dropUnserved leaves out the demands that no agent can take, and lets the shares of the others add up to 1.
func (c *copier) dropUnserved() error {
	c.Demands = slices.DeleteFunc(c.Demands, func(d fixture.Demand) bool { return d.Share <= 0 })
	all := c.share()
	c.Demands = slices.DeleteFunc(c.Demands, func(d fixture.Demand) bool { return len(c.servers(d)) == 0 })
	served := c.share()
	if served == 0 {
		return errors.New("no agent serves the queues in which the chats of that day waited")
	}
	if served < all && c.day != nil {
		const note = "%.0f %% of the chats waited for a queue or a skill without agents. They go to the other queues."
		c.progress(fmt.Sprintf(note, 100-100*served/all), 0, 0)
	}
	for i := range c.Demands {
		c.Demands[i].Share /= served
	}
	return nil
}

// readDay reads the arrivals of each queue, and how long its chats were.
func (c *copier) readDay(ctx context.Context, asked *Copy) error {
	day, err := c.findDay(ctx, asked.Day)
	if err != nil {
		return err
	}
	date, chats := day.Format(time.DateOnly), 0.0
	var open []float64 // chats with agents, in each half hour
	var all pastChats
	byQueue := map[string]pastChats{}
	for i, q := range c.Queues {
		c.progress("reading the arrivals", i, len(c.Queues))
		var past protocol.IntradayOK
		if err := c.read(ctx, "intraday", protocol.Intraday{Date: date, Queue: q.ID}, &past, &past.Partial); err != nil {
			return err
		}
		var sum, handled float64
		var own pastChats
		for n, interval := range past.Intervals {
			if n == len(c.day) {
				c.day, open = append(c.day, 0), append(open, 0)
			}
			work := time.Duration(interval.Handled) * time.Duration(interval.HandleMS) * time.Millisecond
			open[n] += work.Seconds() / halfHour.Seconds()
			own.work += work
			handled += float64(interval.Handled)
			c.day[n] += asked.Factor * float64(interval.Arrivals) / halfHour.Seconds()
			sum += float64(interval.Arrivals)
		}
		own.chats = min(handled, sum) // a chat that is passed on is handled twice
		if err := c.readMessages(ctx, q.ID, day, &own); err != nil {
			return err
		}
		if err := c.addDemands(ctx, q.ID, day, sum); err != nil {
			return err
		}
		all.add(own)
		byQueue[q.ID] = own
		chats += sum
	}
	if chats == 0 {
		return fmt.Errorf("no chat waited for an agent on %s", date)
	}
	c.peak, c.lengths = slices.Max(open), map[string]chatLength{}
	for queue, own := range byQueue {
		c.lengths[queue] = own.length(all.length(chatLength{}))
	}
	c.day = c.day[slices.IndexFunc(c.day, func(rate float64) bool { return rate > 0 }):]
	for c.day[len(c.day)-1] == 0 {
		c.day = c.day[:len(c.day)-1]
	}
	c.origin = fmt.Sprintf("%s had %.0f chats within %s. Its busiest half hour times %g is %s.",
		date, chats, formatDuration(time.Duration(len(c.day))*halfHour), asked.Factor, formatRate(slices.Max(c.day)))
	if mean := all.length(chatLength{}); mean.messages > 0 {
		c.origin += fmt.Sprintf(" On average a chat had %.0f messages, and was with agents for %s.",
			mean.messages, formatDuration(mean.duration.Round(time.Second)))
	}
	return nil
}

// readMessages adds how many messages the chats of a queue had that ended on a day.
func (c *copier) readMessages(ctx context.Context, queue string, day time.Time, to *pastChats) error {
	rows, err := c.report(ctx, protocol.Report{Metric: "messages", Queue: queue, By: "style"}, day, day.AddDate(0, 0, 1))
	for _, row := range rows {
		if row.Key != "ticket" && row.Messages != nil {
			to.addMessages(row)
		}
	}
	return err
}

// read repeats a query while its answer is partial, as it is for some time after a node has started.
func (c *copier) read(ctx context.Context, cmd string, body, answer any, partial *bool) error {
	for range 20 {
		*partial = false
		if err := c.api.Do(ctx, cmd, body, answer); err != nil || !*partial {
			return err
		}
		backoff.Sleep(ctx, time.Second)
	}
	return errors.New("the reports of the centre are incomplete at the moment; see parley cluster status")
}

// findDay returns the midnight at which a day begins.
func (c *copier) findDay(ctx context.Context, name string) (time.Time, error) {
	now := time.Now().In(zone.OrUTC(fixture.ValueOf(c.config.Settings.Zone)))
	today := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location())
	switch name {
	case "today":
		return today, nil
	case "yesterday":
		return today.AddDate(0, 0, -1), nil
	case "busiest":
		return c.busiestDay(ctx, today)
	}
	return time.ParseInLocation(time.DateOnly, name, now.Location())
}

// busiestDay leaves out today, on which two generators could disagree.
func (c *copier) busiestDay(ctx context.Context, today time.Time) (time.Time, error) {
	counts := map[int64]uint64{}
	for i, q := range c.Queues {
		c.progress("looking for the busiest day", i, len(c.Queues))
		days := protocol.Report{Metric: "volume", Queue: q.ID, Interval: "day"}
		rows, err := c.report(ctx, days, today.AddDate(0, 0, -busiestWithin), today)
		if err != nil {
			return today, err
		}
		for _, row := range rows {
			counts[row.From] += row.Count
		}
	}
	var busiest int64
	for from, count := range counts {
		if cmp.Or(cmp.Compare(count, counts[busiest]), cmp.Compare(from, busiest)) > 0 {
			busiest = from
		}
	}
	if counts[busiest] == 0 {
		return today, errors.New("the centre had no conversations in the year before today; try day: today")
	}
	return time.UnixMilli(busiest).In(today.Location()), nil
}

func (c *copier) report(ctx context.Context, r protocol.Report, since, until time.Time) ([]protocol.ReportRow, error) {
	r.Since, r.Until = since.UnixMilli(), until.UnixMilli()
	var report protocol.ReportOK
	err := c.read(ctx, "report", r, &report, &report.Partial)
	return report.Rows, err
}

// addDemands divides the chats of a queue among its topics that require skills or set a priority, and the rest.
func (c *copier) addDemands(ctx context.Context, queue string, day time.Time, chats float64) error {
	topics := map[string]protocol.Topic{}
	for _, inbox := range c.config.Inboxes {
		for _, t := range fixture.ValueOf(inbox.Topics) {
			if t.Queue == queue && (len(t.Skills) > 0 || t.Priority != "") {
				topics[t.Name] = t
			}
		}
	}
	rest := chats
	if len(topics) > 0 && chats > 0 {
		byTopic := protocol.Report{Metric: "volume", Queue: queue, By: "topic"}
		rows, err := c.report(ctx, byTopic, day, day.AddDate(0, 0, 1))
		if err != nil {
			return err
		}
		for _, row := range rows {
			if t, routes := topics[row.Key]; routes {
				count := min(rest, float64(row.Count))
				c.Demands, rest = append(c.Demands, fixture.Demand{Topic: t, Share: count}), rest-count
			}
		}
	}
	c.Demands = append(c.Demands, fixture.Demand{Queue: queue, Share: rest})
	return nil
}
