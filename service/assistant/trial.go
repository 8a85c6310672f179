package assistant

import (
	"context"
	"encoding/json"
	"errors"
	"strings"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/service"
	"parley/service/integrations"
	"parley/service/wire"
)

// testAssistant plays one turn in memory. It sends lookups for a sample customer, and ends at the
// first change.
func (svc *Service) testAssistant(
	ctx context.Context, x *service.Exec, b *protocol.TestAssistant,
) (*protocol.TestAssistantOK, *protocol.Error) {
	var r service.Reader
	inbox, question := r.ID(id.Inbox, "inbox", b.Inbox), r.Text(b.Text, 0, x.TextLimit)
	customer := integrations.SampleCustomer(&r, b.Email, b.SiteID)
	customer.EmailVerified = true
	if x.Backend.Config().Inbox(inbox) == nil {
		r.Fail("inbox")
	}
	if r.Err != nil {
		return nil, r.Err
	}
	bot, bad := namedAssistant(x.Env, b.ID)
	if bad != nil {
		return nil, bad
	}
	run := svc.runAssistant(bot, &conv.View{Inbox: inbox.Bytes()})
	lines := []Line{{Customer: true, Text: run.Masker.Mask(question)}}
	ok := &protocol.TestAssistantOK{}
	for {
		reply, err := run.Answer(ctx, lines, func(string) {})
		ok.Outcome, ok.Text = string(reply.Outcome), reply.Text
		ok.Sources, ok.Tokens = sourcesOf(&reply), run.tokens
		if failed, is := errors.AsType[*openai.Error](err); is {
			ok.Outcome, ok.Text = "failed", strings.TrimSuffix(failed.Reason+": "+failed.Detail, ": ")
			return ok, nil
		}
		call := reply.Call
		if call == nil {
			return ok, modelError(err)
		}
		run.tryCall(ctx, call, x.Unique(), customer)
		tested := protocol.TestedToolCall{ToolStep: wire.ToolStep(call.Step), Arguments: call.Arguments, Result: call.Result}
		if call.Step.State == conv.ToolState_TOOL_REJECTED {
			tested.Result = run.Result(call)
		}
		ok.Calls = append(ok.Calls, tested)
		if call.Step.State == conv.ToolState_TOOL_PROPOSED {
			tool := bot.GetBot().GetAssistant().Tool(call.Step.Name)
			ok.Outcome = "confirm"
			ok.Text, _ = conversation.DescribeToolCall(tool, call.Arguments)
			return ok, nil
		}
		lines = append(lines, Line{Call: call})
	}
}

// tryCall gives a new call its result, unless it is rejected or changes something.
func (r *modelRun) tryCall(ctx context.Context, call *Call, key id.ID, customer protocol.PanelCustomer) {
	step := call.Step
	switch {
	case step.State == conv.ToolState_TOOL_REJECTED:
	case step.Changes:
		step.State = conv.ToolState_TOOL_PROPOSED
	default:
		tool := r.bot.GetBot().GetAssistant().Tool(step.Name)
		result := r.svc.requestTool(ctx, r.bot, tool, r.Masker, r.svc.Now(), protocol.ToolRequestData{
			Key: toolKey(key), Arguments: json.RawMessage(call.Arguments), Customer: customer, Test: true,
		})
		step.State, step.Reason = result.State, result.Reason
		step.Status, step.TookMs = result.Status, result.TookMs
		call.Result = result.Text
	}
}
