package reports_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func TestIntradayComparesADayWithTheForecastBeforeIt(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		for day := range 3 {
			p.answered(2+day, 10)
			p.add("live", 2+day, 5, inBilling, withAna)
		}
		p.answered(1, 12)
		p.add("live", 1, 8, inSupport) // abandoned after 10 minutes
		p.add("live", 1, 5, inBilling, withAna)
		p.add("ticket", 1, 7, inSupport, withAna)
		p.Pass(time.Second)
		for _, want := range []struct {
			queue                            string
			expected                         float64
			arrivals, handled, waits, inTime uint64
		}{
			{id.Format(id.Queue, gatewaytest.Queue), 10, 20, 12, 20, 12},
			{"", 15, 25, 17, 25, 17},
		} {
			day := Do[protocol.IntradayOK](p.admin, "intraday", protocol.Intraday{Date: "1999-12-31", Queue: want.queue})
			first, second := day.Intervals[20], day.Intervals[21]
			got := want
			got.expected, got.arrivals, got.handled = first.Expected.Mean, first.Arrivals, first.Handled+second.Handled
			got.waits, got.inTime = first.Waits+second.Waits, first.InTime+second.InTime
			if got != want || first.HandleMS != 600_000 || len(day.Intervals) != 48 || day.Partial {
				t.Errorf("got %+v from %+v, want %+v", got, first, want)
			}
		}
		first := Do[protocol.IntradayOK](p.admin, "intraday", protocol.Intraday{Date: "1999-12-28"}).Intervals[20]
		if first.Arrivals != 15 || first.Expected != nil {
			t.Errorf("the first day: %+v", first)
		}
	})
}

func TestIntradayExplainsMoreWaitsThanArrivals(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		at := func(minute int) int64 { return time.Date(1999, 12, 31, 10, minute, 0, 0, time.UTC).UnixMilli() }
		var chats []protocol.ArchivedConversation
		for n, wait := range []struct {
			from, to int // minutes after 10:00
			answered bool
		}{{5, 6, true}, {20, 35, true}, {25, 40, false}, {29, 30, true}, {30, 45, false}} {
			queued, assigned := inSupport, withAna
			queued.At, queued.By = at(wait.from), "system"
			assigned.At, assigned.By = at(wait.to), "system"
			c := protocol.ArchivedConversation{
				ID: fmt.Sprint(n), Revision: "1", Customer: protocol.ArchivedCustomer{ID: fmt.Sprint(n)},
				Inbox: "Shop", Queue: "Support", Kind: "live", StartedAt: queued.At, EndedAt: at(wait.to) + 1,
				Events: []protocol.ArchivedEvent{queued},
			}
			if wait.answered {
				c.Events = append(c.Events, assigned)
			}
			chats = append(chats, c)
		}
		Do[protocol.ImportOK](p.admin, "import_conversations", protocol.ImportConversations{Conversations: chats})
		p.Pass(time.Second)
		day := Do[protocol.IntradayOK](p.admin, "intraday", protocol.Intraday{Date: "1999-12-31"})
		for n, want := range map[int][4]uint64{20: {4, 1, 1, 0}, 21: {1, 4, 1, 3}} {
			i := day.Intervals[n]
			if got := [4]uint64{i.Arrivals, i.Waits, i.InTime, i.Earlier}; got != want {
				t.Errorf("arrivals, waits, in time and earlier of interval %d: %v, want %v", n, got, want)
			}
		}
	})
}

func TestIntradayForecastsOnlyTheTimesOfDayThatHaveAHistory(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		p.answered(5, 1) // a trial
		p.answered(2, 40)
		p.Pass(time.Second)
		day := Do[protocol.IntradayOK](p.admin, "intraday", protocol.Intraday{Date: "1999-12-31"})
		night, morning := day.Intervals[2].Expected, day.Intervals[20].Expected
		if night != nil || morning == nil || morning.Mean != 40 {
			t.Errorf("the night expects %+v, and the morning %+v", night, morning)
		}
	})
}

func TestIntradayAveragesTheAgentsOnline(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		h.Pass(time.Until(time.Now().Truncate(30 * time.Minute).Add(30 * time.Minute)))
		began, marta := time.Now().UnixMilli(), h.Agent(0)
		h.Pass(6 * time.Minute)
		Do[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		h.Pass(30 * time.Minute)
		day := Do[protocol.IntradayOK](h.Agent(2), "intraday", protocol.Intraday{Queue: h.QueueNamed("Sales").ID})
		n := slices.IndexFunc(day.Intervals, func(i protocol.IntradayInterval) bool { return i.From == began })
		// The present half hour counts up to now.
		if got := fmt.Sprint(day.Intervals[n].Agents, day.Intervals[n+1].Agents, day.Intervals[n+2].Agents); got != "0.8 1 0" {
			t.Errorf("agents: %s", got)
		}
	})
}

// changeAgent saves a change of a person of the demo.
func changeAgent(h *Centre, person int, change func(*protocol.AgentConfig)) {
	agents := Do[protocol.ConfigOK](h.Agent(3), "config", protocol.Empty{}).Agents
	a := agents[slices.IndexFunc(agents, func(a protocol.AgentConfig) bool { return a.Name == demo.People[person].Name })]
	change(&a)
	Do[protocol.VersionOK](h.Agent(3), "put_agent", protocol.PutAgent{AgentConfig: a})
}

func TestIntradayListsTheChangesThatAffectAQueue(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		sales, support := h.QueueNamed("Sales"), h.QueueNamed("Support")
		h.Pass(time.Second)
		began := time.Now().UnixMilli()
		h.ChangeQueue("Sales", func(q *protocol.Queue) { q.Limit, q.Greeting = 1, "Welcome" })
		h.ChangeQueue("Support", func(q *protocol.Queue) { q.Limit = 2 })
		changeAgent(h, 0, func(a *protocol.AgentConfig) { a.Login = "marta2" })
		changeAgent(h, 0, func(a *protocol.AgentConfig) { a.Queues = []protocol.Member{{Queue: support.ID}} })
		h.Pass(time.Second)
		changes := func(c *Client, queue string) (all []string) {
			for _, c := range Do[protocol.IntradayOK](c, "intraday", protocol.Intraday{Queue: queue}).Changes {
				if c.At >= began {
					fields, _ := json.Marshal(c.Changes)
					all = append(all, fmt.Sprintf("%s %s, left %d, author %t", c.Object.Name, fields, len(c.Left), c.By != nil))
				}
			}
			return all
		}
		want := []string{
			`Sales [{"field":"greeting"},{"field":"limit","to":1}], left 0, author false`,
			demo.People[0].Name + " null, left 1, author false",
		}
		if got := changes(h.Agent(2), sales.ID); !slices.Equal(got, want) {
			t.Errorf("a supervisor: %q", got)
		}
		if got := changes(h.Agent(3), ""); len(got) != 3 || got[1] != `Support [{"field":"limit","to":2}], left 0, author true` {
			t.Errorf("an administrator, in all queues: %q", got)
		}

		changeAgent(h, 2, func(a *protocol.AgentConfig) {
			a.Access, a.Queues = new("own_queues"), []protocol.Member{{Queue: support.ID}}
		})
		if got := changes(h.Agent(2), ""); len(got) == 0 || got[0][:7] != "Support" {
			t.Errorf("a supervisor of Support only: %q", got)
		}
		if a := h.Agent(2).Call("intraday", protocol.Intraday{Queue: sales.ID}); a.Code() != protocol.NotFound {
			t.Errorf("a hidden queue: %s", a)
		}
	})
}

func TestIntradayFindsAChangeBehindManyOthers(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		for n := range int32(210) {
			p.putQueue(&centre.Queue{Id: billingQueue.Bytes(), Name: "Billing", Limit: 2 + n})
		}
		p.Pass(time.Second)
		support := Do[protocol.IntradayOK](p.admin, "intraday", protocol.Intraday{Queue: id.Format(id.Queue, gatewaytest.Queue)})
		limited := func(c protocol.IntradayChange) bool { return c.Object.Name == "Support" && !c.New }
		if !slices.ContainsFunc(support.Changes, limited) || support.MoreChanges {
			t.Errorf("Support: %+v, more: %t", support.Changes, support.MoreChanges)
		}
		if all := Do[protocol.IntradayOK](p.admin, "intraday", protocol.Intraday{}); len(all.Changes) != 100 || !all.MoreChanges {
			t.Errorf("all queues: %d changes, more: %t", len(all.Changes), all.MoreChanges)
		}
	})
}

func TestIntradayKeepsTheChangeOfAQueueBeforeManyOfAgents(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		h.ChangeQueue("Support", func(q *protocol.Queue) { q.Limit = 2 })
		support := h.QueueNamed("Support")
		h.Pass(time.Second)
		for n := range 110 {
			changeAgent(h, 0, func(a *protocol.AgentConfig) { a.Queues = []protocol.Member{{Queue: support.ID}}[:n%2] })
		}
		h.Pass(time.Second)
		got := Do[protocol.IntradayOK](h.Agent(3), "intraday", protocol.Intraday{})
		limited := func(c protocol.IntradayChange) bool { return c.Object.Name == "Support" && !c.New }
		if len(got.Changes) != 100 || !got.MoreChanges || !slices.ContainsFunc(got.Changes, limited) {
			t.Errorf("%d changes, more: %t, the first: %+v", len(got.Changes), got.MoreChanges, got.Changes[0])
		}
	})
}

func TestIntradayFollowsTheClocksOfTheCentre(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		settings := &centre.Settings{Name: "Shop", Zone: "Europe/Berlin"}
		p.Configure(&cfg.Command{Body: &cfg.Command_PutSettings{PutSettings: settings}})
		for date, want := range map[string]int{"1999-03-28": 46, "1999-10-31": 50, "2000-01-01": 48} {
			if got := Do[protocol.IntradayOK](p.admin, "intraday", protocol.Intraday{Date: date}); len(got.Intervals) != want {
				t.Errorf("%s has %d half hours", date, len(got.Intervals))
			}
		}
		for _, bad := range []protocol.Intraday{{Date: "2000-01-02"}, {Date: "1999-02-30"}, {Date: "0001-01-01"}, {Date: "Monday"}, {Queue: "Sales"}} {
			if a := p.admin.Call("intraday", bad); a.Code() != protocol.Invalid {
				t.Errorf("%+v: %s", bad, a.Code())
			}
		}
	})
}
