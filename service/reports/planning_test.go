package reports_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func change(cmd string, body any) protocol.ConfigChange {
	raw, _ := json.Marshal(body)
	return protocol.ConfigChange{Cmd: cmd, Body: raw}
}

// offerTo returns an agent's offer of a conversation.
func offerTo(h *Centre, agent id.ID, conv string) string {
	h.T.Helper()
	for range 600 {
		v, err := h.Node.View(h.T.Context(), id.Ref{Kind: id.Agent, ID: agent})
		h.NoError(err)
		for _, r := range v.(*agt.View).Reservations {
			if id.Format(id.Conversation, id.FromBytes(r.Conversation)) == conv {
				return protocol.FormatOffer(id.FromBytes(r.R))
			}
		}
		h.Pass(100 * time.Millisecond)
	}
	h.T.Fatalf("%s is not offered within a minute", conv)
	return ""
}

// rushInSales lets customers arrive a second apart, and Marta serve them one after the other. She needs 5 seconds to accept a chat, and
// 55 to resolve it. It returns the customers, of whom the last ones still wait.
func rushInSales(h *Centre, served, waiting int) (customers []*Client) {
	h.ChangeQueue("Sales", func(q *protocol.Queue) { q.Limit, q.ReplyMS = 1, new(int64(100_000)) })
	var convs []string
	for range served + waiting {
		customer, conv := h.Talk()
		customers, convs = append(customers, customer), append(convs, conv)
		h.Pass(time.Second)
	}
	marta := h.Agent(0)
	Do[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
	for _, conv := range convs[:served] {
		offer := offerTo(h, demo.People[0].ID, conv)
		h.Pass(5 * time.Second)
		Do[protocol.SeqOK](marta, "accept", protocol.OfOffer{Conv: conv, Offer: offer})
		Do[protocol.SeqOK](marta, "send", protocol.Send{Conv: conv, Text: "Hello"})
		h.Pass(55 * time.Second)
		Do[protocol.ResolveOK](marta, "resolve", protocol.Resolve{Conv: conv})
	}
	return customers
}

func TestWhatIfReplaysThePastWithAChangeThatIsNotSaved(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		since := time.Now().UnixMilli()
		rushInSales(h, 4, 0)
		boss, sales := h.Agent(2), h.QueueNamed("Sales")
		version := h.Node.Config().Version
		sales.Limit = 4
		ask := protocol.WhatIf{Since: since, Until: since + 3600_000, Changes: []protocol.ConfigChange{change("put_queue", sales)}}
		got := Do[protocol.WhatIfOK](boss, "what_if", ask)
		if len(got.Queues) != 1 || got.Queues[0].Name != "Sales" || got.Total.Chats != 4 || got.Total.Fit != "good" || got.HiddenQueues {
			t.Fatalf("%+v", got)
		}
		c := got.Queues[0]
		if apart := c.Actual.MeanWaitMS - c.Unchanged.MeanWaitMS; c.Actual.ServiceLevel != 0.5 || c.Unchanged.ServiceLevel != 0.5 || max(apart, -apart) > 1000 {
			t.Errorf("%+v is replayed as %+v", c.Actual, c.Unchanged)
		}
		if c.Changed.ServiceLevel != 1 || c.Changed.P90WaitMS > 25_000 || c.Changed.Occupancy > c.Actual.Occupancy/2 {
			t.Errorf("with four at once: %+v", c.Changed)
		}
		if h.Node.Config().Version != version {
			t.Error("the change was saved")
		}

		closing := protocol.Rule{Name: "Close", On: "started", Actions: []protocol.Action{{Do: "set_status", Value: "closed"}}}
		withRule := protocol.WhatIf{Since: ask.Since, Until: ask.Until, Changes: []protocol.ConfigChange{change("put_rule", closing)}}
		if c := Do[protocol.WhatIfOK](h.Agent(3), "what_if", withRule).Total; c.Unchanged.Occupancy == 0 || c.Changed != (protocol.ReplayFigures{Automatic: 4}) || len(h.Node.Config().Rules) > 0 {
			t.Errorf("with a rule that closes everything: %+v", c)
		}

		ask.Changes = append(ask.Changes, change("put_member", protocol.PutMember{Queue: sales.ID, Agent: id.Format(id.Agent, demo.People[0].ID), Gone: true}))
		if f := Do[protocol.WhatIfOK](boss, "what_if", ask).Total.Changed; f.Answered != 0 || f.Waiting != 4 || f.ServiceLevel != 0 {
			t.Errorf("without the only agent at work: %+v", f)
		}
	})
}

func TestWhatIfSaysWhyItsReplayDiffers(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		since := time.Now().UnixMilli()
		rushInSales(h, 4, 0)
		admin, sales := h.Agent(3), h.QueueNamed("Sales")
		expect := func(want ...string) {
			t.Helper()
			h.Pass(2 * time.Second)
			got := Do[protocol.WhatIfOK](admin, "what_if", protocol.WhatIf{Since: since, Until: since + 3600_000})
			if !slices.Equal(got.Total.Reasons, want) || !slices.Equal(got.Queues[0].Reasons, want) || got.Imported != nil {
				t.Errorf("want %v, got %+v", want, got)
			}
		}
		expect()
		h.ChangeQueue("Sales", func(q *protocol.Queue) { q.Limit = 4 })
		expect("settings_changed", "few_chats")
		Do[protocol.VersionOK](admin, "put_member", protocol.PutMember{Queue: sales.ID, Agent: id.Format(id.Agent, demo.People[0].ID), Gone: true})
		expect("settings_changed", "few_chats")
	})
}

func TestWhatIfDoesNotBlameOtherChangesForChatsThatWerePicked(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		since, jonas := time.Now().UnixMilli(), demo.People[1].ID
		putMember := func(agent id.ID, queue string, gone bool) {
			Do[protocol.VersionOK](h.Agent(3), "put_member", protocol.PutMember{Queue: h.QueueNamed(queue).ID, Agent: id.Format(id.Agent, agent), Gone: gone})
		}
		putMember(jonas, "Sales", true)
		putMember(demo.People[2].ID, "Sales", false)
		h.ChangeQueue("Sales", func(q *protocol.Queue) { q.PullOnly = new(true) })
		marta := h.Agent(0)
		Do[protocol.Empty](marta, "presence", protocol.SetPresence{State: "accepting"})
		_, conv := h.Talk()
		h.Pass(40 * time.Second)
		Do[map[string]any](marta, "pick", protocol.OfConv{Conv: conv})
		h.ChangeQueue("Sales", func(q *protocol.Queue) { q.Name = "Orders" })
		expect := func(want ...string) {
			t.Helper()
			h.Pass(2 * time.Second)
			ask := protocol.WhatIf{Since: since, Until: since + 3600_000, Queues: []string{h.QueueNamed("Orders").ID}}
			if got := Do[protocol.WhatIfOK](h.Agent(3), "what_if", ask).Total; !slices.Equal(got.Reasons, want) {
				t.Errorf("want %v, got %+v", want, got)
			}
		}
		putMember(jonas, "Support", true)
		expect("assigned_by_hand", "hidden_queues", "few_chats")
		putMember(demo.People[2].ID, "Orders", true)
		expect("settings_changed", "assigned_by_hand", "hidden_queues", "few_chats")
	})
}

func TestWhatIfReplaysOnlyTheNamedQueuesAndTheirOverflow(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		since := time.Now().UnixMilli()
		rushInSales(h, 2, 3)
		admin, sales, support := h.Agent(3), h.QueueNamed("Sales"), h.QueueNamed("Support")
		ask := protocol.WhatIf{Since: since, Until: since + 3600_000, Queues: []string{sales.ID, sales.ID}}
		if got := Do[protocol.WhatIfOK](admin, "what_if", ask); got.Total.Chats != 5 || got.Total.Unchanged.Answered != 2 || !got.HiddenQueues {
			t.Errorf("Sales, whose agents also serve Support: %+v", got)
		}
		ask.Queues = []string{support.ID}
		if f := admin.Call("what_if", ask); f.Code() != protocol.NoHistory {
			t.Errorf("Support, which had no chats: %+v", f)
		}
		support.Overflow = &[]protocol.OverflowStep{{Queue: sales.ID, When: "closed"}}
		ask.Changes = []protocol.ConfigChange{change("put_queue", support)}
		if got := Do[protocol.WhatIfOK](admin, "what_if", ask); got.Total.Chats != 5 {
			t.Errorf("Support with an overflow to Sales: %+v", got)
		}
		rule := protocol.Rule{Name: "Move", On: "started", AfterMS: 60_000, Actions: []protocol.Action{{Do: "transfer", Value: sales.ID}}}
		ask.Changes = []protocol.ConfigChange{change("put_rule", rule)}
		if got := Do[protocol.WhatIfOK](admin, "what_if", ask); got.Total.Chats != 5 {
			t.Errorf("Support with a rule that transfers to Sales: %+v", got)
		}
	})
}

// No rule has tested the attribute before, so the conversations have no copy of it.
func TestWhatIfKnowsTheAttributesOfCustomers(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		since, admin := time.Now().UnixMilli(), h.Agent(3)
		Do[protocol.VersionOK](admin, "put_attribute", protocol.PutAttribute{
			ID: id.Format(id.Attribute, id.ID{1: 1}), Key: "tier", Name: "Tier",
			Type: "text", Subject: "contact", Website: true})
		customers := rushInSales(h, 1, 2)
		Do[protocol.Empty](customers[2], "set_attributes", map[string]any{"values": map[string]any{"tier": "gold"}})
		closing := protocol.Rule{Name: "Close", On: "started", All: []protocol.Condition{{Field: "attribute.tier", Op: "is", Value: "gold"}},
			Actions: []protocol.Action{{Do: "set_status", Value: "closed"}}}
		c := Do[protocol.WhatIfOK](admin, "what_if", protocol.WhatIf{Since: since, Until: since + 3600_000, Changes: []protocol.ConfigChange{change("put_rule", closing)}}).Total
		if c.Unchanged.Waiting != 2 || c.Changed.Waiting != 1 {
			t.Errorf("with a rule that closes the chat of one waiting customer: %+v", c)
		}
	})
}

func TestSimulationsRefuseWhatMakesNoSense(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		boss, sales, now := h.Agent(2), h.QueueNamed("Sales"), time.Now().UnixMilli()
		with := func(changes ...protocol.ConfigChange) protocol.WhatIf {
			return protocol.WhatIf{Since: now - 1000, Until: now, Changes: changes}
		}
		wrong := sales
		wrong.Priority = 1000
		for _, test := range []struct {
			body       any
			code, says string
		}{
			{with(), protocol.NoHistory, ""},
			{protocol.WhatIf{Since: now + 3600_000, Until: now + 7200_000}, protocol.NoHistory, ""},
			{protocol.WhatIf{Since: now, Until: now}, protocol.Invalid, "end after it begins"},
			{protocol.WhatIf{Since: -1, Until: now}, protocol.Invalid, "since"},
			{protocol.WhatIf{Until: now}, protocol.PeriodTooLarge, "31 days"},
			{with(make([]protocol.ConfigChange, 501)...), protocol.Invalid, "at most 500"},
			{protocol.WhatIf{Since: now - 1000, Until: now, Queues: slices.Repeat([]string{sales.ID}, 21)}, protocol.Invalid, "at most 20"},
			{protocol.WhatIf{Since: now - 1000, Until: now, Queues: []string{"Sales"}}, protocol.Invalid, "queues"},
			{with(change("put_queue", sales), change("put_queue", wrong)), protocol.Invalid, "change:1 field:priority"},
			{with(change("put_queue", map[string]int{"colour": 1})), protocol.UnknownField, "colour"},
			{with(change("put_agent", protocol.AgentConfig{Name: "Bo"})), protocol.Forbidden, "agent.manage"},
			{with(change("destroy", nil)), protocol.Invalid, "not a command that changes"},
			{with(change("start", nil)), protocol.Invalid, "not a command that changes"},
			{with(change("put_article", protocol.Article{Title: "Returns", Text: "Send it back."})), protocol.Invalid, "not a command that changes"},
			{protocol.Staffing{Queue: sales.ID}, protocol.NoHistory, "84 days"},
			{protocol.Staffing{Queue: "Sales"}, protocol.Invalid, "queue"},
			{protocol.Staffing{Queue: sales.ID, ServiceLevel: new(80.0)}, protocol.Invalid, "0.5 to 0.99"},
			{protocol.Staffing{Queue: sales.ID, WithinMS: -1}, protocol.Invalid, "within_ms"},
			{protocol.Staffing{Queue: sales.ID, Shrinkage: 1}, protocol.Invalid, "no scheduled agent would ever work"},
			{protocol.Staffing{Queue: sales.ID, MaxOccupancy: 85}, protocol.Invalid, "max_occupancy"},
			{protocol.Staffing{Queue: sales.ID, ExtraVolume: -1}, protocol.Invalid, "extra_volume"},
			{protocol.Staffing{Queue: sales.ID, Slowdown: 13}, protocol.Invalid, "slowdown"},
			{protocol.Staffing{Queue: sales.ID, TicketWorkMS: -1}, protocol.Invalid, "ticket_work_ms"},
		} {
			cmd := "what_if"
			if _, ok := test.body.(protocol.Staffing); ok {
				cmd = "staffing"
			}
			if f := boss.Call(cmd, test.body); f.Code() != test.code || !strings.Contains(fmt.Sprint(f.Error.Message, f.Error.Details), test.says) {
				t.Errorf("want %s with %q, got %+v", test.code, test.says, f.Error)
			}
		}
	})
}

func TestSimulationsUseOnlyTheQueuesThatOneSees(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		since := time.Now().UnixMilli()
		rushInSales(h, 1, 0)
		admin, sales, support := h.Agent(3), h.QueueNamed("Sales"), h.QueueNamed("Support")
		agents := Do[protocol.ConfigOK](admin, "config", protocol.Empty{}).Agents
		saved := agents[slices.IndexFunc(agents, func(a protocol.AgentConfig) bool { return a.Name == demo.People[3].Name })]
		limited := saved
		limited.Access, limited.Queues = new("own_queues"), []protocol.Member{{Queue: support.ID}}
		Do[protocol.VersionOK](admin, "put_agent", protocol.PutAgent{AgentConfig: limited})
		if f := admin.Call("what_if", protocol.WhatIf{Since: since, Until: since + 3600_000, Changes: []protocol.ConfigChange{change("put_agent", saved)}}); f.Code() != protocol.NoHistory {
			t.Errorf("what_if: %+v", f)
		}
		if f := admin.Call("what_if", protocol.WhatIf{Since: since, Until: since + 3600_000, Queues: []string{sales.ID}}); f.Code() != protocol.NotFound {
			t.Errorf("what_if of the queue: %+v", f)
		}
		if f := admin.Call("staffing", protocol.Staffing{Queue: sales.ID}); f.Code() != protocol.NotFound {
			t.Errorf("staffing: %+v", f)
		}
	})
}

func TestF91StaffingForecastsNextWeek(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		began := time.Now().UTC().Truncate(30 * time.Minute)
		rushInSales(h, 4, 0)
		got := Do[protocol.StaffingOK](h.Agent(2), "staffing", protocol.Staffing{Queue: h.QueueNamed("Sales").ID, ServiceLevel: new(0.95), WithinMS: 1000})
		if got.Concurrency != 1 || got.HandleMS/1000 != 55 || got.HistoryDays != 1 || len(got.Intervals) != 7*48 {
			t.Fatalf("%+v", got)
		}
		if first := time.UnixMilli(got.Intervals[0].From).UTC(); first.Weekday() != time.Monday || !first.After(began) || first.Sub(began) > 7*24*time.Hour {
			t.Errorf("the week begins at %v", first)
		}
		for _, got := range got.Intervals {
			want := protocol.StaffingInterval{From: got.From, Agents: 1, Scheduled: 1}
			if time.UnixMilli(got.From).Sub(began)%(24*time.Hour) == 0 {
				want.Arrivals, want.Agents, want.Scheduled = 4, 2, 2 // one agent would be busy for 12 % of the time
				want.ArrivalsLow, want.ArrivalsHigh = 2, 7
			}
			if got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}
		}
	})
}
