package reports

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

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
	queue := r.ID(id.Queue, "queue", b.Queue)
	switch {
	case b.ServiceLevel != nil && (*b.ServiceLevel < minGoal || *b.ServiceLevel > maxGoal):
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
	p := newStaffingPlan(x, queue, b)
	if bad := svc.simulate(ctx, x, p.run); bad != nil {
		return nil, bad
	}
	return p.ok, nil
}

// staffingPlan is the execution of staffing.
type staffingPlan struct {
	queueHistory
	asked *protocol.Staffing
	ok    *protocol.StaffingOK

	chats *planning.Forecast // nil if the agents have finished no chat
	team  *planning.Staffing // nil if chats is nil
}

func newStaffingPlan(x *service.Exec, queue id.ID, b *protocol.Staffing) *staffingPlan {
	p := &staffingPlan{asked: b, queueHistory: newQueueHistory(x, queue)}
	goal := min(max(float64(p.settings.ServiceLevelTarget())/100, minGoal), maxGoal)
	p.ok = &protocol.StaffingOK{
		Zone:         p.now.Location().String(),
		ServiceLevel: *cmp.Or(b.ServiceLevel, &goal),
		WithinMS:     cmp.Or(b.WithinMS, p.settings.ServiceLevelThreshold().Milliseconds()),
		Concurrency:  planning.Concurrency(x.Backend.Config(), queue),
	}
	return p
}

func (p *staffingPlan) run(ctx context.Context) error {
	pastTickets, err := p.readHistory(ctx)
	if err != nil {
		return err
	}
	var tickets *planning.Forecast
	if p.asked.TicketWorkMS > 0 {
		tickets = planning.NewForecast(pastTickets)
	}
	if p.chats == nil && tickets == nil {
		return protocol.NewError(protocol.NoHistory).Say("No agent has finished a chat of this queue in the last %d days, so there is no forecast.", historyDays)
	}
	p.describe(cmp.Or(p.chats, tickets))
	if p.chats != nil {
		p.leaveOut(p.chats, "unusual_chats")
	}
	if tickets != nil {
		p.leaveOut(tickets, "unusual_tickets")
		p.planTickets(tickets)
	}
	slices.SortStableFunc(p.ok.LeftOut, func(a, b protocol.LeftOutDay) int { return cmp.Compare(a.Date, b.Date) })
	if err := p.planChats(ctx); err != nil {
		return err
	}
	return p.planGroup(ctx)
}

// readHistory sets chats and team, and returns the past tickets.
func (p *staffingPlan) readHistory(ctx context.Context) ([]planning.Count, error) {
	pastChats, pastTickets, err := p.demand(ctx, p.day(1-historyDays), p.now.Add(1))
	if err != nil {
		return nil, err
	}
	chats := planning.NewForecast(pastChats)
	if chats == nil {
		return pastTickets, nil
	}
	handle, err := p.handleTime(ctx, chats.Since)
	if err != nil || handle == 0 {
		return pastTickets, err
	}
	pastConcurrency, err := p.pastConcurrency(ctx, chats.Until)
	if err != nil {
		return nil, err
	}
	p.chats = chats
	p.team = &planning.Staffing{
		Concurrency: p.ok.Concurrency, PastConcurrency: pastConcurrency,
		Handle: handle, WrapUp: time.Duration(p.settings.GetWrapUpMs()) * time.Millisecond,
		Within: time.Duration(p.ok.WithinMS) * time.Millisecond, Target: p.ok.ServiceLevel,
		Slowdown: p.asked.Slowdown, MaxOccupancy: p.asked.MaxOccupancy,
	}
	p.ok.HandleMS, p.ok.PastConcurrency = handle.Milliseconds(), hundredths(pastConcurrency)
	return pastTickets, nil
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

// arrivals returns the expected chats of an open interval.
func (p *staffingPlan) arrivals(from time.Time) float64 {
	return hundredths(p.chats.Arrivals(from) * (1 + p.asked.ExtraVolume))
}

// scheduled returns the agents to schedule so that a number of them is online.
func (p *staffingPlan) scheduled(agents int) float64 {
	return hundredths(float64(agents) / (1 - p.asked.Shrinkage))
}

// planChats adds the intervals. They are empty if chats is nil. Errors: those of ctx.
func (p *staffingPlan) planChats(ctx context.Context) error {
	for from, end := p.weekday(0), p.weekday(7); from.Before(end); from = from.Add(planning.Interval) {
		row := protocol.StaffingInterval{From: from.UnixMilli()}
		if p.chats != nil && p.isOpen(from) {
			row.Arrivals = p.arrivals(from)
			row.ArrivalsLow, row.ArrivalsHigh = p.chats.Range(row.Arrivals)
			row.Agents = max(1, p.team.Agents(row.Arrivals/planning.Interval.Hours()))
			row.Scheduled = p.scheduled(row.Agents)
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
