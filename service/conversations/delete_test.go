package conversations_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

// A deleted conversation is in no list but that of the deleted ones, where supervisors see it. For its customer and for
// agents it does not exist, and a message of the customer begins a new one. Supervisors who delete or restore it twice get no error.
func TestADeletedConversationIsGone(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		customer, agent, supervisor := r.Visitor(1), r.As(service.Agent), r.As(service.Supervisor)
		r.Node.Connect(gatewaytest.Ana)
		began := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello", Name: "Anna"})
		c := protocol.OfConv{Conv: began.Conv}
		Do[protocol.Empty](agent, "pick", c)
		if a := agent.Call("delete", c); a.Code() != protocol.Forbidden {
			t.Errorf("an agent deletes it: %s", a.Body)
		}
		reads := func(who *Client) bool {
			return who.Call("history", protocol.History{Conv: began.Conv}).Error == nil
		}
		listed := func(who *Client, q protocol.List) bool {
			l := Do[protocol.ListOK](who, "list", q)
			return slices.ContainsFunc(l.Rows, func(row protocol.ListRow) bool { return row.Conv == began.Conv })
		}
		for range 2 {
			Do[protocol.Empty](supervisor, "delete", c)
			if reads(customer) || reads(agent) || !reads(supervisor) {
				t.Error("deleted: who reads it is wrong")
			}
			if listed(agent, protocol.List{}) || listed(supervisor, protocol.List{}) || !listed(supervisor, protocol.List{Deleted: true}) {
				t.Error("deleted: listed wrongly")
			}
		}
		if a := agent.Call("list", protocol.List{Deleted: true}); a.Code() != protocol.Forbidden {
			t.Errorf("an agent lists deleted ones: %s", a.Body)
		}
		for range 2 {
			Do[protocol.Empty](supervisor, "restore", c)
			if !reads(customer) || !reads(agent) || !listed(agent, protocol.List{Mine: true}) || listed(supervisor, protocol.List{Deleted: true}) {
				t.Error("restored, and not as before")
			}
		}
		Do[protocol.Empty](supervisor, "delete", c)
		if next := Do[protocol.SendOK](customer, "send", protocol.Send{Conv: began.Conv, Text: "Anybody?"}); next.Moved == nil {
			t.Error("the customer writes in a deleted conversation")
		}
	})
}

// Nobody finds or reads an erased conversation, and the log keeps who did what without a text. Reports still count it.
func TestAnErasedConversationIsInNoList(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		customer, agent, supervisor := r.Visitor(1), r.As(service.Agent), r.As(service.Supervisor)
		r.Node.Connect(gatewaytest.Ana)
		began := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "My card is 4111 1111 1111 1111", Name: "Anna"})
		c := protocol.OfConv{Conv: began.Conv}
		Do[protocol.Empty](agent, "pick", c)
		for range 2 {
			Do[protocol.Empty](supervisor, "erase", c)
		}
		r.Pass(2 * time.Second) // after the answers to the effects of its end
		for name, who := range map[string]*Client{"the customer": customer, "an agent": agent, "a supervisor": supervisor} {
			if a := who.Call("history", protocol.History{Conv: began.Conv}); a.Code() != protocol.NotFound {
				t.Errorf("%s reads %s", name, a.Body)
			}
		}
		for _, q := range []protocol.List{{}, {Deleted: true}, {Mine: true}} {
			if l := Do[protocol.ListOK](supervisor, "list", q); l.Total > 0 {
				t.Errorf("%+v: %+v", q, l.Rows)
			}
		}
		if a := supervisor.Call("restore", c); a.Code() != protocol.NotFound {
			t.Errorf("restored: %s", a.Body)
		}
		report := Do[protocol.ReportOK](supervisor, "report", protocol.Report{Metric: "volume", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 50})
		if len(report.Rows) != 1 || report.Rows[0].Count != 1 || len(report.Conversations) > 0 {
			t.Errorf("the report: %+v", report)
		}
		self, err := id.Parse(id.Conversation, began.Conv)
		if err != nil {
			t.Fatal(err)
		}
		events, err := r.Node.History(context.Background(), actors.History{Target: id.Ref{Kind: id.Conversation, ID: self}, Limit: 100})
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
	Run(t, func(t *testing.T, r *Centre) {
		customer, supervisor := r.Visitor(1), r.As(service.Supervisor)
		began := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "My card is 4111 1111 1111 1111"})
		Do[protocol.Empty](supervisor, "delete", protocol.OfConv{Conv: began.Conv})
		report := Do[protocol.ReportOK](supervisor, "report", protocol.Report{Metric: "volume", Until: time.Now().Add(time.Hour).UnixMilli(), Conversations: 50})
		if len(report.Conversations) > 0 {
			t.Errorf("a report names %+v", report.Conversations)
		}

		sofia := protocol.PutAgent{ID: id.Format(id.Agent, gatewaytest.Sofia), Name: "Sofia", Login: "sofia",
			Role: "supervisor", Access: new("own_queues")}
		sofia.Expect = r.Node.Config().Version
		Do[protocol.VersionOK](r.As(service.Administrator), "put_agent", sofia)
		r.Node.Connect(gatewaytest.Sofia)
		r.Node.Connect(gatewaytest.Ana)
		next, agent := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello"}), r.As(service.Agent)
		Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: next.Conv})
		Do[protocol.Empty](agent, "invite", protocol.Invite{Conv: next.Conv, Agent: sofia.ID})
		row := Do[protocol.RowOK](supervisor, "view", protocol.OfConv{Conv: next.Conv}).Row
		Do[protocol.SeqOK](supervisor, "accept", protocol.OfOffer{Conv: next.Conv, Offer: row.Invited[0].Offer})
		of := protocol.List{Contact: row.Contact}
		if l := Do[protocol.ListOK](supervisor, "list", of); len(l.Rows) != 1 {
			t.Errorf("of her customer she sees %+v", l.Rows)
		}
		of.Deleted = true
		if l := Do[protocol.ListOK](supervisor, "list", of); len(l.Rows) > 0 {
			t.Errorf("deleted in another queue: %+v", l.Rows)
		}
	})
}
