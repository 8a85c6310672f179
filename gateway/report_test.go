package gateway_test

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
	"parley/gateway/command"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func TestReportRefusesWhatMakesNoSense(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor, year := r.as(command.Supervisor), int64(365*24*time.Hour/time.Millisecond)
		for says, q := range map[string]protocol.Report{
			"has to end after it begins":                {Metric: "volume", Since: 2, Until: 1},
			"This report has 350400 rows, and at most":  {Metric: "volume", Until: 10 * year, Interval: "15m"},
			"The value of metric":                       {Metric: "profit", Until: 1},
			"The value of by":                           {Metric: "volume", By: "weather", Until: 1},
			"The value of interval":                     {Metric: "volume", Interval: "year", Until: 1},
			"The value of agent":                        {Metric: "volume", By: "agent", Until: 1},
			"The value of by is":                        {Metric: "deflected", By: "topic", Until: 1},
			"The value of queue":                        {Metric: "volume", Queue: "Sales", Until: 1},
			"A report by hour covers at most ten years": {Metric: "volume", By: "hour", Until: 20 * year},
			"The value of since":                        {Metric: "volume", Since: -1, Until: 1},
			"The value of key":                          {Metric: "volume", Key: new(""), Until: 1},
			"The value of conversations":                {Metric: "volume", Conversations: 51, Until: 1},
			"The value of within_ms":                    {Metric: "service_level", Until: 1, WithinMS: -1},
		} {
			if a := r.call(supervisor, "report", q); a.code() != protocol.Invalid || !strings.Contains(string(a.body), says) {
				t.Errorf("%+v: %s", q, a.body)
			}
		}
	})
}

// Supervisors with access to their own queues get the figures of these only.
func TestReportCountsWhatOneSees(t *testing.T) {
	withLists(t, func(r *rig) {
		must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"}))
		volume := func() (n uint64) {
			for _, row := range must[protocol.ReportOK](t, r.call(r.as(command.Supervisor), "report", protocol.Report{Metric: "volume", By: "queue", Until: time.Now().Add(time.Hour).UnixMilli()})).Rows {
				n += row.Count
			}
			return n
		}
		if n := volume(); n != 1 {
			t.Errorf("%d conversations", n)
		}
		queue := id.Format(id.Queue, gatewaytest.Queue)
		for key, want := range map[string]int{queue: 1, "": 0} {
			q := protocol.Report{Metric: "volume", By: "queue", Until: time.Now().Add(time.Hour).UnixMilli(), Key: &key, Conversations: 50}
			if got := must[protocol.ReportOK](t, r.call(r.as(command.Supervisor), "report", q)); len(got.Rows) != want || len(got.Conversations) != want {
				t.Errorf("%q: %+v", key, got)
			}
		}
		sofia := protocol.PutAgent{AgentConfig: protocol.AgentConfig{ID: id.Format(id.Agent, gatewaytest.Sofia), Name: "Sofia", Login: "sofia", Role: "supervisor", Access: new("own_queues")}}
		sofia.Expect = r.backend.Config().Version
		must[protocol.VersionOK](t, r.call(r.as(command.Administrator), "put_agent", sofia))
		if n := volume(); n != 0 {
			t.Errorf("%d conversations of a queue that she does not see", n)
		}
	})
}

// A question that an article has solved counts in the queue of its inbox, also after the article is deleted (F11).
func TestReportCountsSolvedQuestions(t *testing.T) {
	withLists(t, func(r *rig) {
		boss := r.as(command.Supervisor)
		article := must[protocol.OfArticle](t, r.call(boss, "put_article", protocol.PutArticle{Article: protocol.Article{Title: "Returns", Text: "Send it back."}}))
		must[protocol.Empty](t, r.call(visitor(1), "solved", article))
		must[protocol.Empty](t, r.call(visitor(2), "solved", article))
		must[protocol.StartOK](t, r.call(visitor(3), "start", protocol.Start{Text: "Hello"}))
		must[protocol.Empty](t, r.call(boss, "delete_article", article))
		got := must[protocol.ReportOK](t, r.call(boss, "report", protocol.Report{Metric: "deflected", By: "queue", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 50}))
		if len(got.Rows) != 1 || got.Rows[0].Key != id.Format(id.Queue, gatewaytest.Queue) || got.Rows[0].Count != 2 || *got.Rows[0].Of != 3 || len(got.Conversations) > 0 {
			t.Errorf("%+v", got)
		}
	})
}

// recounted makes a report from the log of each conversation.
func recounted(h *testCentre, convs []string, q protocol.Report) *protocol.ReportOK {
	ok, refused := command.Count(&q, h.node.Config(), time.Now(), func(q *report.Query) (*report.Answer, bool) {
		var all []report.Recounted
		for _, name := range convs {
			c, err := id.Parse(id.Conversation, name)
			h.ok(err)
			events, err := h.node.History(h.t.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 1000})
			h.ok(err)
			measured, labels := report.Recount(events)
			all = append(all, report.Recounted{Conversation: c, Measured: measured, Labels: labels})
		}
		return &report.Answer{Rows: report.CountRecounted(q, h.node.Config(), all).Rows}, false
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
						for _, by := range []string{"", "queue", "agent", "style", "hour"} {
							q := protocol.Report{Metric: m.Name, By: by, Since: since.UnixMilli(), Until: since.Add(30 * time.Minute).UnixMilli()}
							if !m.Groups(command.Groups[by]) {
								continue
							}
							if by != "hour" {
								q.Interval = "15m"
							}
							var got protocol.ReportOK
							h.ok(json.Unmarshal(supervisor.call("report", q).OK, &got))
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
