package main

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"parley/client"
	"parley/gateway/protocol"
	"parley/internal/openai/openaitest"
)

// releasedToolCalls has an assistant with two open calls.
type releasedToolCalls struct {
	Assistant   string            `json:"assistant"`
	Unconfirmed *releasedToolCall `json:"unconfirmed"` // of cancel_order
	Unapproved  *releasedToolCall `json:"unapproved"`  // of refund_order, which the customer has confirmed
}

// releasedToolCall is a change that the assistant has proposed.
type releasedToolCall struct {
	Conv    string          `json:"conv"`
	Visitor string          `json:"visitor"`
	Call    any             `json:"call"`
	Confirm protocol.Chosen `json:"confirm"` // the customer's button
}

// putAssistant starts a model and a shop, and stores their addresses. It returns the calls to the shop.
func (c *releasedToolCalls) putAssistant(
	t *testing.T, base, admin string, answers ...http.HandlerFunc,
) chan protocol.ToolRequestData {
	var script openaitest.Server
	script.Script(answers...)
	model := httptest.NewServer(&script)
	t.Cleanup(model.Close)

	calls := make(chan protocol.ToolRequestData, 100)
	shop := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, q *http.Request) {
		var request protocol.ToolRequest
		if err := json.NewDecoder(q.Body).Decode(&request); err != nil {
			t.Errorf("the shop cannot read a call: %v", err)
		}
		calls <- request.Data
		_, _ = io.WriteString(w, `{"done":true}`)
	}))
	t.Cleanup(shop.Close)

	order := json.RawMessage(`{"type":"object","properties":{"order":{"type":"string","title":"Order"}}}`)
	cancel := protocol.Tool{
		Name: "cancel_order", Description: "Changes an order.", URL: shop.URL, Parameters: order,
		Public: true, Changes: new(true),
	}
	refund := cancel
	refund.Name, refund.Approval = "refund_order", true
	c.Assistant = restCaller(t, base)(admin, "put_bot", map[string]any{
		"id": c.Assistant, "name": "Ada", "timeout_ms": 60_000,
		"model": map[string]any{"url": model.URL + "/v1", "name": "scripted"},
		"tools": []protocol.Tool{cancel, refund},
	})["id"].(string)
	return calls
}

// openToolCalls leaves one change waiting for its customer's confirmation, and one for an approval.
func (c *releasedCentre) openToolCalls(t *testing.T, base, admin string) {
	call, open := restCaller(t, base), &releasedToolCalls{}
	open.putAssistant(t, base, admin,
		openaitest.Call("cancel_order", `{"order":"1001"}`), openaitest.Call("refund_order", `{"order":"1002"}`))
	call(admin, "put_inbox", map[string]any{
		"id": assistantInbox, "name": "Orders", "style": "messaging", "queue": deskQueue, "anonymous": true,
		"bot": open.Assistant,
	})
	open.Unconfirmed = proposeChange(t, base, admin, "Please cancel order 1001")
	open.Unapproved = proposeChange(t, base, admin, "Please pay back order 1002")
	open.Unapproved.confirm(t, base)
	open.Unapproved.awaitState(t, base, admin, "awaiting_approval")
	c.readHistory(t, base, admin, open.Unconfirmed.Conv)
	c.readHistory(t, base, admin, open.Unapproved.Conv)
	c.ToolCalls = open
}

// proposeChange begins a chat with the assistant, and waits until the customer is asked to confirm a change.
func proposeChange(t *testing.T, base, admin, text string) *releasedToolCall {
	v := &releasedToolCall{Visitor: client.Visitor(assistantInbox, client.NewSecret())}
	v.Conv = restCaller(t, base)(v.Visitor, "start", map[string]any{"text": text})["conv"].(string)
	awaitText(t, base, v.Visitor, "parley:tool:", v.Conv)
	v.Call = at(v.lastStep(t, base, admin), "call")
	for _, event := range readHistory(t, base, v.Visitor, v.Conv) {
		if choices, ok := at(event, "body", "choices").([]any); ok {
			v.Confirm = protocol.Chosen{Seq: uint64(at(event, "seq").(float64)), Value: at(choices[0], "value").(string)}
		}
	}
	return v
}

func (v *releasedToolCall) confirm(t *testing.T, base string) {
	restCaller(t, base)(v.Visitor, "send", map[string]any{"conv": v.Conv, "choice": v.Confirm})
}

// lastStep returns the newest step of a tool call in the conversation.
func (v *releasedToolCall) lastStep(t *testing.T, base, admin string) (step any) {
	for _, event := range readHistory(t, base, admin, v.Conv) {
		if tool := at(event, "body", "tool"); tool != nil {
			step = tool
		}
	}
	return step
}

func (v *releasedToolCall) awaitState(t *testing.T, base, admin, state string) {
	t.Helper()
	eventually(t, "the call is "+state, func() bool { return at(v.lastStep(t, base, admin), "state") == state })
}

// The open tool calls of a released program can be confirmed and approved after the upgrade. Each is
// sent once, with its recorded arguments.
func TestReleasedToolCallsAreDecided(t *testing.T) {
	t.Parallel()
	eachCentreSince(t, 6, func(t *testing.T, r releasedProgram) {
		c := readReleased(t, r)
		n, base := c.startAtRecording(t, r)
		admin, open := c.token(t, base, "lindiwe"), c.ToolCalls
		calls := open.putAssistant(t, base, admin, openaitest.Say("Your order is cancelled."))
		r.raiseVersion(t, n)

		open.Unconfirmed.confirm(t, base)
		open.Unconfirmed.awaitState(t, base, admin, "done")
		approval := map[string]any{"conv": open.Unapproved.Conv, "call": open.Unapproved.Call, "approve": true}
		restCaller(t, base)(admin, "review_tool_call", approval)
		open.Unapproved.awaitState(t, base, admin, "done")
		n.stop(t)

		var sent []any
		for len(calls) > 0 {
			call := <-calls
			sent = append(sent, call.Tool+" "+string(call.Arguments))
		}
		holds(t, "the calls", []any{`cancel_order {"order":"1001"}`, `refund_order {"order":"1002"}`}, sent)
	})
}
