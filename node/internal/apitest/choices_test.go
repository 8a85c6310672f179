package apitest_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"parley/gateway/protocol"
)

// lastMessage returns the newest message that a client has received, and its seq.
func (l *wsClient) lastMessage() (m protocol.MessageBody, seq uint64) {
	l.h.pass(0)
	f := l.event("message")
	l.h.ok(json.Unmarshal(f.Body, &m))
	return m, f.Seq
}

func TestF87APressedChoiceHasItsLabelAndValue(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, conv := h.talk()
		ana := h.agent(0)
		done[protocol.Empty](ana, "pick", protocol.OfConv{Conv: conv})
		asked := done[protocol.SendOK](ana, "send", protocol.Send{Conv: conv, Text: "What for?", Choices: []protocol.Choice{{Label: "A refund", Value: "refund"}, {Label: "Other"}}})
		m, seq := customer.lastMessage()
		if want := []protocol.Choice{{Label: "A refund", Value: "refund"}, {Label: "Other", Value: "Other"}}; !slices.Equal(m.Choices, want) {
			t.Fatalf("the customer got %+v", m)
		}
		press := func(by *wsClient, seq uint64, value string) frame {
			return by.call("send", protocol.Send{Conv: conv, Text: "Ignored", Choice: &protocol.Chosen{Seq: seq, Value: value}})
		}
		for name, f := range map[string]frame{
			"another value": press(customer, seq, "gift"), "another message": press(customer, 2, "refund"), "no message": press(customer, 0, "refund"),
			"a later message": press(customer, 1<<64-1, "refund"), "an agent": press(ana, asked.Seq, "refund"),
		} {
			if codeOf(f) != protocol.Invalid {
				t.Errorf("%s: %+v", name, f)
			}
		}
		press(customer, seq, "refund")
		if m, _ := ana.lastMessage(); m.Text != "A refund" || m.Value != "refund" || m.From.Kind != "customer" {
			t.Errorf("the agent got %+v", m)
		}

		done[protocol.Empty](ana, "delete_message", protocol.OfMessage{Conv: conv, Seq: asked.Seq})
		if f := press(customer, seq, "Other"); codeOf(f) != protocol.Invalid {
			t.Errorf("a choice of a deleted message: %+v", f)
		}
		if page := customer.call("history", protocol.History{Conv: conv}); strings.Contains(string(page.OK), "Other") {
			t.Errorf("a deleted message has its choices: %s", page.OK)
		}
	})
}
