package gateway_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

// A deleted conversation is in no list but that of the deleted ones, where supervisors see it. For its customer and for
// agents it does not exist, and a message of the customer begins a new one. Supervisors who delete or restore it twice get no error.
func TestADeletedConversationIsGone(t *testing.T) {
	withLists(t, func(r *rig) {
		customer, agent, supervisor := visitor(1), r.as(service.Agent), r.as(service.Supervisor)
		r.backend.Connect(gatewaytest.Ana)
		began := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "Hello", Name: "Anna"}))
		c := protocol.OfConv{Conv: began.Conv}
		must[protocol.Empty](t, r.call(agent, "pick", c))
		if a := r.call(agent, "delete", c); a.code() != protocol.Forbidden {
			t.Errorf("an agent deletes it: %s", a.body)
		}
		reads := func(who string) bool {
			return r.call(who, "history", protocol.History{Conv: began.Conv}).status == 200
		}
		listed := func(who string, q protocol.List) bool {
			l := must[protocol.ListOK](t, r.call(who, "list", q))
			return slices.ContainsFunc(l.Rows, func(row protocol.ListRow) bool { return row.Conv == began.Conv })
		}
		for range 2 {
			must[protocol.Empty](t, r.call(supervisor, "delete", c))
			if reads(customer) || reads(agent) || !reads(supervisor) {
				t.Error("deleted: who reads it is wrong")
			}
			if listed(agent, protocol.List{}) || listed(supervisor, protocol.List{}) || !listed(supervisor, protocol.List{Deleted: true}) {
				t.Error("deleted: listed wrongly")
			}
		}
		if a := r.call(agent, "list", protocol.List{Deleted: true}); a.code() != protocol.Forbidden {
			t.Errorf("an agent lists deleted ones: %s", a.body)
		}
		for range 2 {
			must[protocol.Empty](t, r.call(supervisor, "restore", c))
			if !reads(customer) || !reads(agent) || !listed(agent, protocol.List{Mine: true}) || listed(supervisor, protocol.List{Deleted: true}) {
				t.Error("restored, and not as before")
			}
		}
		must[protocol.Empty](t, r.call(supervisor, "delete", c))
		if next := must[protocol.SendOK](t, r.call(customer, "send", protocol.Send{Conv: began.Conv, Text: "Anybody?"})); next.Moved == nil {
			t.Error("the customer writes in a deleted conversation")
		}
	})
}

// Nobody finds or reads an erased conversation, and the log keeps who did what without a text. Reports still count it.
func TestAnErasedConversationIsInNoList(t *testing.T) {
	withLists(t, func(r *rig) {
		customer, agent, supervisor := visitor(1), r.as(service.Agent), r.as(service.Supervisor)
		r.backend.Connect(gatewaytest.Ana)
		began := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "My card is 4111 1111 1111 1111", Name: "Anna"}))
		c := protocol.OfConv{Conv: began.Conv}
		must[protocol.Empty](t, r.call(agent, "pick", c))
		for range 2 {
			must[protocol.Empty](t, r.call(supervisor, "erase", c))
		}
		time.Sleep(2 * time.Second) // after the answers to the effects of its end
		for _, who := range []string{customer, agent, supervisor} {
			if a := r.call(who, "history", protocol.History{Conv: began.Conv}); a.code() != protocol.NotFound {
				t.Errorf("%s reads %s", who, a.body)
			}
		}
		for _, q := range []protocol.List{{}, {Deleted: true}, {Mine: true}} {
			if l := must[protocol.ListOK](t, r.call(supervisor, "list", q)); l.Total > 0 {
				t.Errorf("%+v: %+v", q, l.Rows)
			}
		}
		if a := r.call(supervisor, "restore", c); a.code() != protocol.NotFound {
			t.Errorf("restored: %s", a.body)
		}
		report := must[protocol.ReportOK](t, r.call(supervisor, "report", protocol.Report{Metric: "volume", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 50}))
		if len(report.Rows) != 1 || report.Rows[0].Count != 1 || len(report.Conversations) > 0 {
			t.Errorf("the report: %+v", report)
		}
		self, err := id.Parse(id.Conversation, began.Conv)
		if err != nil {
			t.Fatal(err)
		}
		events, err := r.backend.History(context.Background(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: self}, Limit: 100})
		if err != nil || len(events) < 5 {
			t.Fatalf("the log has %d events: %v", len(events), err)
		}
		for _, e := range events[:len(events)-1] {
			if e.Erased == "" || e.Kind == 0 || strings.Contains(fmt.Sprint(e.Body), "4111") {
				t.Errorf("event %d: %+v", e.Seq, e)
			}
		}
	})
}

// Whoever serves a customer reads the customer's conversations of other queues, but not the deleted ones. No report names these.
func TestDeletedConversationsOfOtherQueuesStayHidden(t *testing.T) {
	withLists(t, func(r *rig) {
		customer, supervisor := visitor(1), r.as(service.Supervisor)
		began := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "My card is 4111 1111 1111 1111"}))
		must[protocol.Empty](t, r.call(supervisor, "delete", protocol.OfConv{Conv: began.Conv}))
		report := must[protocol.ReportOK](t, r.call(supervisor, "report", protocol.Report{Metric: "volume", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 50}))
		if len(report.Conversations) > 0 {
			t.Errorf("a report names %+v", report.Conversations)
		}

		sofia := protocol.PutAgent{AgentConfig: protocol.AgentConfig{ID: id.Format(id.Agent, gatewaytest.Sofia), Name: "Sofia", Login: "sofia", Role: "supervisor", Access: new("own_queues")}}
		sofia.Expect = r.backend.Config().Version
		must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_agent", sofia))
		r.backend.Connect(gatewaytest.Sofia)
		r.backend.Connect(gatewaytest.Ana)
		next, agent := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "Hello"})), r.as(service.Agent)
		must[protocol.Empty](t, r.call(agent, "pick", protocol.OfConv{Conv: next.Conv}))
		must[protocol.Empty](t, r.call(agent, "invite", protocol.Invite{Conv: next.Conv, Agent: sofia.ID}))
		row := must[protocol.RowOK](t, r.call(supervisor, "view", protocol.OfConv{Conv: next.Conv})).Row
		must[protocol.SeqOK](t, r.call(supervisor, "accept", protocol.OfOffer{Conv: next.Conv, Offer: row.Invited[0].Offer}))
		of := protocol.List{Contact: row.Contact}
		if l := must[protocol.ListOK](t, r.call(supervisor, "list", of)); len(l.Rows) != 1 {
			t.Errorf("of her customer she sees %+v", l.Rows)
		}
		of.Deleted = true
		if l := must[protocol.ListOK](t, r.call(supervisor, "list", of)); len(l.Rows) > 0 {
			t.Errorf("deleted in another queue: %+v", l.Rows)
		}
	})
}

// Pages that show a deleted conversation are told that it is hidden, the customer's too, and the next hello does not name it.
func TestADeletedConversationLeavesOpenPages(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, ines, anna, conv := answered(h)
		done[protocol.Empty](ines.wsClient, "delete", protocol.OfConv{Conv: conv})
		for _, page := range []*wsClient{marta.wsClient, anna.wsClient} {
			page.until(func(f frame) bool { return f.Ev == "closed" && f.Conv == conv })
			page.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
		}
		again, _, err := h.dial("")
		h.ok(err)
		hello := done[protocol.HelloOK](again, "hello", protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.OpenInbox), Secret: gatewaytest.Secret(200)})
		if len(hello.Conversations) > 0 {
			t.Errorf("the customer still has %+v", hello.Conversations)
		}
	})
}

// So are pages that show an erased one, and the supervisor's own.
func TestAnErasedConversationLeavesOpenPages(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, ines, anna, conv := answered(h)
		done[protocol.Empty](ines.wsClient, "delete", protocol.OfConv{Conv: conv})
		anna.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
		done[protocol.RowOK](ines.wsClient, "open", protocol.OfConv{Conv: conv})
		done[protocol.Empty](ines.wsClient, "erase", protocol.OfConv{Conv: conv})
		ines.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
		marta.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
	})
}

// Equal rows follow by idle time, the least idle first, and the other way round in the opposite order.
func TestListsByColumnAndFilter(t *testing.T) {
	withLists(t, func(r *rig) {
		agent, supervisor := r.as(service.Agent), r.as(service.Supervisor)
		vip := id.Format(id.Label, id.ID{15: 1})
		must[protocol.VersionOK](t, r.call(r.as(service.Administrator), "put_label", protocol.PutLabel{Label: protocol.Label{ID: vip, Name: "VIP"}}))
		names := map[string]string{}
		for n, name := range []string{"Zoë", "Anna", "anna", "Émile"} {
			began := must[protocol.StartOK](t, r.call(visitor(byte(n+1)), "start", protocol.Start{Text: "Where is my order?", Name: name, Email: name[:1] + "@example.org"}))
			names[began.Conv] = name
			if name == "Anna" {
				r.backend.Connect(gatewaytest.Ana)
				must[protocol.Empty](t, r.call(agent, "pick", protocol.OfConv{Conv: began.Conv}))
				must[protocol.Empty](t, r.call(agent, "label", protocol.Relabel{Described: protocol.Described{Conv: began.Conv}, Add: []string{vip}}))
			}
			time.Sleep(2 * time.Second)
		}
		list := func(q protocol.List) (got []string) {
			for limit := 1; ; {
				q.Limit = &limit
				l := must[protocol.ListOK](t, r.call(agent, "list", q))
				for _, row := range l.Rows {
					got = append(got, names[row.Conv])
				}
				if !l.More {
					return got
				}
				q.After = l.Rows[0].Cursor
				time.Sleep(100 * time.Millisecond)
			}
		}
		no := false
		for _, c := range []struct {
			name string
			q    protocol.List
			want []string
		}{
			{"by name", protocol.List{Column: "name"}, []string{"anna", "Anna", "Émile", "Zoë"}},
			{"by name, descending", protocol.List{Column: "name", Descending: true}, []string{"Zoë", "Émile", "Anna", "anna"}},
			{"by start", protocol.List{Column: "started"}, []string{"Zoë", "Anna", "anna", "Émile"}},
			{"by duration", protocol.List{Column: "duration"}, []string{"Émile", "anna", "Anna", "Zoë"}},
			{"by idle time", protocol.List{Column: "idle", Descending: true}, []string{"Zoë", "Anna", "anna", "Émile"}},
			{"by queue and agent", protocol.List{Column: "served"}, []string{"Émile", "anna", "Zoë", "Anna"}},
			{"text", protocol.List{Text: "emile ORDER"}, []string{"Émile"}},
			{"label", protocol.List{Labels: []string{"VIP"}}, []string{"Anna"}},
			{"mine", protocol.List{Mine: true, Ended: &no}, []string{"Anna"}},
			{"unassigned", protocol.List{Unassigned: true, Column: "name"}, []string{"anna", "Émile", "Zoë"}},
			{"style", protocol.List{Style: "messaging"}, nil},
		} {
			if got := list(c.q); !slices.Equal(got, c.want) {
				t.Errorf("%s: %q, want %q", c.name, got, c.want)
			}
		}
		if got, want := must[protocol.ListOK](t, r.call(agent, "list", protocol.List{Mine: true})).Counts, (protocol.Counts{Mine: 1, Unassigned: 3, All: 4}); got != want {
			t.Errorf("counts %+v, want %+v", got, want)
		}
		if got := must[protocol.ListOK](t, r.call(supervisor, "list", protocol.List{Mine: true})).Counts.Mine; got != 0 {
			t.Errorf("%d of the supervisor", got)
		}
		for _, q := range []protocol.List{{Column: "name", Sort: "started"}, {Descending: true}, {Style: "slow"}, {Column: "shoe size"}, {Labels: []string{"none"}}} {
			if a := r.call(agent, "list", q); a.code() != protocol.Invalid {
				t.Errorf("%+v: %s", q, a.body)
			}
		}
	})
}

func TestPagesAreToldWhetherAHiddenConversationIsErased(t *testing.T) {
	for cmd, want := range map[string]string{"delete": `{}`, "erase": `{"erased":true}`} {
		t.Run(cmd, func(t *testing.T) {
			inCentre(t, func(h *testCentre) {
				marta, ines, anna, conv := answered(h)
				done[protocol.Empty](ines.wsClient, cmd, protocol.OfConv{Conv: conv})
				for _, page := range []*wsClient{marta.wsClient, anna.wsClient} {
					page.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv && string(f.Body) == want })
				}
			})
		})
	}
}
