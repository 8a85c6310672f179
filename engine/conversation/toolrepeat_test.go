package conversation_test

import (
	"strings"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

func TestCanonicalArguments(t *testing.T) {
	groups := [][]string{ // the values of a group are the same, and those of two groups differ
		{`20`, `20.0`, `20.00`, `2e1`, `0.2E+2`, `200e-1`, `"20"`, `"20.00"`},
		{`2`}, {`200`}, {`-20`}, {`20.01`}, {`"020"`}, {`"2e1"`},
		{`0`, `-0.0`, `0e9`},
		{`9007199254740993`}, {`9007199254740992`},
		{`1e999999`, `10e999998`}, {`1e99999999999999999999`},
		{`{"a":[1.50],"b":true}`, `{"b":true,"c":null,"a":[1.5]}`},
	}
	groupOf := map[string]int{}
	for i, values := range groups {
		for n, value := range values {
			canonical := conversation.CanonicalArguments(`{"sum":` + value + `}`)
			group, known := groupOf[canonical]
			if known != (n > 0) || known && group != i {
				t.Errorf("%s is %s", value, canonical)
			}
			if len(canonical) > len(value)+30 {
				t.Errorf("%s has grown to %d bytes", value, len(canonical))
			}
			groupOf[canonical] = i
		}
	}
}

func TestAnUnknownChangeIsUnsettledForThirtyDaysOrUntilItsErasure(t *testing.T) {
	k := withTools(atBot(t, centre.Style_MESSAGING))
	k.do(robin, k.callTool("cancel"))
	fingerprint := k.s.View().ToolCall.Fingerprint
	is := func(after time.Duration, want conv.ToolState) {
		t.Helper()
		if got := conversation.UnsettledState(k.s.View(), fingerprint, k.now.Add(after).UnixMilli()); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	yes := k.shownChoices()[0]
	is(0, conv.ToolState_TOOL_UNSET)
	k.do(customer, pressChoice(yes))
	is(0, conv.ToolState_TOOL_RUNNING)
	effect, _ := k.toolEffect()
	if _, err := k.answered(effect, "", &conv.ToolResult{State: conv.ToolState_TOOL_UNKNOWN}); err != nil {
		t.Fatal(err)
	}
	k.takes(sue)
	is(30*24*time.Hour, conv.ToolState_TOOL_UNKNOWN)
	is(31*24*time.Hour, conv.ToolState_TOOL_UNSET)
	k.do(event.Agent(sue), erase)
	is(0, conv.ToolState_TOOL_UNSET)
}

func TestACallHasNoNewFieldsBeforeClusterVersion7(t *testing.T) {
	k := withTools(atBot(t, centre.Style_MESSAGING))
	k.version = conversation.FingerprintsSince - 1
	call := k.callTool("refund")
	call.GetCallTool().Reasoning = &conv.ModelReasoning{Text: "Hm."}
	k.do(robin, call)
	first := k.shown[0].Body.(*conv.Event).GetPosted()
	if first.Reasoning != nil || first.Tool.Fingerprint != nil || first.Tool.Proof != 0 {
		t.Errorf("the first step is %v", first)
	}
	k.do(customer, pressChoice(k.shownChoices()[0]))
	k.do(event.Agent(sue), review(first.Tool.Call, true))
	if _, sent := k.toolEffect(); sent == 0 || len(k.last) != 1 {
		t.Errorf("the effects are %v", k.last)
	}
}

func TestOnlyAPlainYesKeepsTheQuestionOpen(t *testing.T) {
	for text, open := range map[string]bool{
		"yes": true, "OK, thank you.": true, "Sí, por favor": true, "Ja bitte": true, "نعم": true,
		"Yes, but order 8": false, "yes 8": false, "thanks": false, "no": false, strings.Repeat("yes ", 30): false,
	} {
		k := withTools(atBot(t, centre.Style_MESSAGING))
		k.do(robin, k.callTool("cancel"))
		k.do(customer, say(text))
		if _, sent := k.toolEffect(); sent != 0 || (k.s.View().ToolCall != nil) != open {
			t.Errorf("after %q the call is %v", text, k.s.View().ToolCall)
		}
	}
}

func TestAChangeThatIsLeftToATicketIsUnsettled(t *testing.T) {
	k := withTools(atBot(t, centre.Style_MESSAGING))
	k.do(robin, k.callTool("refund"))
	fingerprint := k.s.View().ToolCall.Fingerprint
	k.do(customer, pressChoice(k.shownChoices()[0]))
	k.do(event.Agent(sue), resolve)
	if got := conversation.UnsettledState(k.s.View(), fingerprint, k.now.UnixMilli()); got != conv.ToolState_TOOL_UNKNOWN {
		t.Error(got)
	}
}

func TestATypedNoWithdrawsAChangeUntilAnAgentHasWritten(t *testing.T) {
	for _, agentWrites := range []bool{false, true} {
		k := withTools(atBot(t, centre.Style_MESSAGING))
		k.do(robin, k.callTool("refund"))
		k.do(customer, pressChoice(k.shownChoices()[0]))
		k.do(customer, say("Thanks"))
		if agentWrites {
			k.takes(ana)
			k.do(event.Agent(ana), say("Anything else?"))
		}
		k.do(customer, say("No"))
		if waits := k.s.View().ToolCall != nil; waits != agentWrites {
			t.Errorf("an agent has written: %v, the change waits: %v", agentWrites, waits)
		}
	}
}
