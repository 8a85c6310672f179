package reports_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/report"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestReportRefusesWhatMakesNoSense(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		supervisor, year := r.As(service.Supervisor), int64(365*24*time.Hour/time.Millisecond)
		for says, q := range map[string]protocol.Report{
			"has to end after it begins":                {Metric: "volume", Since: 2, Until: 1},
			"This report has 350400 rows, and at most":  {Metric: "volume", Until: 10 * year, Interval: "15m"},
			"This report has 10000000000 rows":          {Metric: "volume", Until: 9e15, Interval: "15m"},
			"rows, and at most 1000":                    {Metric: "volume", Until: math.MaxInt64, Interval: "month"},
			"at most ten years":                         {Metric: "volume", By: "hour", Until: math.MaxInt64},
			"The value of metric":                       {Metric: "profit", Until: 1},
			"The value of by":                           {Metric: "volume", By: "weather", Until: 1},
			"The value of interval":                     {Metric: "volume", Interval: "year", Until: 1},
			"The value of agent":                        {Metric: "volume", By: "agent", Until: 1},
			"The value of by is":                        {Metric: "deflected", By: "topic", Until: 1},
			"by is not allowed":                         {Metric: "occupancy", By: "label", Until: 1},
			"deflected is not counted by inbox":         {Metric: "deflected", Inbox: id.Format(id.Inbox, id.ID{1}), Until: 1},
			"The value of inbox":                        {Metric: "volume", Inbox: "Shop", Until: 1},
			"The value of queue":                        {Metric: "volume", Queue: "Sales", Until: 1},
			"A report by hour covers at most ten years": {Metric: "volume", By: "hour", Until: 20 * year},
			"The value of since":                        {Metric: "volume", Since: -1, Until: 1},
			"The value of key":                          {Metric: "volume", Key: new(""), Until: 1},
			"The value of conversations":                {Metric: "volume", Conversations: 51, Until: 1},
			"The value of missed":                       {Metric: "abandoned", Missed: true, Until: 1},
			"The value of after":                        {Metric: "volume", After: "x", Until: 1},
			"The value of short_ms":                     {Metric: "abandoned", Until: 1, ShortMS: -1},
			"The value of within_ms":                    {Metric: "service_level", Until: 1, WithinMS: -1},
		} {
			if a := supervisor.Call("report", q); a.Code() != protocol.Invalid || !strings.Contains(string(a.Body), says) {
				t.Errorf("%+v: %s", q, a.Body)
			}
		}
	})
}

func TestReportOnTenYears(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"})
		now := time.Now()
		q := protocol.Report{
			Metric: "volume", Interval: "month",
			Since: now.AddDate(-9, -11, 0).UnixMilli(), Until: now.AddDate(0, 1, 0).UnixMilli(),
		}
		rows := Do[protocol.ReportOK](r.As(service.Supervisor), "report", q).Rows
		rows = slices.DeleteFunc(rows, func(row protocol.ReportRow) bool { return row.Count == 0 })
		if len(rows) != 1 || rows[0].Count != 1 || now.Sub(time.UnixMilli(rows[0].From)) > 31*24*time.Hour {
			t.Errorf("%+v", rows)
		}
	})
}

// Supervisors with access to their own queues get the figures of these only.
func TestReportCountsWhatOneSees(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"})
		volume := func() (n uint64) {
			for _, row := range Do[protocol.ReportOK](r.As(service.Supervisor), "report", protocol.Report{Metric: "volume", By: "queue", Until: time.Now().Add(time.Hour).UnixMilli()}).Rows {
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
			if got := Do[protocol.ReportOK](r.As(service.Supervisor), "report", q); len(got.Rows) != want || len(got.Conversations) != want {
				t.Errorf("%q: %+v", key, got)
			}
		}
		sofia := protocol.PutAgent{ID: id.Format(id.Agent, gatewaytest.Sofia), Name: "Sofia", Login: "sofia",
			Role: "supervisor", Access: new("own_queues")}
		sofia.Expect = r.Node.Config().Version
		Do[protocol.VersionOK](r.As(service.Administrator), "put_agent", sofia)
		if n := volume(); n != 0 {
			t.Errorf("%d conversations of a queue that she does not see", n)
		}
	})
}

// A question that an article has solved counts in the queue of its inbox, also after the article is deleted (F11).
func TestReportCountsSolvedQuestions(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		article := Do[protocol.OfArticle](boss, "put_article",
			protocol.PutArticle{Title: "Returns", Text: "Send it back."})
		Do[protocol.Empty](r.Visitor(1), "solved", article)
		Do[protocol.Empty](r.Visitor(2), "solved", article)
		Do[protocol.StartOK](r.Visitor(3), "start", protocol.Start{Text: "Hello"})
		Do[protocol.Empty](boss, "delete_article", article)
		got := Do[protocol.ReportOK](boss, "report", protocol.Report{Metric: "deflected", By: "queue", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 50})
		if len(got.Rows) != 1 || got.Rows[0].Key != id.Format(id.Queue, gatewaytest.Queue) || got.Rows[0].Count != 2 || *got.Rows[0].Of != 3 || len(got.Conversations) > 0 {
			t.Errorf("%+v", got)
		}
	})
}

// The length of a conversation is the number of its messages without notes, also after one was deleted, and after the conversation was erased.
func TestReportCountsMessages(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		agent, boss := r.As(service.Agent), r.As(service.Supervisor)
		r.Node.Connect(gatewaytest.Ana)
		of := protocol.OfConv{Conv: Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv}
		Do[protocol.Empty](agent, "pick", of)
		Do[protocol.SendOK](agent, "note", protocol.Send{Conv: of.Conv, Text: "A regular"})
		wrong := Do[protocol.SendOK](agent, "send", protocol.Send{Conv: of.Conv, Text: "Helo"})
		Do[protocol.Empty](agent, "delete_message", protocol.OfMessage{Conv: of.Conv, Seq: wrong.Seq})
		Do[protocol.SendOK](r.Visitor(1), "send", protocol.Send{Conv: of.Conv, Text: "Bye"})
		Do[protocol.Empty](r.Visitor(1), "end", of)
		q := protocol.Report{Metric: "messages", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 1}
		got := Do[protocol.ReportOK](boss, "report", q)
		want := protocol.Lengths{Mean: 3, Median: 3, P90: 3, Longest: 3}
		if *got.Rows[0].Messages != want || got.Conversations[0].Messages != 3 || got.Conversations[0].TookMS != 0 ||
			got.Conversations[0].Inbox != id.Format(id.Inbox, gatewaytest.Inbox) {
			t.Errorf("%+v, %+v", got.Rows[0].Messages, got.Conversations)
		}
		Do[protocol.Empty](boss, "erase", of)
		r.Pass(time.Minute)
		c, _ := id.Parse(id.Conversation, of.Conv)
		events, err := r.Node.History(r.T.Context(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: c}, Limit: 100})
		measured, _ := report.Recount(events)
		if err != nil || !slices.ContainsFunc(measured, func(m *report.Measurement) bool { return m.Messages == 3 }) {
			t.Errorf("the recount after the erasure: %v, %v", measured, err)
		}
	})
}

// A chat that waits for the queue to open has hardly waited in business hours, and one that is given up at once can be left out.
func TestReportOptions(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss := r.As(service.Supervisor)
		gone := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Sorry, wrong shop"}).Conv
		r.Pass(3 * time.Second)
		Do[protocol.Empty](r.Visitor(1), "end", protocol.OfConv{Conv: gone})
		early := Do[protocol.StartOK](r.Visitor(2), "start", protocol.Start{Text: "Hello"}).Conv
		opens := time.Now().UTC().Add(time.Hour).Truncate(time.Hour)
		r.Pass(time.Until(opens) + 10*time.Second)
		r.Node.Connect(gatewaytest.Ana)
		Do[protocol.Empty](r.As(service.Agent), "pick", protocol.OfConv{Conv: early})
		queue := proto.CloneOf(r.Node.Config().Queue(gatewaytest.Queue))
		queue.Hours = &centre.BusinessHours{Zone: "UTC", Week: &centre.Week{Open: []*centre.Span{{Day: int32(opens.Weekday()), From: int32(opens.Hour() * 60), To: 24 * 60}}}}
		r.Configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: queue}})
		row := func(q protocol.Report) protocol.ReportRow {
			q.Until = time.Now().Add(time.Hour).UnixMilli()
			return Do[protocol.ReportOK](boss, "report", q).Rows[0]
		}
		if all, open := row(protocol.Report{Metric: "waiting"}), row(protocol.Report{Metric: "waiting", BusinessHours: true}); all.LongestMS < 30*60_000 || open.LongestMS/1000 != 10 {
			t.Errorf("it waited %d ms, of which %d in business hours", all.LongestMS, open.LongestMS)
		}
		for _, c := range []struct {
			q         protocol.Report
			count, of uint64
		}{
			{protocol.Report{Metric: "service_level"}, 0, 2},
			{protocol.Report{Metric: "service_level", BusinessHours: true}, 1, 2},
			{protocol.Report{Metric: "service_level", BusinessHours: true, ShortMS: 5_000}, 1, 1},
			{protocol.Report{Metric: "abandoned", ShortMS: 2_000}, 1, 2},
			{protocol.Report{Metric: "abandoned", ShortMS: 5_000}, 0, 1},
		} {
			if got := row(c.q); got.Count != c.count || *got.Of != c.of {
				t.Errorf("%+v: %d of %d", c.q, got.Count, *got.Of)
			}
		}
	})
}

// The pages behind the service level name each chat once: those within the limit, or those that missed it, the longest wait first.
func TestReportNamesConversationsInPages(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		boss, agent := r.As(service.Supervisor), r.As(service.Agent)
		var convs []string
		for n, c := range []struct {
			wait  time.Duration
			score string // empty: the customer gives up
		}{{time.Second, "good"}, {2 * time.Second, "good"}, {12 * time.Second, "bad"}, {3 * time.Second, ""}, {11 * time.Second, "fine"}, {3 * time.Second, ""}} {
			customer := r.Visitor(byte(n + 1))
			of := protocol.OfConv{Conv: Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello"}).Conv}
			convs = append(convs, of.Conv)
			r.Pass(c.wait)
			if c.score != "" {
				r.Node.Connect(gatewaytest.Ana)
				Do[protocol.Empty](agent, "pick", of)
				Do[protocol.SendOK](agent, "send", protocol.Send{Conv: of.Conv, Text: "Hello."})
			}
			Do[protocol.Empty](customer, "end", of)
			if c.score != "" {
				Do[protocol.Empty](customer, "rate", protocol.Rate{Conv: of.Conv, Score: c.score})
			}
		}
		for _, c := range []struct {
			q    protocol.Report
			want string // pages of chats, each with its wait in seconds; ! is abandoned
		}{
			{protocol.Report{Metric: "service_level"}, "1:0 0:0 |"},
			{protocol.Report{Metric: "service_level", Missed: true}, "2:12 4:11 |5:3! 3:3! |"},
			{protocol.Report{Metric: "service_level", Missed: true, ShortMS: 5_000}, "2:12 4:11 |"},
			{protocol.Report{Metric: "satisfaction", Missed: true}, "4:0 2:0 |"},
			{protocol.Report{Metric: "volume"}, "5:0 4:0 |3:0 2:0 |1:0 0:0 |"},
		} {
			q, got := c.q, ""
			q.Until, q.WithinMS, q.Conversations = time.Now().Add(time.Hour).UnixMilli(), 10_000, 2
			for range convs {
				page := Do[protocol.ReportOK](boss, "report", q)
				for _, one := range page.Conversations {
					got += fmt.Sprintf("%d:%d%s ", slices.Index(convs, one.Conv), one.TookMS/1000, map[bool]string{true: "!"}[one.Abandoned])
				}
				if got, q.After = got+"|", page.Next; q.After == "" {
					break
				}
			}
			if got != c.want {
				t.Errorf("%+v: %s, want %s", c.q, got, c.want)
			}
		}
	})
}

func TestAReportHasTheWordsOfCustomersOnlyForThoseWhoReadConversations(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		customer := r.Visitor(1)
		of := protocol.OfConv{Conv: Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hi", Name: "Ida"}).Conv}
		r.Node.Connect(gatewaytest.Ana)
		Do[protocol.Empty](r.As(service.Agent), "pick", of)
		Do[protocol.SendOK](r.As(service.Agent), "send", protocol.Send{Conv: of.Conv, Text: "Hello."})
		Do[protocol.Empty](customer, "end", of)
		Do[protocol.Empty](customer, "rate", protocol.Rate{Conv: of.Conv, Score: "bad", Comment: "Slow"})
		q := protocol.Report{Metric: "volume", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 1}
		for want, permissions := range map[string][]string{
			"bad Ida Slow": {"report.read", "conversation.read"},
			"bad  ":        {"report.read"},
		} {
			_, program := r.Program(protocol.CreateAPIKey{Name: want, Role: "supervisor", Permissions: permissions})
			one := Do[protocol.ReportOK](program, "report", q).Conversations[0]
			if got := one.Score + " " + one.Name + " " + one.Comment; got != want {
				t.Errorf("%v: %q, want %q", permissions, got, want)
			}
		}
	})
}

func TestReportsCountProgramsApart(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		key, bot := r.Program(protocol.CreateAPIKey{Name: "Order desk", Role: "supervisor"})
		for n, answers := range []bool{true, false} {
			conv := Do[protocol.StartOK](r.Visitor(byte(n+1)), "start", protocol.Start{Text: "Hello"}).Conv
			if answers {
				Do[protocol.SendOK](bot, "send", protocol.Send{Conv: conv, Text: "On Monday."})
			}
			Do[protocol.ResolveOK](bot, "resolve", protocol.Resolve{Conv: conv})
		}
		for _, test := range []struct{ metric, by, want string }{
			{"program_replies", "agent", key + " Order desk 1;"},
			{"first_response", "agent", ""},
			{"abandoned", "queue", id.Format(id.Queue, gatewaytest.Queue) + " Support 1;"}, // the one that got no answer
		} {
			got := ""
			for _, row := range Do[protocol.ReportOK](bot, "report", protocol.Report{Metric: test.metric, By: test.by, Until: time.Now().UnixMilli() + 1}).Rows {
				got += fmt.Sprint(row.Key, " ", row.Name, " ", row.Count, ";")
			}
			if got != test.want {
				t.Errorf("%s: %q, want %q", test.metric, got, test.want)
			}
		}
	})
}
