package reports_test

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/report"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
	"parley/service/backend"
)

func TestSeveralReportsArePagedTogether(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		putAttribute(r, protocol.Attribute{Key: "reason", Type: "choice", Choices: []string{"a", "B", "c", "gone"}})
		startWith(r, 1, protocol.Values{"reason": "gone"})
		startWith(r, 2, protocol.Values{"reason": "c"})
		r.Pass(time.Second)
		since := time.Now().UnixMilli()
		for n, reason := range []string{"a", "B", "B", "c", "c", "c"} {
			conv := startWith(r, byte(10+n), protocol.Values{"reason": reason})
			if n == 1 {
				Do[protocol.Empty](r.Visitor(11), "end", protocol.OfConv{Conv: conv})
			}
		}
		ask := func(change func(*protocol.Reports)) (got protocol.ReportsOK, order string) {
			q := protocol.Reports{
				Metrics: []string{"volume", "abandoned"}, By: "attribute", Attribute: "reason",
				Since: since, Until: since + 3_600_000, Previous: &protocol.ReportPeriod{Until: since},
			}
			change(&q)
			got = Do[protocol.ReportsOK](boss, "reports", q)
			for _, g := range got.Groups {
				order += g.Key + " "
			}
			return got, order
		}
		for want, change := range map[string]func(*protocol.Reports){
			"c B a gone ": func(*protocol.Reports) {},
			"gone a B c ": func(q *protocol.Reports) { q.Ascending = true },
			"a B c gone ": func(q *protocol.Reports) { q.Sort, q.Ascending = "name", true },
			"B a c gone ": func(q *protocol.Reports) { q.Sort, q.Ascending = "abandoned", true }, // the others have no share
			"B a ":        func(q *protocol.Reports) { q.Limit, q.Offset = 2, 1 },
			"":            func(q *protocol.Reports) { q.Offset = 9 },
		} {
			got, order := ask(change)
			if order != want || got.Total != 4 {
				t.Errorf("%q of %d, want %q of 4", order, got.Total, want)
			}
		}
		page, _ := ask(func(q *protocol.Reports) { q.Limit = 1 })
		if counts(page.Reports[0].Rows) != "c:3" || counts(page.Reports[1].Rows) != "" || counts(page.Previous[0].Rows) != "c:1" {
			t.Errorf("the first page: %+v", page)
		}
		all, _ := ask(func(*protocol.Reports) {})
		alone := Do[protocol.ReportOK](boss, "report", protocol.Report{
			Metric: "abandoned", By: "attribute", Attribute: "reason", Since: since, Until: since + 3_600_000,
		})
		if !reflect.DeepEqual(all.Reports[1], alone) {
			t.Errorf("%+v, but alone %+v", all.Reports[1], alone)
		}
	})
}

// manyGroups counts with the precision that is left among thousands of groups, unless a query names its groups.
type manyGroups struct{ backend.Backend }

func (m manyGroups) Query(ctx context.Context, q actors.Query) []event.Message {
	queryFor := q.For
	q.For = func(shards []uint32) event.Message {
		asked := queryFor(shards)
		query, isReport := asked.(*report.Query)
		if isReport && len(query.Keys) == 0 {
			query.ExtraBits = 0
		}
		return asked
	}
	return m.Backend.Query(ctx, q)
}

// Only the groups of a short page get their durations, in a second query.
func TestAShortPageHasTheDurationsOfALongOne(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		putAttribute(r, protocol.Attribute{Key: "reason", Type: "choice", Choices: []string{"a", "b", "c"}})
		for n, reason := range []string{"a", "b", "b", "c", "c", "c"} {
			conv := protocol.OfConv{Conv: startWith(r, byte(1+n), protocol.Values{"reason": reason})}
			r.Pass(time.Duration(10-n) * time.Second)
			r.Node.Connect(gatewaytest.Ana)
			Do[protocol.Empty](r.As(service.Agent), "pick", conv)
			r.Pass(time.Duration(1+n) * time.Second)
			Do[protocol.Empty](r.Visitor(byte(1+n)), "end", conv)
		}
		large := r.NewApp(manyGroups{r.Node})
		for sort, first := range map[string]string{"": "c", "waiting": "a", "handling": "c"} {
			q := protocol.Reports{
				Metrics: []string{"waiting", "handling"}, By: "attribute", Attribute: "reason",
				Until: time.Now().Add(time.Hour).UnixMilli(), Sort: sort, Limit: 1000,
			}
			long := Do[protocol.ReportsOK](r.As(service.Supervisor), "reports", q)
			q.Limit = 1
			short := Do[protocol.ReportsOK](r.As(service.Supervisor).At(large), "reports", q)
			for n, all := range long.Reports {
				want := slices.DeleteFunc(all.Rows, func(row protocol.ReportRow) bool { return row.Key != first })
				if len(want) != 1 || short.Total != 3 || !reflect.DeepEqual(short.Reports[n].Rows, want) {
					t.Errorf("sorted by %q: %+v, want %+v", sort, short, want)
				}
			}
		}
	})
}

func TestSeveralReportsRefuseWhatMakesNoSense(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		volume, hours := []string{"volume"}, (600 * time.Hour).Milliseconds()
		for says, q := range map[string]protocol.Reports{
			"Name 1 to 10 metrics":    {Until: 1},
			"There is no metric":      {Metrics: []string{"volume", "profit"}, Until: 1},
			"Only groups can be":      {Metrics: volume, Limit: 5, Until: 1},
			"A page has 1 to":         {Metrics: volume, By: "queue", Limit: -1, Until: 1},
			"cannot be negative":      {Metrics: volume, By: "queue", Offset: -1, Until: 1},
			"Sort by name":            {Metrics: volume, By: "queue", Sort: "waiting", Until: 1},
			"has to end after":        {Metrics: volume, Until: 1, Previous: &protocol.ReportPeriod{}},
			"These reports have 1200": {Metrics: []string{"volume", "waiting"}, Interval: "hour", Until: hours},
		} {
			a := r.As(service.Supervisor).Call("reports", q)
			if a.Code() != protocol.Invalid || !strings.Contains(string(a.Body), says) {
				t.Errorf("%+v: %s", q, a.Body)
			}
		}
	})
}

// A node of 0.4.0 would ignore an attribute and the groups of a page.
func TestAtClusterVersion5ReportsHavePagesAndNoAttributes(t *testing.T) {
	RunWith(t, gatewaytest.Options{Lists: true, ClusterVersion: 5}, func(t *testing.T, r *Centre) {
		putAttribute(r, protocol.Attribute{Key: "reason", Type: "choice", Choices: []string{"a"}})
		startWith(r, 1, protocol.Values{"reason": "a"})
		boss, until := r.As(service.Supervisor), time.Now().Add(time.Hour).UnixMilli()
		for _, q := range []protocol.Reports{
			{Metrics: []string{"volume"}, By: "attribute", Attribute: "reason"},
			{Metrics: []string{"volume"}, Attributes: map[string][]string{"reason": {"a"}}},
			{Metrics: []string{"volume", "repeat_contacts"}},
		} {
			q.Until = until
			if got := boss.Call("reports", q); got.Code() != "cluster_version" {
				t.Errorf("%+v: %s", q, got.Body)
			}
		}
		q := protocol.Reports{Metrics: []string{"volume", "waiting"}, By: "queue", Limit: 1, Until: until}
		page := Do[protocol.ReportsOK](boss, "reports", q)
		if page.Total != 1 || page.Reports[0].Rows[0].Count != 1 {
			t.Errorf("a page of queues: %+v", page)
		}
	})
}
