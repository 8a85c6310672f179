package reports

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/report"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/internal/zone"
	"parley/service"
)

// maxMetrics is the number of figures in one request.
const maxMetrics = 10

// maxPageRows is the number of rows in an answer with a limit. Each page counts all groups again, so one page
// holds 5,000 agents in two times.
const maxPageRows = 10_000

// maxShortPage is the number of groups up to which only those of the page get histograms. These take most of the
// time of a report with thousands of groups, so counting twice is faster.
const maxShortPage = 100

// sortByName is the value of sort that is no metric.
const sortByName = "name"

// figure is one metric of a request in one of its times.
type figure struct {
	query   *report.Query
	rows    []*report.Row
	partial bool

	valuesForPageOnly bool // the metric has values, and only those of a short page have to be precise
}

// count sets the rows.
func (f *figure) count(ctx context.Context, env *service.Env) *protocol.Error {
	answer, partial := ask(ctx, env, f.query)
	most := f.query.RowLimit()
	if len(answer.Rows) > most {
		return service.Invalid("by").With("rows", len(answer.Rows)).With("most", most).
			Say("This report has more than %d rows. Choose a shorter time, or a filter.", most)
	}
	if ctx.Err() != nil {
		return service.Fault(ctx.Err())
	}
	f.rows, f.partial = answer.Rows, f.partial || partial
	return nil
}

// lacksValues reports whether the rows were counted without values, or have lost precision among all groups.
func (f *figure) lacksValues() bool {
	isCoarse := func(r *report.Row) bool { return r.Count > 0 && r.ExtraBits < f.query.ExtraBits }
	return f.valuesForPageOnly && len(f.rows) > 0 && (f.query.CountsOnly || slices.ContainsFunc(f.rows, isCoarse))
}

// recountPage replaces the rows with those of a query for only their groups.
func (f *figure) recountPage(ctx context.Context, env *service.Env) *protocol.Error {
	f.query = f.query.CloneFor(nil) // a node that has not answered in time may still read the first query
	f.query.CountsOnly = false
	for _, r := range f.rows {
		f.query.Keys = append(f.query.Keys, r.Key)
	}
	return f.count(ctx, env)
}

// fitsOnPage reports whether the configuration shows that a page has all groups.
func fitsOnPage(by report.By, limit int, config *centre.Config) bool {
	switch by {
	case report.By_INBOX:
		return len(config.Inboxes) <= limit
	case report.By_QUEUE:
		return len(config.Queues) <= limit
	case report.By_TEAM:
		return len(config.Teams) <= limit
	case report.By_AGENT:
		return len(config.Agents) <= limit
	}
	return false
}

// reportsOn returns several figures with the same groups and filters.
func reportsOn(ctx context.Context, x *service.Exec, b *protocol.Reports) (*protocol.ReportsOK, *protocol.Error) {
	config := x.Backend.Config()
	figures, bad := figuresOf(b, config)
	if bad != nil {
		return nil, bad
	}
	for _, f := range figures {
		if f.query.Since() > x.Backend.ClusterVersion() {
			return nil, service.Fault(entity.ErrClusterVersion)
		}
	}
	hasPages := b.Limit > 0 && x.Backend.ClusterVersion() >= report.ColumnsSince
	for n, f := range figures {
		f.query.Viewer = x.Caller.ID.Bytes()
		if hasPages {
			f.query.MaxRows = report.MaxGroups
			f.valuesForPageOnly = b.Limit <= maxShortPage && report.Find(f.query.Metric).HasValues()
			isSortedBy := n == slices.Index(b.Metrics, b.Sort)
			f.query.CountsOnly = f.valuesForPageOnly && !isSortedBy && !fitsOnPage(f.query.By, b.Limit, config)
		}
		if bad := f.count(ctx, x.Env); bad != nil {
			return nil, bad
		}
	}
	ok := &protocol.ReportsOK{}
	if b.By != "" && b.Interval == "" {
		groups := sortedGroups(b, figures, config)
		ok.Total = len(groups)
		keepPage(b, groups, figures)
		for _, f := range figures {
			if !f.lacksValues() {
				continue
			}
			if bad := f.recountPage(ctx, x.Env); bad != nil {
				return nil, bad
			}
		}
		for _, g := range sortedGroups(b, figures, config) { // more precise values can have another order
			ok.Groups = append(ok.Groups, g.ReportGroup)
		}
	}
	rows := 0
	for n, f := range figures {
		one := reportOf(f.query, f.rows, f.partial, config, x.Now())
		rows += len(one.Rows)
		if n < len(b.Metrics) {
			ok.Reports = append(ok.Reports, *one)
		} else {
			ok.Previous = append(ok.Previous, *one)
		}
	}
	most := report.MaxRows
	if b.Limit > 0 {
		most = maxPageRows
	}
	if rows > most {
		return nil, service.Invalid("metrics").With("rows", rows).With("most", most).
			Say("These reports have %d rows, and at most %d are possible. Ask for fewer metrics, groups or intervals.",
				rows, most)
	}
	return ok, nil
}

// figuresOf checks a request, and returns its metrics, followed by those of the previous time.
func figuresOf(b *protocol.Reports, config *centre.Config) (figures []*figure, _ *protocol.Error) {
	isPaged := b.Limit != 0 || b.Offset != 0 || b.Sort != ""
	switch {
	case len(b.Metrics) == 0 || len(b.Metrics) > maxMetrics:
		return nil, service.Invalid("metrics").Say("Name 1 to %d metrics.", maxMetrics)
	case isPaged && (b.By == "" || b.Interval != ""):
		return nil, service.Invalid("limit").
			Say("Only groups can be sorted and paged: name by, and leave out interval.")
	case b.Limit < 0 || b.Limit > maxPageRows:
		return nil, service.Invalid("limit").Say("A page has 1 to %d groups.", maxPageRows)
	case b.Offset < 0:
		return nil, service.Invalid("offset").Say("The offset cannot be negative.")
	case b.Sort != "" && b.Sort != sortByName && !slices.Contains(b.Metrics, b.Sort):
		return nil, service.Invalid("sort").Say("Sort by name, or by one of the metrics of the request.")
	}
	for _, metric := range b.Metrics {
		if !isReported(report.Find(metric)) {
			return nil, service.Invalid("metrics").Say("There is no metric %.40q.", metric)
		}
	}
	if b.Previous != nil && (b.Previous.Since < 0 || b.Previous.Until <= b.Previous.Since) {
		return nil, service.Invalid("previous").Say("The previous time has to end after it begins.")
	}
	periods := []protocol.ReportPeriod{{Since: b.Since, Until: b.Until}}
	if b.Previous != nil {
		periods = append(periods, *b.Previous)
	}
	for _, period := range periods {
		for _, metric := range b.Metrics {
			q, bad := reportQuery(&protocol.Report{
				Metric: metric, By: b.By, Since: period.Since, Until: period.Until, Interval: b.Interval,
				Queue: b.Queue, Inbox: b.Inbox, Agent: b.Agent, Team: b.Team,
				Attribute: b.Attribute, Attributes: b.Attributes,
				WithinMS: b.WithinMS, ShortMS: b.ShortMS, BusinessHours: b.BusinessHours,
			}, config, zone.OrUTC(config.Settings.GetZone()))
			if bad != nil {
				return nil, bad
			}
			figures = append(figures, &figure{query: q})
		}
	}
	return figures, nil
}

// rankedGroup is a group with what it is sorted by.
type rankedGroup struct {
	protocol.ReportGroup
	sortName string
	value    float64
	hasValue bool
}

// sortedGroups returns the groups that have a row in any figure, in the order that the request asks for.
func sortedGroups(b *protocol.Reports, figures []*figure, config *centre.Config) []*rankedGroup {
	groups := map[string]*rankedGroup{}
	for _, f := range figures {
		for _, r := range f.rows {
			if groups[r.Key] == nil {
				name := groupName(f.query.By, r.Key, config)
				groups[r.Key] = &rankedGroup{
					Key: r.Key, Name: name,
					sortName: spelling.SortKey(cmp.Or(name, r.Key)),
				}
			}
		}
	}
	sortedBy, unit := figures[0], report.Count
	if n := slices.Index(b.Metrics, b.Sort); n >= 0 {
		sortedBy, unit = figures[n], report.Find(b.Sort).Unit
	}
	for _, r := range sortedBy.rows {
		groups[r.Key].value, groups[r.Key].hasValue = shownValue(r, unit)
	}
	direction := -1
	if b.Ascending {
		direction = 1
	}
	return slices.SortedFunc(maps.Values(groups), func(g, h *rankedGroup) int {
		byName := cmp.Or(cmp.Compare(g.sortName, h.sortName), cmp.Compare(g.Key, h.Key))
		switch {
		case b.Sort == sortByName:
			return direction * byName
		case unit == report.Count, g.hasValue == h.hasValue:
			return cmp.Or(direction*cmp.Compare(g.value, h.value), byName)
		case g.hasValue:
			return -1
		}
		return 1
	})
}

// shownValue returns the count, the share or the median of a row, and whether it has one.
func shownValue(r *report.Row, unit report.Unit) (float64, bool) {
	switch unit {
	case report.Count:
		return float64(r.Count), true
	case report.Share:
		return float64(r.Count) / float64(max(r.Of, 1)), r.Of > 0
	}
	return float64(r.RankingMedian()), r.Count > 0
}

// keepPage removes the rows of groups that are not on the page from the figures.
func keepPage(b *protocol.Reports, groups []*rankedGroup, figures []*figure) {
	groups = groups[min(b.Offset, len(groups)):]
	if b.Limit > 0 {
		groups = groups[:min(b.Limit, len(groups))]
	}
	onPage := map[string]bool{}
	for _, g := range groups {
		onPage[g.Key] = true
	}
	for _, f := range figures {
		f.rows = slices.DeleteFunc(f.rows, func(r *report.Row) bool { return !onPage[r.Key] })
	}
}
