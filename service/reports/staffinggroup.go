package reports

import (
	"context"
	"slices"

	"parley/engine/id"
	"parley/engine/planning"
	"parley/gateway/protocol"
	"parley/internal/cpushare"
)

// planGroup names the queues that share their agents with the plan's queue, and plans them together if that is asked.
func (p *staffingPlan) planGroup(ctx context.Context) error {
	group := p.group()
	if group == nil {
		return nil
	}
	for _, queue := range group.Queues {
		p.ok.Group = append(p.ok.Group, id.Format(id.Queue, queue))
	}
	if !p.asked.Together {
		return nil
	}
	plans, err := p.readGroup(ctx, group)
	if err != nil || len(plans) < 2 {
		return err
	}
	together := &protocol.SharedStaffing{}
	for _, plan := range plans {
		together.Queues = append(together.Queues, id.Format(id.Queue, plan.queue))
	}
	for from, end := p.weekday(0), p.weekday(7); from.Before(end); from = from.Add(planning.Interval) {
		var loads []planning.Load
		for _, plan := range plans {
			if plan.isOpen(from) {
				perHour := plan.arrivals(from) / planning.Interval.Hours()
				loads = append(loads, planning.Load{Staffing: plan.team, PerHour: perHour, Priority: plan.settings.Rank()})
			}
		}
		row := protocol.SharedInterval{From: from.UnixMilli()}
		if len(loads) > 0 {
			row.Agents = max(1, planning.SharedAgents(loads))
			row.Scheduled = p.scheduled(row.Agents)
		}
		if !group.CanStaff(row.Agents) {
			return nil
		}
		together.Intervals = append(together.Intervals, row)
		if err := cpushare.Yield(ctx); err != nil {
			return err
		}
	}
	p.ok.Together = together
	return nil
}

// group returns the group of the plan's queue among the queues that the caller sees, or nil if the queue is alone.
func (p *staffingPlan) group() *planning.Group {
	config := p.Backend.Config()
	var queues []id.ID
	for queue, settings := range config.Queues {
		if !settings.Archived && config.Sees(p.Caller.ID, queue) {
			queues = append(queues, queue)
		}
	}
	for _, group := range planning.Groups(config, queues) {
		if len(group.Queues) > 1 && slices.Contains(group.Queues, p.queue) {
			return group
		}
	}
	return nil
}

// readGroup returns the plans of those queues of a group that have a forecast of chats.
func (p *staffingPlan) readGroup(ctx context.Context, group *planning.Group) ([]*staffingPlan, error) {
	var plans []*staffingPlan
	for _, queue := range group.Queues {
		plan := p
		if queue != p.queue {
			plan = newStaffingPlan(p.Exec, queue, p.asked)
			if _, err := plan.readHistory(ctx); err != nil {
				return nil, err
			}
		}
		if plan.chats != nil {
			plans = append(plans, plan)
		}
	}
	return plans, nil
}
