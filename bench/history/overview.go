package history

import (
	"slices"
	"time"

	"parley/engine/centre"
	"parley/gateway/protocol"
)

// ReportScope is what the requests for reports depend on.
type ReportScope struct {
	Days      protocol.ReportPeriod // whole days in UTC that have all conversations
	HasReason bool                  // the centre has the attribute of a LargeCentre; that of an older release has not
}

// ScopeOf returns the scope of a centre.
func ScopeOf(c *centre.Config, days protocol.ReportPeriod) ReportScope {
	return ReportScope{Days: days, HasReason: c.Attribute(reasonKey) != nil}
}

// The page of the overview's tables, and the longest time of its heat map.
const (
	overviewPage = 15
	heatSpan     = 35 * 24 * time.Hour
)

// overview returns the requests that web/console/reports/Overview.tsx sends at once when it is opened.
// They are a copy, so change them together with that page.
func (s ReportScope) overview() []protocol.Reports {
	since, until := s.Days.Since, s.Days.Until
	previous := &protocol.ReportPeriod{Since: since - (until - since), Until: since}
	ofQueues := []string{
		"volume", "service_level", "sla_attainment", "waiting", "abandoned", "handling", "satisfaction",
	}
	requests := []protocol.Reports{
		{Metrics: slices.Concat(ofQueues, []string{"first_response", "occupancy"}), Previous: previous},
		{Metrics: []string{"volume"}, Interval: "hour", Since: max(since, until-heatSpan.Milliseconds())},
		{Metrics: ofQueues, By: "inbox", Limit: overviewPage},
		{Metrics: ofQueues, By: "queue", Limit: overviewPage},
		{
			Metrics: []string{"handling", "sla_attainment", "first_response", "satisfaction", "occupancy"},
			By:      "agent", Limit: overviewPage,
		},
	}
	if s.HasReason {
		requests = slices.Insert(requests, 1, protocol.Reports{
			Metrics: []string{"volume"}, By: "attribute", Attribute: reasonKey, Previous: previous,
			Sort: "name", Ascending: true, Limit: 5000,
		})
	}
	return s.within(requests...)
}

// shareByQueue returns the request for one report.
func (s ReportScope) shareByQueue() []protocol.Reports {
	return s.within(protocol.Reports{Metrics: []string{"service_level"}, By: "queue"})
}

// medianByAgent returns the request for the agents with the longest handle time.
func (s ReportScope) medianByAgent() []protocol.Reports {
	return s.within(protocol.Reports{Metrics: []string{"handling"}, By: "agent", Sort: "handling", Limit: overviewPage})
}

// within limits requests to the days of the scope.
func (s ReportScope) within(requests ...protocol.Reports) []protocol.Reports {
	for i := range requests {
		requests[i].Since = max(requests[i].Since, s.Days.Since)
		requests[i].Until = s.Days.Until
	}
	return requests
}
