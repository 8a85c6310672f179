package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"parley/gateway/protocol"
	"parley/internal/zone"
)

// tableSums says how each report follows from the tables. key is the group, total the sum of a duration, and of what a
// share is compared with.
var tableSums = []struct{ metric, by, from, key, count, total, of string }{
	{metric: "volume", by: "day", from: "conversations", key: "day", count: "count(*)"},
	{metric: "volume", by: "topic", from: "conversations", key: "topic", count: "count(*)"},
	{metric: "volume", by: "hour", from: "conversations", key: "printf('%02d', hour)", count: "count(*)"},
	{metric: "waiting", by: "queue", from: "conversations", key: "wait_queue_id", count: "count(wait_ms)", total: "sum(wait_ms)"},
	{metric: "service_level", by: "queue", from: "conversations", key: "wait_queue_id",
		count: "count(*) FILTER (answered_in_time)", of: "count(wait_ms) + sum(abandons)"},
	{metric: "abandoned", from: "conversations", count: "sum(abandons)", of: "count(wait_ms) + sum(abandons)"},
	{metric: "first_response", from: "conversations", count: "sum(responses)", total: "sum(response_ms)"},
	{metric: "handling", from: "conversations", count: "sum(assignments)", total: "sum(handle_ms)"},
	{metric: "resolution", from: "conversations", count: "sum(resolutions)", total: "sum(resolution_ms)"},
	{metric: "reopened", from: "conversations", count: "sum(reopens)", of: "sum(resolutions)"},
	{metric: "transfers", from: "conversations", count: "sum(transfers)"},
	{metric: "satisfaction", from: "conversations", count: "count(*) FILTER (rating = 'good')", of: "count(rating)"},
	{metric: "volume", by: "label", from: "labelled", key: "label_id", count: "count(*)"},
	{metric: "first_response", by: "agent", from: "parts", key: "agent_id", count: "sum(responses)", total: "sum(response_ms)"},
	{metric: "handling", by: "agent", from: "parts", key: "agent_id", count: "sum(assignments)", total: "sum(handle_ms)"},
	{metric: "handling", by: "queue", from: "parts", key: "queue_id", count: "sum(assignments)", total: "sum(handle_ms)"},
	{metric: "transfers", by: "agent", from: "parts", key: "agent_id", count: "sum(transfers)"},
	{metric: "resolution", by: "agent", from: "parts", key: "agent_id", count: "sum(resolutions)"},
	{metric: "satisfaction", by: "agent", from: "parts", key: "agent_id", count: "count(*) FILTER (rating = 'good')", of: "count(rating)"},
}

// loadTables reads the files. labelled has a row for each label of a conversation, and one for a conversation without
// any.
const loadTables = `
CREATE TABLE conversations AS FROM 'conversations/*.parquet';
CREATE TABLE parts AS FROM 'parts/*.parquet';
CREATE VIEW labelled AS SELECT unnest(if(len(ids) = 0, [''], ids)) AS label_id FROM (SELECT label_ids::VARCHAR[] AS ids FROM conversations);
`

// compare compares the sums of the tables in a folder with the reports and the states of the agents.
func (p *tablesProof) compare(folder, format string) {
	p.t.Helper()
	orZero := func(sum string) string { return "coalesce(" + cmp.Or(sum, "0") + ", 0)::BIGINT" }
	var queries []string // are run together, because DuckDB takes seconds to find the types of CSV files
	for n, s := range tableSums {
		queries = append(queries, fmt.Sprintf(
			"SELECT %d AS query, coalesce((%s)::VARCHAR, '') AS key, %s AS n, %s AS total, %s AS whole FROM %s GROUP BY 2",
			n, cmp.Or(s.key, "''"), orZero(s.count), orZero(s.total), orZero(s.of), s.from))
	}
	sums := p.query(folder, inFormat(loadTables, format)+strings.Join(queries, " UNION ALL "))
	for n, s := range tableSums {
		want := p.report(s.metric, s.by)
		for _, row := range sums {
			if row["query"] != float64(n) {
				continue
			}
			key, count, of := row["key"].(string), row["n"].(float64), row["whole"].(float64)
			reported := want[key]
			delete(want, key)
			// A report has the mean in whole milliseconds, and no sum.
			sameMean := s.total == "" || count == 0 || math.Abs(row["total"].(float64)/count-float64(reported.MeanMS)) < 1
			if count != float64(reported.Count) || !sameMean || of != float64(*cmp.Or(reported.Of, new(uint64))) {
				p.t.Errorf("%s by %q: the tables have %v, and the report %+v", s.metric, s.by, row, reported)
			}
		}
		for key, reported := range want {
			if reported.Count > 0 {
				p.t.Errorf("%s by %q: the tables lack %q: %+v", s.metric, s.by, key, reported)
			}
		}
	}
	var online []map[string]any
	for _, a := range slices.SortedFunc(slices.Values(p.states().Agents), func(a, b protocol.AgentStates) int { return cmp.Compare(a.ID, b.ID) }) {
		var ms int64
		for n, s := range a.States[1:] { // the last one is offline
			if a.States[n].State != "offline" {
				ms += s.From - a.States[n].From
			}
		}
		online = append(online, map[string]any{"agent_id": a.ID, "ms": float64(ms)})
	}
	const sql = "SELECT agent_id, sum(duration_ms)::BIGINT AS ms FROM 'states/*.parquet' GROUP BY 1 ORDER BY 1"
	p.wantSame(folder, "the states", inFormat(sql, format), online)
}

// report returns the rows of a report on the whole history, by key or by day. Something must have been counted.
func (p *tablesProof) report(metric, by string) map[string]protocol.ReportRow {
	request := protocol.Report{Metric: metric, By: by, Since: p.since.UnixMilli(), Until: time.Now().UnixMilli()}
	if by == "day" {
		request.By, request.Interval = "", by
	}
	var ok protocol.ReportOK
	eventually(p.t, "the report is complete", func() bool {
		ok = protocol.ReportOK{}
		p.call("report", request, &ok)
		return !ok.Partial
	})
	rows, counted := map[string]protocol.ReportRow{}, uint64(0)
	for _, r := range ok.Rows {
		if by == "day" {
			r.Key = time.UnixMilli(r.From).In(zone.OrUTC(ok.Definition.Zone)).Format(time.DateOnly)
		}
		rows[r.Key] = r
		counted += r.Count
	}
	if counted == 0 {
		p.t.Errorf("the history has nothing for %s by %q", metric, by)
	}
	return rows
}

func (p *tablesProof) runQueriesOfTheGuide(folder, format string) {
	guide, err := os.ReadFile("../../docs/guides/tables.md")
	do(p.t, err)
	queries := regexp.MustCompile("(?s)```sql\n(.*?)```").FindAllSubmatch(guide, -1)
	if len(queries) != 5 {
		p.t.Errorf("the guide has %d queries", len(queries))
	}
	for _, q := range queries {
		rows := p.query(folder, inFormat(string(q[1]), format))
		if len(rows) < 2 {
			p.t.Fatalf("%s returns %v", q[1], rows)
		}
		p.t.Logf("%d rows, such as %v", len(rows), rows[0])
	}
}

func inFormat(sql, format string) string { return strings.ReplaceAll(sql, ".parquet", "."+format) }

func (p *tablesProof) query(folder, sql string) (rows []map[string]any) {
	p.t.Helper()
	// Without this setting DuckDB would download an extension that its build lacks.
	command := exec.CommandContext(p.t.Context(), p.duckdb, "-json", "-bail", "-c", "SET autoinstall_known_extensions = false;"+sql)
	command.Dir, command.Stderr = folder, p.t.Output()
	out, err := command.Output()
	if err == nil && len(out) > 0 {
		err = json.Unmarshal(out, &rows)
	}
	if err != nil {
		p.t.Fatalf("%s: %v", sql, err)
	}
	return rows
}

func (p *tablesProof) wantSame(folder, what, sql string, want []map[string]any) {
	p.t.Helper()
	if got := p.query(folder, sql); !reflect.DeepEqual(got, want) {
		p.t.Errorf("%s: %v, want %v", what, got, want)
	}
}
