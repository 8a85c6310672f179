package apitest_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/service/reports"
)

// recounted makes a report from the log of each conversation.
func recounted(h *testCentre, convs []string, q protocol.Report) *protocol.ReportOK {
	ok, refused := reports.Count(&q, h.node.Config(), time.Now(), func(q *report.Query) (*report.Answer, bool) {
		var all []report.Recounted
		for _, name := range convs {
			c, err := id.Parse(id.Conversation, name)
			h.ok(err)
			events, err := h.node.History(h.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 1000})
			h.ok(err)
			measured, labels := report.Recount(events)
			all = append(all, report.Recounted{Conversation: c, Measured: measured, Labels: labels})
		}
		return &report.Answer{Rows: report.CountRecounted(q, report.Scope{Config: h.node.Config()}, all).Rows}, false
	})
	if refused != nil {
		h.t.Fatal(refused)
	}
	return ok
}

// Each report is the same as a slow recount of the log, whatever customers and agents do, and agrees with the wall.
func TestReportsAreThoseOfTheLog(t *testing.T) {
	for seed := range uint64(2) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inCentreWith(t, true, func(h *testCentre) {
				supervisor, since := h.agent(2), time.Now().Add(-time.Minute)
				seen := map[string]uint64{}
				h.busy(rand.New(rand.NewPCG(seed, 2)), supervisor, 150, func(convs []string) {
					clear(seen)
					for _, m := range report.Metrics {
						h.pass(100 * time.Millisecond) // a socket may send 50 commands a second
						for _, by := range []string{"", "queue", "agent", "style", "hour"} {
							q := protocol.Report{Metric: m.Name, By: by, Since: since.UnixMilli(), Until: since.Add(30 * time.Minute).UnixMilli()}
							// This centre has no bot and no merges, and the test recounts no contacts.
							unmeasured := strings.HasPrefix(m.Name, "bot_") || m == report.RepeatContacts || m == report.Merged
							if unmeasured || m.Groups(report.By_TOOL) || !m.Groups(reports.Groups[by]) {
								continue
							}
							if by != "hour" {
								q.Interval = "15m"
							}
							var got protocol.ReportOK
							answer := supervisor.call("report", q)
							if answer.Error != nil {
								t.Fatalf("%s by %q: %+v", m.Name, by, answer.Error)
							}
							h.ok(json.Unmarshal(answer.OK, &got))
							want := recounted(h, convs, q)
							if !reflect.DeepEqual(got.Rows, want.Rows) {
								t.Fatalf("%s by %q: %+v\nthe log says %+v", m.Name, by, got.Rows, want.Rows)
							}
							if by == "queue" {
								for _, row := range got.Rows {
									seen[m.Name+" "+row.Name] += row.Count
								}
							}
						}
					}
					wall := recount(h, convs)
					for _, queue := range []string{"Sales", "Support"} {
						if answered, abandoned := wall["answered "+queue], wall["abandoned "+queue]; uint64(answered) != seen["waiting "+queue] || uint64(abandoned) != seen["abandoned "+queue] {
							t.Fatalf("the wall has %d answered and %d abandoned in %s, the reports %v", answered, abandoned, queue, seen)
						}
					}
				})
				for _, name := range []string{"volume", "waiting", "abandoned", "handling", "resolution"} {
					if seen[name+" Sales"] == 0 {
						t.Errorf("the steps lead to nothing for %s", name)
					}
				}
			})
		})
	}
}
