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
	"parley/gateway/protocol"
	"parley/internal/cpushare"
	"parley/service"
)

const (
	minGoal, maxGoal = 0.5, 0.99          // of the service level
	maxWithin        = 7 * 24 * time.Hour // as of service_level_ms
	maxTicketWork    = 8 * time.Hour
)

// staffing forecasts the chats and tickets of a queue for this or next week, and finds the agents that they need (F91).
func (svc *Service) staffing(ctx context.Context, x *service.Exec, b *protocol.Staffing) (*protocol.StaffingOK, *protocol.Error) {
	var r service.Reader
	config, queue := x.Backend.Config(), r.ID(id.Queue, "queue", b.Queue)
	goal := min(max(float64(config.Queue(queue).ServiceLevelTarget())/100, minGoal), maxGoal)
	target := *cmp.Or(b.ServiceLevel, &goal)
	switch {
	case target < minGoal || target > maxGoal:
		return nil, service.Invalid("service_level").Say("The service level is a share from 0.5 to 0.99.")
	case b.Week != "" && b.Week != "this" && b.Week != "next":
		return nil, service.Invalid("week").Say("The week is this or next.")
	case b.WithinMS < 0 || b.WithinMS > maxWithin.Milliseconds():
		return nil, service.Invalid("within_ms")
	case b.Shrinkage < 0 || b.Shrinkage > 0.95:
		return nil, service.Invalid("shrinkage").Say("The shrinkage is a share from 0 to 0.95. With a shrinkage of 1, no scheduled agent would ever work.")
	case b.MaxOccupancy != 0 && (b.MaxOccupancy < 0.1 || b.MaxOccupancy > 1):
		return nil, service.Invalid("max_occupancy").Say("The highest occupancy is a share from 0.1 to 1.")
	case b.ExtraVolume < -0.9 || b.ExtraVolume > 10:
		return nil, service.Invalid("extra_volume").Say("The extra volume is a share from -0.9 to 10.")
	case b.Slowdown < 0 || b.Slowdown > 1:
		return nil, service.Invalid("slowdown").Say("The slowdown is a share from 0 to 1.")
	case b.TicketWorkMS < 0 || b.TicketWorkMS > maxTicketWork.Milliseconds():
		return nil, service.Invalid("ticket_work_ms").Say("The work on a ticket takes at most 8 hours.")
	}
	p := &staffingPlan{asked: b, queueHistory: newQueueHistory(x, queue)}
	p.ok = &protocol.StaffingOK{Zone: p.now.Location().String(), ServiceLevel: target, Concurrency: concurrency(config, queue),
		WithinMS: cmp.Or(b.WithinMS, config.Queue(queue).ServiceLevelThreshold().Milliseconds())}
	if bad := svc.simulate(ctx, x, p.run); bad != nil {
		return nil, bad
	}
	return p.ok, nil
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

// staffingPlan is the execution of staffing.
type staffingPlan struct {
	queueHistory
	asked *protocol.Staffing
	ok    *protocol.StaffingOK
}

func (p *staffingPlan) run(ctx context.Context) error {
	pastChats, pastTickets, err := p.demand(ctx, p.day(1-historyDays), p.now.Add(1))
	if err != nil {
		return err
	}
	var tickets *planning.Forecast
	if p.asked.TicketWorkMS > 0 {
		tickets = planning.NewForecast(pastTickets)
	}
	chats := planning.NewForecast(pastChats)
	team, err := p.team(ctx, chats)
	if err != nil {
		return err
	}
	if team == nil {
		chats = nil
	}
	if chats == nil && tickets == nil {
		return protocol.NewError(protocol.NoHistory).Say("No agent has finished a chat of this queue in the last %d days, so there is no forecast.", historyDays)
	}
	p.describe(cmp.Or(chats, tickets))
	if chats != nil {
		p.leaveOut(chats, "unusual_chats")
	}
	if tickets != nil {
		p.leaveOut(tickets, "unusual_tickets")
		p.planTickets(tickets)
	}
	slices.SortStableFunc(p.ok.LeftOut, func(a, b protocol.LeftOutDay) int { return cmp.Compare(a.Date, b.Date) })
	return p.planChats(ctx, chats, team)
}

// team returns how the queue's agents work, or nil if they have finished no chat in the history of the forecast.
func (p *staffingPlan) team(ctx context.Context, chats *planning.Forecast) (*planning.Staffing, error) {
	if chats == nil {
		return nil, nil
	}
	handle, err := p.handleTime(ctx, chats.Since)
	if err != nil || handle == 0 {
		return nil, err
	}
	team := &planning.Staffing{Concurrency: p.ok.Concurrency, Handle: handle, WrapUp: time.Duration(p.settings.WrapUpMs) * time.Millisecond,
		Within: time.Duration(p.ok.WithinMS) * time.Millisecond, Target: p.ok.ServiceLevel, Slowdown: p.asked.Slowdown, MaxOccupancy: p.asked.MaxOccupancy}
	team.PastConcurrency, err = p.pastConcurrency(ctx, chats.Until)
	p.ok.HandleMS, p.ok.PastConcurrency = handle.Milliseconds(), hundredths(team.PastConcurrency)
	return team, err
}

// describe says on what a forecast is based, and how far it can be trusted.
func (p *staffingPlan) describe(f *planning.Forecast) {
	p.ok.HistoryDays, p.ok.HistorySince, p.ok.HistoryUntil = f.Days, f.Since.UnixMilli(), min(f.Until.UnixMilli(), p.now.UnixMilli())
	for _, h := range p.settings.GetHours().GetHolidays() {
		if f.Since.Format(time.DateOnly) <= h.Date && h.Date <= p.now.Format(time.DateOnly) {
			p.ok.LeftOut = append(p.ok.LeftOut, protocol.LeftOutDay{Date: h.Date, Reason: "holiday", Name: h.Name})
		}
	}
	if c := f.Change; c != nil {
		p.ok.Change = &protocol.VolumeChange{Date: c.From.Format(time.DateOnly), Factor: hundredths(c.Factor)}
	}
	if f.Recent != 1 {
		p.ok.RecentFactor = hundredths(f.Recent)
	}
	if b := f.Backtest(); b != nil {
		p.ok.Backtest = &protocol.Backtest{Weeks: b.Weeks, IntervalError: hundredths(b.IntervalError), DayError: hundredths(b.DayError), InRange: hundredths(b.InRange)}
	}
}

func (p *staffingPlan) leaveOut(f *planning.Forecast, reason string) {
	for _, d := range f.Unusual {
		p.ok.LeftOut = append(p.ok.LeftOut, protocol.LeftOutDay{Date: d.From.Format(time.DateOnly), Reason: reason, Arrivals: d.Arrivals, Usual: d.Usual})
	}
}

// weekday returns the beginning of a day of the planned week; 0 is its Monday.
func (p *staffingPlan) weekday(day int) time.Time {
	if p.asked.Week != "this" {
		day += 7
	}
	return p.day(day - int(p.now.Weekday()+6)%7)
}

// planChats adds the intervals. They are empty if chats is nil. Errors: those of ctx.
func (p *staffingPlan) planChats(ctx context.Context, chats *planning.Forecast, team *planning.Staffing) error {
	for from, end := p.weekday(0), p.weekday(7); from.Before(end); from = from.Add(planning.Interval) {
		row := protocol.StaffingInterval{From: from.UnixMilli()}
		if chats != nil && p.isOpen(from) {
			row.Arrivals = hundredths(chats.Arrivals(from) * (1 + p.asked.ExtraVolume))
			row.ArrivalsLow, row.ArrivalsHigh = chats.Range(row.Arrivals)
			row.Agents = max(1, team.Agents(row.Arrivals/planning.Interval.Hours()))
			row.Scheduled = hundredths(float64(row.Agents) / (1 - p.asked.Shrinkage))
		}
		p.ok.Intervals = append(p.ok.Intervals, row)
		if err := cpushare.Yield(ctx); err != nil {
			return err
		}
	}
	return nil
}

// planTickets adds the work on tickets. The closed days at the end of the week stand for those before it.
func (p *staffingPlan) planTickets(tickets *planning.Forecast) {
	var due [7]float64
	for day := range due {
		workday := day
		for workday < day+7 && p.hours.Between(p.weekday(workday%7), p.weekday(workday%7+1)) == 0 {
			workday++
		}
		for from, end := p.weekday(day), p.weekday(day+1); from.Before(end); from = from.Add(planning.Interval) {
			due[workday%7] += tickets.Arrivals(from) * (1 + p.asked.ExtraVolume)
		}
	}
	for day, n := range due {
		hours := n * (time.Duration(p.asked.TicketWorkMS) * time.Millisecond).Hours()
		p.ok.Tickets = append(p.ok.Tickets, protocol.StaffingTickets{From: p.weekday(day).UnixMilli(), Tickets: hundredths(n), Hours: hundredths(hours),
			ScheduledHours: hundredths(hours / (1 - p.asked.Shrinkage))})
	}
}

func hundredths(n float64) float64 { return math.Round(n*100) / 100 }
