package bot_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	ot "parley/internal/openai/openaitest"
)

func (r *toolRig) requestAgent(c string) {
	done[any](r.rig, r.customer, "request_agent", protocol.OfConv{Conv: c})
}

func TestEveryHandoverListsTheCallsOnce(t *testing.T) {
	const lookup = "- Track (Order: `7`): done `status: shipped`"
	const unknown = "The customer has confirmed “Cancel”, but its result is unknown. " +
		"Check in the other system whether it was done before you repeat it.\n\n" +
		"- Cancel (Order: `7`): unknown (no answer)"
	const notDone = "The customer has confirmed “Refund”, but it is not done, and no longer waits for approval."
	for _, tt := range []struct {
		name     string
		handOver func(r *toolRig, c string)
		want     string
	}{
		{"the customer asks", (*toolRig).requestAgent, lookup},
		{"the model fails", func(r *toolRig, c string) {
			r.write(c, "When?", ot.JSON(http.StatusUnauthorized, ""))
		}, lookup},
		{"a supervisor steps in", func(r *toolRig, c string) {
			done[any](r.rig, r.admin, "handover", protocol.Handover{Conv: c, Summary: "Angry"})
		}, lookup},
		{"the assistant has resolved it", func(r *toolRig, c string) {
			r.write(c, "Thanks", ot.Say("[DONE] Goodbye."))
			r.requestAgent(c)
		}, lookup},
		{"it was resolved in between", func(r *toolRig, c string) {
			r.write(c, "Thanks", ot.Say("[DONE] Goodbye."))
			r.write(c, "A person, please", ot.Say("[HANDOVER] Wants a person."))
		}, "Wants a person.\n\n" + lookup},
		{"the inbox masks more by now", func(r *toolRig, c string) {
			i := r.inbox()
			i.RedactPatterns = &[]string{"shipped"}
			done[any](r.rig, r.admin, "put_inbox", i)
			r.requestAgent(c)
		}, strings.Replace(lookup, "shipped", "▇▇▇▇▇▇▇", 1)},
		{"a result follows the handover", func(r *toolRig, c string) {
			r.shopAnswers(ot.Hang)
			r.write(c, "Cancel it", ot.Call("cancel", order7))
			r.press(c, 0)
			r.requestAgent(c)
			r.after(35 * time.Second)
		}, unknown},
		{"an agent takes it, and so has no offer", func(r *toolRig, c string) {
			r.Connect(gatewaytest.Ana)
			done[any](r.rig, r.admin, "assign", map[string]string{"conv": c, "agent": id.Format(id.Agent, gatewaytest.Ana)})
		}, ""},
		{"a change is not confirmed", func(r *toolRig, c string) {
			r.write(c, "Cancel it", ot.Call("cancel", order7))
			r.requestAgent(c)
		}, "- Cancel (Order: `7`): not done (not confirmed)\n" + lookup},
		{"a change needs approval", func(r *toolRig, c string) {
			r.write(c, "Refund it", ot.Call("refund", order7))
			r.press(c, 0)
		}, "The customer has confirmed “Refund”. It waits for your approval. They are not verified.\n\n" +
			"- Refund (Order: `7`): awaiting approval\n" + lookup},
		{"a supervisor declines a change in the queue", func(r *toolRig, c string) {
			r.write(c, "Refund it", ot.Call("refund", order7))
			r.press(c, 0)
			call := r.Conversation(refOf(c).ID).ToolCall.Id
			done[any](r.rig, r.admin, "review_tool_call", map[string]any{"conv": c, "call": call, "approve": false})
		}, notDone},
		{"it is resolved before an approval, and reopened", func(r *toolRig, c string) {
			r.write(c, "Refund it", ot.Call("refund", order7))
			r.press(c, 0)
			done[any](r.rig, r.admin, "set_status", protocol.SetStatus{Conv: c, Status: "resolved"})
			r.write(c, "Hello?")
		}, notDone},
		{"it is resolved before a result, and reopened", func(r *toolRig, c string) {
			r.shopAnswers(ot.Hang)
			r.write(c, "Cancel it", ot.Call("cancel", order7))
			r.press(c, 0)
			r.requestAgent(c)
			done[any](r.rig, r.admin, "set_status", protocol.SetStatus{Conv: c, Status: "resolved"})
			r.after(35 * time.Second)
			r.write(c, "Hello?")
		}, unknown},
	} {
		t.Run(tt.name, func(t *testing.T) {
			withTools(t, func(r *toolRig) {
				c := r.ask(1, "Where is 7?", ot.Call("track", order7), ot.Say("On its way."))
				tt.handOver(r, c)
				if got := r.row(c).Summary; got != tt.want {
					t.Errorf("the summary is\n%s", got)
				}
				if history := r.history(r.admin, c); strings.Count(history, "- Track") != 1 {
					t.Errorf("the team reads %s", history)
				}
				if history := r.history(r.customer, c); strings.Contains(history, "shipped") {
					t.Errorf("the customer reads %s", history)
				}
			})
		})
	}
}

func TestASummaryHasTheLastFiveCalls(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Hello", ot.Say("[CHAT] Hello."))
		for n := range 6 {
			r.write(c, "And this?", ot.Call("track", fmt.Sprintf(`{"order":"%d"}`, n)), ot.Say("On its way."))
		}
		r.requestAgent(c)
		lines := strings.Split(r.row(c).Summary, "\n")
		if len(lines) != 5 || !strings.Contains(lines[0], "`5`") {
			t.Errorf("the summary is %q", lines)
		}
	})
}

func TestNeitherOtherCallsNorALongTextPushAChangeOutOfAnOffer(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Cancel 7", ot.Call("cancel", order7))
		r.model.Script(ot.Say("[CHAT] Anything else?"))
		r.press(c, 0)
		for range 5 {
			rejected, unconfirmed := ot.Call("cancel", "no JSON"), ot.Call("cancel", `{"order":"8"}`)
			r.write(c, "And 8?", ot.Call("track", order7), rejected, unconfirmed)
		}
		r.write(c, "A person, please", ot.Say("[HANDOVER] "+strings.Repeat("Is upset. ", 60)))
		got := r.row(c).Summary
		if !strings.HasPrefix(got, "- Cancel (Order: `7`): done") || !strings.Contains(got, "Is upset.") {
			t.Errorf("the summary is %s", got)
		}
	})
}

func TestASummaryDoesNotBringBackRemovedText(t *testing.T) {
	withTools(t, func(r *toolRig) {
		c := r.ask(1, "Where is it?", ot.Call("track", order7), ot.Say("On its way."))
		all := r.messages(r.admin, c)
		part := []protocol.TextRange{{Field: "quoted", Start: 11, End: 18}}
		done[any](r.rig, r.admin, "delete_message", map[string]any{"conv": c, "seq": all[1].Seq})
		done[any](r.rig, r.admin, "redact_message", protocol.RedactMessage{Conv: c, Seq: all[2].Seq, Ranges: part})
		r.requestAgent(c)
		if got := r.row(c).Summary; got != "- Track: done" || r.Keeps(refOf(c), "shipped") {
			t.Errorf("the summary is %s", got)
		}

		c = r.ask(2, "Where is it?", ot.Call("track", order7), ot.Say("On its way."))
		done[any](r.rig, r.admin, "erase", protocol.Erase{Conv: c})
		r.after(time.Minute)
		if r.Keeps(refOf(c), "shipped") || len(r.Conversation(refOf(c).ID).Bot.Calls) > 0 {
			t.Error("the erasure has left a result")
		}
	})
}
