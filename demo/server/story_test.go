package server_test

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/gateway/protocol"
)

// checkStory checks what docs/start/tour.md promises of the reports of the week that begins on monday.
func checkStory(t *testing.T, monday time.Time, report func(protocol.Report) []protocol.ReportRow) {
	t.Helper()
	ofWeek := func(weeks int, q protocol.Report) []protocol.ReportRow {
		q.Since, q.Until = monday.AddDate(0, 0, 7*weeks).UnixMilli(), monday.AddDate(0, 0, 7*weeks+7).UnixMilli()
		return report(q)
	}
	field, _ := reflect.TypeFor[protocol.Report]().FieldByName("Metric")
	for metric := range strings.SplitSeq(field.Tag.Get("enum"), ",") {
		if strings.HasPrefix(metric, "tool_") { // the demo has no model
			continue
		}
		rows := ofWeek(0, protocol.Report{Metric: metric})
		if len(rows) != 1 || rows[0].Count == 0 {
			t.Errorf("%s is empty: %+v", metric, rows)
		}
	}

	answers := counts(ofWeek(0, protocol.Report{Metric: "rating_response", By: "channel"}))
	if answers["web"] == 0 || answers["email"] == 0 {
		t.Errorf("the requests for ratings have the answers %v", answers)
	}

	byReason := protocol.Report{Metric: "volume", By: "attribute", Attribute: demo.Reason}
	before, after := counts(ofWeek(-1, byReason)), counts(ofWeek(0, byReason))
	if after[demo.ReasonLate] < 2*before[demo.ReasonLate] || len(after) != 9 || after[""] == 0 {
		t.Errorf("the reasons went from %v to %v", before, after)
	}
	byLabel := protocol.Report{Metric: "volume", By: "label"}
	before, after = counts(ofWeek(-1, byLabel)), counts(ofWeek(0, byLabel))
	if after["Fjordpost"] < 3*before["Fjordpost"] || 2*after["Alpine Express"] > 3*before["Alpine Express"] {
		t.Errorf("the labels went from %v to %v", before, after)
	}

	missed := func(r protocol.ReportRow) uint64 { return *r.Of - r.Count }
	hours := ofWeek(0, protocol.Report{Metric: "service_level", Interval: "hour"})
	worst := slices.MaxFunc(hours, func(a, b protocol.ReportRow) int { return cmp.Compare(missed(a), missed(b)) })
	if at := time.UnixMilli(worst.From).UTC().Format("Mon 15:04"); at != "Tue 10:00" || missed(worst) < worst.Count {
		t.Errorf("the worst hour is %s, with %d of %d in time", at, worst.Count, *worst.Of)
	}

	for _, r := range ofWeek(0, protocol.Report{Metric: "satisfaction", By: "agent"}) {
		if percent := 100 * r.Count / *r.Of; (percent < 55) != (r.Name == "Tomas Novák") {
			t.Errorf("%s has a satisfaction of %d %%", r.Name, percent)
		}
	}
}

func counts(rows []protocol.ReportRow) map[string]uint64 {
	byName := map[string]uint64{}
	for _, r := range rows {
		byName[cmp.Or(r.Name, r.Key)] = r.Count
	}
	return byName
}
