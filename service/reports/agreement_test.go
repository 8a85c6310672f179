package reports_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service/reports"
)

// morning is a period in which Sales has a threshold of 20 s and overflows after 30 s to Support, which has one of 45 s.
type morning struct {
	*Centre
	boss           *Client
	since, until   int64
	sales, support string
}

// serveMorning lets seven chats begin in Sales. Sales answers two in time and one late, and loses one. Support gets two and answers both, one
// of them in time. The last one still waits.
func serveMorning(h *Centre) *morning {
	m := &morning{Centre: h, boss: h.Agent(2), since: time.Now().UnixMilli(), sales: h.QueueNamed("Sales").ID, support: h.QueueNamed("Support").ID}
	h.ChangeQueue("Support", func(q *protocol.Queue) { q.PullOnly, q.ServiceLevelMS = new(true), new(int64(45_000)) })
	h.ChangeQueue("Sales", func(q *protocol.Queue) {
		q.PullOnly, q.ServiceLevelMS, q.ServiceLevelGoal = new(true), new(int64(20_000)), new(int32(90))
		q.Overflow = &[]protocol.OverflowStep{{Queue: m.support, AfterMS: 30_000}}
	})
	marta := h.Agent(0)
	Do[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
	var delay time.Duration // that the commands add to a wait
	for n, wait := range []time.Duration{5 * time.Second, 20 * time.Second, 20*time.Second + time.Millisecond, 45 * time.Second, time.Minute} {
		_, conv := h.Talk()
		h.Pass(wait - delay)
		Do[protocol.Empty](marta, "pick", protocol.OfConv{Conv: conv})
		Do[protocol.SeqOK](marta, "send", protocol.Send{Conv: conv, Text: "Hello"})
		Do[protocol.ResolveOK](marta, "resolve", protocol.Resolve{Conv: conv})
		if m.until = time.Now().UnixMilli() + 1; n == 0 {
			delay = time.Duration(m.report(protocol.Report{Metric: "waiting"}).Rows[0].LongestMS)*time.Millisecond - wait
		}
	}
	customer, conv := h.Talk()
	h.Pass(3 * time.Second)
	Do[protocol.Empty](customer, "end", protocol.OfConv{Conv: conv})
	h.Talk()
	h.Pass(25 * time.Second)
	m.until = time.Now().UnixMilli()
	return m
}

func (m *morning) report(q protocol.Report) protocol.ReportOK {
	m.T.Helper()
	q.Since, q.Until = m.since, m.until
	return Do[protocol.ReportOK](m.boss, "report", q)
}

// share returns the first row of a report.
func (m *morning) share(q protocol.Report) protocol.Share {
	m.T.Helper()
	row := m.report(q).Rows[0]
	if row.Of == nil {
		return protocol.Share{Count: row.Count}
	}
	return protocol.Share{Count: row.Count, Of: *row.Of}
}

func (m *morning) listed(q protocol.List) uint64 {
	m.T.Helper()
	return uint64(Do[protocol.ListOK](m.boss, "list", q).Total)
}

// displayed returns today's service level on a wall display.
func (m *morning) displayed(queues ...string) protocol.Share {
	m.T.Helper()
	ok, refused := (&reports.Displays{Env: m.App.Env}).Show(m.T.Context(), demo.People[2].ID, queues)
	if refused != nil {
		m.T.Fatal(refused)
	}
	return ok.Today
}

func (m *morning) whatIf(changes ...protocol.ConfigChange) protocol.WhatIfOK {
	m.T.Helper()
	return Do[protocol.WhatIfOK](m.boss, "what_if", protocol.WhatIf{Since: m.since, Until: m.until, Changes: changes})
}

func same[T comparable](t *testing.T, figure string, want T, of map[string]T) {
	t.Helper()
	for page, got := range of {
		if got != want {
			t.Errorf("%s: %s has %+v, want %+v", figure, page, got, want)
		}
	}
}

// The wall, the overview, a report, the list and what-if have the same figures for the same period.
func TestAllPagesAgree(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		m := serveMorning(h)
		if waits := m.report(protocol.Report{Metric: "waiting", Conversations: 5}).Conversations; waits[1].TookMS != 45_000 || waits[3].TookMS != 20_000 {
			t.Fatalf("two waits must be exactly the thresholds: %+v", waits)
		}
		for _, q := range []struct {
			id                                        string
			volume, inTime, answered, abandoned, late uint64 // late includes who still waits
		}{{m.sales, 7, 2, 3, 1, 2}, {m.support, 2, 1, 2, 0, 1}, {"", 7, 3, 5, 1, 3}} {
			// The tiles of the overview and a report filter by the queue. The wall and the table of the overview group by it.
			pages := func(metric string) map[string]protocol.Share {
				of := map[string]protocol.Share{
					"the overview": m.share(protocol.Report{Metric: metric, Queue: q.id}),
					"a report":     m.share(protocol.Report{Metric: metric, Queue: q.id, Interval: "day", Conversations: 50}),
					"the inbox":    m.share(protocol.Report{Metric: metric, Queue: q.id, Inbox: id.Format(id.Inbox, demo.OpenInbox)}),
				}
				if q.id != "" {
					rows := m.report(protocol.Report{Metric: metric, By: "queue"}).Rows
					row := rows[slices.IndexFunc(rows, func(r protocol.ReportRow) bool { return r.Key == q.id })]
					if of["the wall"] = (protocol.Share{Count: row.Count}); row.Of != nil {
						of["the wall"] = protocol.Share{Count: row.Count, Of: *row.Of}
					}
				}
				return of
			}
			decided := q.answered + q.abandoned
			same(t, "volume "+q.id, protocol.Share{Count: q.volume}, pages("volume"))
			same(t, "service level "+q.id, protocol.Share{Count: q.inTime, Of: decided}, pages("service_level"))
			same(t, "waiting "+q.id, protocol.Share{Count: q.answered}, pages("waiting"))
			same(t, "abandoned "+q.id, protocol.Share{Count: q.abandoned, Of: decided}, pages("abandoned"))
			for figure, want := range map[string]uint64{"answered": q.answered, "abandoned": q.abandoned, "late": q.late} {
				same(t, figure+" "+q.id, want, map[string]uint64{"the list": m.listed(protocol.List{Figure: figure, Queue: q.id, Since: m.since, Until: m.until})})
			}
			if queue, err := id.Parse(id.Queue, q.id); err == nil {
				v, err := h.Node.View(t.Context(), id.Ref{Kind: id.Queue, ID: queue})
				h.NoError(err)
				d := v.(*que.Digest)
				same(t, "answered in time "+q.id, q.inTime, map[string]uint64{"the queue": uint64(d.Assigned) - uint64(d.Late)})
			}
		}

		display := m.displayed(m.sales, m.support)
		replay, waiting := m.whatIf().Total, m.report(protocol.Report{Metric: "waiting"}).Rows[0]
		same(t, "chats", 7, map[string]uint64{"what-if": uint64(replay.Chats), "the list": m.listed(protocol.List{Since: m.since, Until: m.until})})
		same(t, "service level", 0.5, map[string]float64{"what-if": replay.Actual.ServiceLevel, "a display": float64(display.Count) / float64(display.Of)})
		same(t, "abandoned", 1.0/6, map[string]float64{"what-if": replay.Actual.Abandonment})
		same(t, "waits", [2]int64{waiting.MeanMS, waiting.P90MS}, map[string][2]int64{"what-if": {replay.Actual.MeanWaitMS, replay.Actual.P90WaitMS}})
	})
}

func TestANewThresholdLeavesThePastAlone(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		m := serveMorning(h)
		level := protocol.Report{Metric: "service_level", Queue: m.sales}
		m.report(level) // fills the summaries
		h.ChangeQueue("Sales", func(q *protocol.Queue) { q.ServiceLevelMS, q.Overflow = new(int64(1000)), &[]protocol.OverflowStep{} })
		h.Pass(time.Minute)
		same(t, "service level", protocol.Share{Count: 2, Of: 4}, map[string]protocol.Share{
			"a report":          m.share(level),
			"a display":         m.displayed(m.sales),
			"in business hours": m.share(protocol.Report{Metric: "service_level", Queue: m.sales, BusinessHours: true}),
		})
		same(t, "within 5 s", protocol.Share{Count: 1, Of: 4}, map[string]protocol.Share{"a report": m.share(protocol.Report{Metric: "service_level", Queue: m.sales, WithinMS: 5000})})
		if got := m.report(level); got.Definition.Goal != 90 || got.Definition.WithinMS != 1000 || got.Rows[0].WithinMS != 20_000 {
			t.Errorf("the present threshold and that of the period: %+v", got)
		}
		if got := m.report(protocol.Report{Metric: "service_level"}); got.Definition.Goal != 0 || got.Definition.WithinMS != 0 || got.Rows[0].WithinMS != 0 {
			t.Errorf("the queues have different goals and thresholds: %+v", got)
		}

		sales := h.QueueNamed("Sales")
		sales.ServiceLevelMS = new(int64(3_600_000))
		if c := m.whatIf(change("put_queue", sales)).Queues[0]; c.Actual.ServiceLevel != 0.5 || c.Changed.ServiceLevel != 1-c.Changed.Abandonment || c.Goal != 90 || c.WithinMS != 3_600_000 {
			t.Errorf("what if the threshold were an hour: %+v", c)
		}
		if got := Do[protocol.StaffingOK](m.boss, "staffing", protocol.Staffing{Queue: m.sales}); got.ServiceLevel != 0.9 || got.WithinMS != 1000 {
			t.Errorf("staffing plans for %v within %d ms", got.ServiceLevel, got.WithinMS)
		}

		_, conv := h.Talk()
		h.Pass(2 * time.Second)
		Do[protocol.Empty](h.Agent(0), "pick", protocol.OfConv{Conv: conv})
		m.until = time.Now().UnixMilli() + 1
		same(t, "with a later chat", protocol.Share{Count: 2, Of: 5}, map[string]protocol.Share{"a report": m.share(level)})
	})
}

// An agent who does not reply keeps the chat until the reply time is over, however short the threshold is.
func TestTheThresholdMovesNoChat(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		h.ChangeQueue("Sales", func(q *protocol.Queue) { q.ServiceLevelMS = new(int64(20_000)) })
		_, conv := h.Talk()
		Do[protocol.Empty](h.Agent(0), "pick", protocol.OfConv{Conv: conv})
		Do[protocol.Empty](h.Agent(1), "presence", protocol.SetPresence{State: "accepting"})
		picked := time.Now()
		h.Pass(150 * time.Second)
		offerTo(h, demo.People[1].ID, conv)
		if after := time.Since(picked).Round(time.Minute); time.Since(picked) < 179*time.Second || after != 3*time.Minute {
			t.Errorf("a colleague is asked after %v", time.Since(picked))
		}
	})
}

// A rule sets the priority, and with it the policy, in events after the start.
func TestReportsByInboxChannelPriorityAndPolicy(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		m, admin, marta := &morning{Centre: h, boss: h.Agent(2), since: time.Now().UnixMilli()}, h.Agent(3), h.Agent(0)
		Do[struct{}](admin, "put_policy", protocol.Policy{Name: "VIP", All: []protocol.Condition{{Field: "priority", Op: "is", Value: "urgent"}}, FirstReplyMS: 10_000})
		answerAfter := func(wait time.Duration) {
			_, conv := h.Talk()
			h.Pass(wait)
			Do[protocol.Empty](marta, "pick", protocol.OfConv{Conv: conv})
			Do[protocol.SeqOK](marta, "send", protocol.Send{Conv: conv, Text: "Hello"})
		}
		answerAfter(time.Second)
		Do[struct{}](admin, "put_rule", protocol.Rule{Name: "Urgent", On: "started", Actions: []protocol.Action{{Do: "set_priority", Value: "urgent"}}})
		answerAfter(time.Second)
		answerAfter(11 * time.Second)
		m.until = time.Now().UnixMilli() + 1
		for by, want := range map[string][]string{
			"inbox": {"Nordlicht advice 3"}, "channel": {"web 3"}, "priority": {"normal 1", "urgent 2"}, "policy": {" 1", "VIP 2"},
		} {
			var got []string
			for _, row := range m.report(protocol.Report{Metric: "volume", By: by}).Rows {
				row.Name = cmp.Or(row.Name, row.Key)
				got = append(got, fmt.Sprint(row.Name, " ", row.Count))
			}
			if !slices.Equal(got, want) {
				t.Errorf("by %s: %q, want %q", by, got, want)
			}
		}
		same(t, "SLA attainment", protocol.Share{Count: 1, Of: 2}, map[string]protocol.Share{
			"the total": m.share(protocol.Report{Metric: "sla_attainment"}), "the policy": m.share(protocol.Report{Metric: "sla_attainment", By: "policy"}),
		})
		same(t, "volume", protocol.Share{}, map[string]protocol.Share{"another inbox": m.share(protocol.Report{Metric: "volume", Inbox: id.Format(id.Inbox, demo.ShopInbox)})})
	})
}

// An older node would count all inboxes, or put everything into one group.
func TestReportsByInboxNeedClusterVersion5(t *testing.T) {
	o := DemoOptions()
	o.ClusterVersion = 4
	RunWith(t, o, func(t *testing.T, h *Centre) {
		for _, q := range []protocol.Report{{Metric: "volume", Inbox: id.Format(id.Inbox, demo.ShopInbox)}, {Metric: "volume", By: "channel"}, {Metric: "sla_attainment"}} {
			if q.Until = 1; h.Agent(2).Call("report", q).Code() != "cluster_version" {
				t.Errorf("%+v is not refused", q)
			}
		}
	})
}
