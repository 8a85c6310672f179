package conversations_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestActionsOfAMessage(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		r.Node.Connect(gatewaytest.Ana)
		began := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Name: "Cy", Email: "cy@example.org", Text: "Hello"})
		c, _ := id.Parse(id.Conversation, began.Conv)
		r.Node.Assign(c, gatewaytest.Ana)
		ana, bo := r.As(service.Agent), r.SignIn(gatewaytest.Bo)
		with := func(text string, actions ...protocol.Action) protocol.Send {
			return protocol.Send{Conv: began.Conv, Text: text, Actions: actions}
		}
		high, pending := protocol.Action{Do: "set_priority", Value: "high"}, protocol.Action{Do: "set_status", Value: "pending"}
		history := func(who *Client) string {
			return string(who.Call("history", protocol.History{Conv: began.Conv}).Body)
		}
		row := func() protocol.Row {
			return Do[protocol.RowOK](ana, "view", protocol.OfConv{Conv: began.Conv}).Row
		}

		for _, tt := range []struct {
			who        *Client
			cmd        string
			actions    []protocol.Action
			code, want string
		}{
			{bo, "note", []protocol.Action{high, pending}, "not_owner", `"action":"set_status"`},
			{r.Visitor(1), "send", []protocol.Action{high}, protocol.Forbidden, `"action":"set_priority"`},
			{ana, "send", []protocol.Action{{Do: "dance"}}, protocol.Invalid, `"action":"dance"`},
			{ana, "send", []protocol.Action{{Do: "set_status", Value: "closed"}}, protocol.Invalid, `"action":"set_status"`},
			{ana, "send", slices.Repeat([]protocol.Action{high}, 11), protocol.Invalid, `"field":"actions"`},
		} {
			if a := tt.who.Call(tt.cmd, with("Refused", tt.actions...)); a.Code() != tt.code || !strings.Contains(string(a.Body), tt.want) {
				t.Errorf("%v: %s", tt.actions, a.Body)
			}
		}
		response := canned("wait", "One moment", "own")
		response.Actions = []protocol.Action{high}
		answer := Do[protocol.OfAnswer](ana, "put_answer", response).Answer
		Do[protocol.SendOK](ana, "send", protocol.Send{Conv: began.Conv, Text: "One moment", Answer: answer})
		if strings.Contains(history(ana), "Refused") || row().Priority != "" {
			t.Fatalf("a refused message, or answer alone, had an effect: %s", history(ana))
		}

		absent := id.Format(id.Agent, gatewaytest.Bo)
		Do[protocol.SendOK](ana, "send", with("Bo will help you", protocol.Action{Do: "assign", Value: absent}))
		r.Pass(time.Second)
		if !strings.Contains(history(ana), `{"do":"assign","value":"`+absent+`","code":"offline","message":"The agent is not connected."}`) || strings.Contains(history(r.Visitor(1)), "action_refused") {
			t.Errorf("agents read %s\nand the customer %s", history(ana), history(r.Visitor(1)))
		}

		key := r.Key()
		first := Must[protocol.SendOK](t, ana.CallKey(key, "send", with("Done", pending, high)))
		again := Must[protocol.SendOK](t, ana.CallKey(key, "send", with("Done", pending, high)))
		if got := row(); first != again || got.Status != "pending" || got.Priority != "high" || got.Channel != "web" {
			t.Errorf("answers %+v and %+v, row %+v", first, again, got)
		}
	})
}

// An action does not move a customer to a queue that nobody serves, just as the command transfer does not.
func TestActionTransfersToAStaffedQueueOnly(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		_, conv := h.Talk()
		agent := h.Agent(0)
		Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		Do[protocol.Empty](agent, "presence", protocol.SetPresence{State: "break", Reason: "Lunch"})
		h.Pass(time.Minute)
		before := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row
		queues := Do[protocol.ConfigOK](agent, "config", protocol.Empty{}).Queues
		other := queues[slices.IndexFunc(queues, func(q protocol.Queue) bool { return q.ID != before.Queue.ID })].ID

		Do[protocol.SendOK](agent, "send", protocol.Send{Conv: conv, Text: "Sales will help you", Actions: []protocol.Action{{Do: "transfer", Value: other}}})
		history := string(Do[json.RawMessage](agent, "history", protocol.History{Conv: conv}))
		if after := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row; after.Queue != before.Queue || !strings.Contains(history, protocol.Unstaffed) {
			t.Errorf("in %v after %s", after.Queue, history)
		}
	})
}

func TestACannedResponseSetsAnAttribute(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		putAttribute(r, protocol.Attribute{Key: "reason", Type: "choice", Choices: []string{"=1+1"}})
		r.Node.Connect(gatewaytest.Ana)
		ana := r.As(service.Agent)
		conv := Do[protocol.StartOK](r.Visitor(1), "start", protocol.Start{Text: "Hello"}).Conv
		Do[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		response := canned("sum", "Two", "own")
		response.Actions = []protocol.Action{{Do: "set_attribute", Value: "reason==1+1"}}
		Do[protocol.OfAnswer](ana, "put_answer", response)

		found := Do[protocol.AnswersOK](ana, "answers", protocol.FindAnswers{}).Answers[0]
		send := protocol.Send{Conv: conv, Text: found.Text, Actions: found.Actions}
		if a := r.Visitor(1).Call("send", send); a.Code() != protocol.Forbidden {
			t.Errorf("the customer: %s", a.Body)
		}
		Do[protocol.SendOK](ana, "send", send)
		if got := ana.Row(conv).Attributes; got["reason"] != "=1+1" {
			t.Errorf("attributes %v", got)
		}
	})
}
