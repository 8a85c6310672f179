package gateway_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/service"
)

func TestActionsOfAMessage(t *testing.T) {
	bubble(t, func(t *testing.T) {
		r := newRig(t)
		r.backend.Connect(gatewaytest.Ana)
		began := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Name: "Cy", Email: "cy@example.org", Text: "Hello"}))
		c, _ := id.Parse(id.Conversation, began.Conv)
		r.backend.Assign(c, gatewaytest.Ana)
		ana, bo := r.as(service.Agent), "Bearer "+r.token(gatewaytest.Bo)
		with := func(text string, actions ...protocol.Action) protocol.Send {
			return protocol.Send{Conv: began.Conv, Text: text, Actions: actions}
		}
		high, pending := protocol.Action{Do: "set_priority", Value: "high"}, protocol.Action{Do: "set_status", Value: "pending"}
		history := func(who string) string {
			return string(r.call(who, "history", protocol.History{Conv: began.Conv}).body)
		}
		row := func() protocol.Row {
			return must[protocol.RowOK](t, r.call(ana, "view", protocol.OfConv{Conv: began.Conv})).Row
		}

		for _, tt := range []struct {
			who, cmd   string
			actions    []protocol.Action
			code, want string
		}{
			{bo, "note", []protocol.Action{high, pending}, "not_owner", `"action":"set_status"`},
			{visitor(1), "send", []protocol.Action{high}, protocol.Forbidden, `"action":"set_priority"`},
			{ana, "send", []protocol.Action{{Do: "dance"}}, protocol.Invalid, `"action":"dance"`},
			{ana, "send", []protocol.Action{{Do: "set_status", Value: "closed"}}, protocol.Invalid, `"action":"set_status"`},
			{ana, "send", slices.Repeat([]protocol.Action{high}, 11), protocol.Invalid, `"field":"actions"`},
		} {
			if a := r.call(tt.who, tt.cmd, with("Refused", tt.actions...)); a.code() != tt.code || !strings.Contains(string(a.body), tt.want) {
				t.Errorf("%v: %s", tt.actions, a.body)
			}
		}
		response := canned("wait", "One moment", "own")
		response.Actions = []protocol.Action{high}
		answer := must[protocol.OfAnswer](t, r.call(ana, "put_answer", response)).Answer
		must[protocol.SendOK](t, r.call(ana, "send", protocol.Send{Conv: began.Conv, Text: "One moment", Answer: answer}))
		if strings.Contains(history(ana), "Refused") || row().Priority != "" {
			t.Fatalf("a refused message, or answer alone, had an effect: %s", history(ana))
		}

		absent := id.Format(id.Agent, gatewaytest.Bo)
		must[protocol.SendOK](t, r.call(ana, "send", with("Bo will help you", protocol.Action{Do: "assign", Value: absent})))
		time.Sleep(time.Second)
		if !strings.Contains(history(ana), `{"do":"assign","value":"`+absent+`","code":"offline","message":"The agent is not connected."}`) || strings.Contains(history(visitor(1)), "action_refused") {
			t.Errorf("agents read %s\nand the customer %s", history(ana), history(visitor(1)))
		}

		key := r.key()
		first := must[protocol.SendOK](t, r.callKey(ana, key, "send", with("Done", pending, high)))
		again := must[protocol.SendOK](t, r.callKey(ana, key, "send", with("Done", pending, high)))
		if got := row(); first != again || got.Status != "pending" || got.Priority != "high" || got.Channel != "web" {
			t.Errorf("answers %+v and %+v, row %+v", first, again, got)
		}
	})
}

// An action does not move a customer to a queue that nobody serves, just as the command transfer does not.
func TestActionTransfersToAStaffedQueueOnly(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		_, conv := h.talk()
		agent := h.agent(0)
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		done[protocol.Empty](agent, "presence", protocol.SetPresence{State: "break", Reason: "Lunch"})
		h.pass(time.Minute)
		before := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row
		queues := done[protocol.ConfigOK](agent, "config", protocol.Empty{}).Queues
		other := queues[slices.IndexFunc(queues, func(q protocol.Queue) bool { return q.ID != before.Queue.ID })].ID

		done[protocol.SendOK](agent, "send", protocol.Send{Conv: conv, Text: "Sales will help you", Actions: []protocol.Action{{Do: "transfer", Value: other}}})
		history := string(done[json.RawMessage](agent, "history", protocol.History{Conv: conv}))
		if after := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row; after.Queue != before.Queue || !strings.Contains(history, protocol.Unstaffed) {
			t.Errorf("in %v after %s", after.Queue, history)
		}
	})
}
