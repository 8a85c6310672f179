package report

import (
	"context"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	"parley/index/store"
)

// recentFor is how far back a report may begin to be added up from summaries. The longest day has 25 hours.
const recentFor = 26 * time.Hour

// periodLengths are those of summaries in milliseconds, the longest first. A period begins at a multiple of its length. Midnight is a multiple
// of 15 minutes in every time zone.
var periodLengths = [...]int64{4 * 3600_000, 3600_000, 15 * 60_000, 3 * 60_000, 30_000, shortestPeriod}

const shortestPeriod = 5000

// period is a range of unix milliseconds.
type period struct{ from, before int64 }

// split returns the fewest periods of summaries that cover as much of p as possible.
func (p period) split() (all []period) {
	for at := (p.from + shortestPeriod - 1) / shortestPeriod * shortestPeriod; ; {
		n := slices.IndexFunc(periodLengths[:], func(length int64) bool { return at%length == 0 && at+length <= p.before })
		if n < 0 {
			return all
		}
		all = append(all, period{at, at + periodLengths[n]})
		at += periodLengths[n]
	}
}

// sumRecent adds up what summaries can answer of a query. It returns rows for report.Merge, and the periods whose measurements remain to be counted.
func (x *Index) sumRecent(ctx context.Context, held *store.Query, q *report.Query, config *centre.Config, now int64) (rows []*report.Row, rest []period, err error) {
	left := period{q.Bounds[0], q.Bounds[len(q.Bounds)-1]}
	counts := countedQueues(q, config)
	if counts == nil || left.from < max(0, now-recentFor.Milliseconds()) || !slices.IsSorted(q.Bounds) {
		return nil, []period{left}, nil
	}
	of, team := seriesOf(q), id.FromBytes(q.Team)
	for n := 0; n+1 < len(q.Bounds) && q.Bounds[n] < now; n++ {
		parts := map[id.ID][]queueRows{} // by the group of the cells
		for _, p := range (period{q.Bounds[n], min(q.Bounds[n+1], now)}).split() {
			s, err := x.summaries.get(ctx, of, p, config, now, func() (cells, error) { return summarize(held, q, p, config) })
			if err != nil {
				return nil, nil, err
			}
			if left.from < p.from {
				rest = append(rest, period{left.from, p.from})
			}
			if of.byInbox {
				for inbox, rows := range s.cells {
					parts[inbox] = append(parts[inbox], rows)
				}
			} else if rows := s.cells[team]; rows != nil {
				parts[team] = append(parts[team], rows)
			}
			left.from = p.before
		}
		for group, ofGroup := range parts {
			for _, queue := range x.summaries.queues(group) {
				if (len(q.Queue) == 0 || id.FromBytes(q.Queue) == queue) && counts(queue) {
					rows = appendSum(rows, ofGroup, group, queue, q.Bounds[n], q.By)
				}
			}
		}
	}
	return rows, append(rest, left), nil
}

// countedQueues returns which queues count for the viewer of a query, or nil if the query needs more than the cells of summaries.
func countedQueues(q *report.Query, config *centre.Config) func(queue id.ID) bool {
	hasCells := q.By == report.By_NOTHING || q.By == report.By_QUEUE || q.By == report.By_INBOX && len(q.Team) == 0
	if !hasCells || q.Metric == report.Occupancy.Name || len(q.Agent) > 0 || q.Key != nil || q.Conversations > 0 || q.Missed || q.BusinessHours {
		return nil
	}
	// Cells have no histograms, and those of the queues do not add up to the total of volume.
	if unit := report.Find(q.Metric).Unit; unit != report.Count && unit != report.Share || q.Entered && !q.OfQueues() {
		return nil
	}
	viewer, team, supervised := id.FromBytes(q.Viewer), config.Teams[id.FromBytes(q.Team)], 0
	for _, member := range team.GetMembers() {
		if config.SupervisesMember(viewer, id.FromBytes(member)) {
			supervised++
		}
	}
	switch {
	case len(q.Team) > 0 && !team.Active():
		return nil
	case supervised == 0 || config.SeesAll(config.Agent(viewer)):
		return func(queue id.ID) bool { return config.Sees(viewer, queue) }
	case supervised == len(team.Members): // their work counts in every queue
		return func(id.ID) bool { return true }
	}
	return nil
}

// appendSum appends the sum of the rows of a queue in a group, if there are any.
func appendSum(rows []*report.Row, parts []queueRows, group, queue id.ID, from int64, by report.By) []*report.Row {
	var sum *report.Row
	for _, part := range parts {
		r := part[queue]
		if r == nil {
			continue
		}
		if sum == nil {
			switch sum = (&report.Row{From: from}); by {
			case report.By_QUEUE:
				sum.Key = r.Key
			case report.By_INBOX:
				sum.Key = id.Format(id.Inbox, group)
			}
			rows = append(rows, sum)
		}
		sum.Count, sum.Of = sum.Count+r.Count, sum.Of+r.Of
		sum.AddThreshold(r.Threshold)
	}
	return rows
}

// summarize counts the metric of a query in a period for each queue, whoever sees it. If the query names a team, it does so for each team,
// and if it is by inbox, for each inbox.
func summarize(held *store.Query, q *report.Query, p period, config *centre.Config) (cells, error) {
	tables := map[id.ID]*report.Table{}
	var groups []id.ID
	add := func(conversation id.ID, m *report.Measurement) {
		switch {
		case len(q.Team) > 0:
			groups = appendTeams(groups[:0], m, config)
		case q.By == report.By_INBOX:
			groups = append(groups[:0], id.FromBytes(m.Inbox))
		default:
			groups = append(groups[:0], id.ID{})
		}
		for _, group := range groups {
			if tables[group] == nil {
				byQueue := &report.Query{Metric: q.Metric, By: report.By_QUEUE, Bounds: []int64{p.from, p.before}, Within: q.Within, Short: q.Short,
					Inbox: q.Inbox, Entered: q.Entered, PastThresholds: q.PastThresholds}
				if len(q.Team) > 0 {
					byQueue.Team = group.Bytes()
				}
				tables[group] = report.NewTable(byQueue, report.Scope{Config: config})
			}
			tables[group].Add(conversation, m)
		}
	}
	for _, n := range q.Shards {
		for _, kind := range report.Find(q.Metric).Kinds() {
			if err := measurements(held, uint16(n), kind, p, add); err != nil {
				return nil, err
			}
		}
	}
	all := cells{}
	for group, table := range tables {
		all[group] = queueRows{}
		for _, r := range table.Rows() {
			queue, _ := id.Parse(id.Queue, r.Key) // zero for the empty key
			all[group][queue] = r
		}
	}
	return all, nil
}

// appendTeams appends the teams for which a measurement may count, each once.
func appendTeams(teams []id.ID, m *report.Measurement, config *centre.Config) []id.ID {
	for _, agent := range append([][]byte{m.Agent}, m.Wrote...) {
		for _, t := range config.TeamsOf(id.FromBytes(agent)) {
			if team := id.FromBytes(t.Id); !slices.Contains(teams, team) {
				teams = append(teams, team)
			}
		}
	}
	return teams
}
