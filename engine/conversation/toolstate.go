package conversation

import (
	"slices"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// This file applies the steps of a tool call. toolcall.go decides them.

// Limits of a call, in code points.
const (
	MaxToolArguments = 2000
	MaxToolResult    = 4000
)

// Why a call was rejected.
const (
	ToolNoSuchTool       = "no_such_tool"
	ToolInvalidArguments = "invalid_arguments"
	ToolMaskedArguments  = "masked_arguments" // the inbox would mask a part of them
	ToolRepeated         = "repeated"         // this change was sent before, or is open in another conversation
)

// Why a call was cancelled.
const (
	ToolDeclined        = "declined"     // by the customer
	ToolNotApproved     = "not_approved" // by an agent
	ToolOtherMessage    = "other_message"
	ToolExpired         = "expired"
	ToolHandedOver      = "handed_over" // to agents, or back to a bot
	ToolEnded           = "ended"
	ToolCustomerChanged = "customer_changed"
	ToolNoButtons       = "no_buttons" // the channel cannot show the question
	ToolRemoved         = "removed"    // the tool or the arguments
)

// Why a call has failed, or its result is unknown. ToolRemoved, ToolCustomerChanged and ToolRepeated
// occur too.
const (
	ToolRefused     = "refused"      // the status is 3xx or 4xx
	ToolServerError = "server_error" // the status is 5xx, or asks for a later attempt
	ToolNoAnswer    = "no_answer"
	ToolInterrupted = "interrupted" // it could not be sent in time, such as after a restore
)

// ToolTruncated is the reason of a call that is done, and whose result was too long.
const ToolTruncated = "truncated"

// ToolIsRunning reports whether a conversation waits for the result of a call.
func ToolIsRunning(v *conv.View) bool {
	return v.GetToolCall().GetState() == conv.ToolState_TOOL_RUNNING
}

// AwaitsApproval reports whether a change that the customer has confirmed waits for an agent.
func AwaitsApproval(v *conv.View) bool {
	return v.GetToolCall().GetState() == conv.ToolState_TOOL_AWAITING_APPROVAL
}

// applyToolStep applies a note with a step.
func (c *core) applyToolStep(p *conv.Posted, e *event.Event, at int64) {
	c.keepForSummary(p, e.Seq)
	step := p.Tool
	c.keepSentChange(step, at)
	switch step.State {
	case conv.ToolState_TOOL_DONE, conv.ToolState_TOOL_CANCELLED,
		conv.ToolState_TOOL_REJECTED, conv.ToolState_TOOL_FOLLOWED_UP:
		c.toolCall = nil
		return
	case conv.ToolState_TOOL_FAILED:
		if !step.Changes {
			c.toolCall = nil
			return
		}
	}
	if step.Call == e.Seq {
		c.toolCall = &conv.ToolCall{
			Id: e.Seq, At: at, Bot: e.By.ID.Bytes(), Name: step.Name, Arguments: p.Quoted,
			Changes: step.Changes, Email: VerifiedEmail(c.verification, at), Fingerprint: step.Fingerprint,
		}
	}
	c.changeToolCall(func(call *conv.ToolCall) {
		call.State, call.Since = step.State, at
	})
}

// changeToolCall replaces the open call, if there is one, by a changed copy.
func (c *core) changeToolCall(change func(*conv.ToolCall)) {
	if c.toolCall != nil {
		c.toolCall = event.Clone(c.toolCall)
		change(c.toolCall)
	}
}

// applyToToolCall applies what any event means for the open call. The rest is already applied,
// and contact is the customer before it. A call without arguments is not sent any more.
func (c *core) applyToToolCall(body *conv.Event, contact id.ID) {
	call := c.toolCall
	masked := body.GetMessageRedacted().GetMessage().GetSeq() == call.Id
	if call.Arguments != "" && (masked || slices.Contains(c.deleted, call.Id) || c.contact != contact) {
		c.changeToolCall(func(call *conv.ToolCall) { call.Arguments = "" })
	}
	if c.attended() && needsAgent(call) {
		c.toolCall = nil
	}
}

// attended reports whether an agent is working on the conversation.
func (c *core) attended() bool {
	return c.status == conv.Status_OPEN && c.resolveAt == 0 && !c.lost
}

// needsAgent reports whether a confirmed change has ended without success.
func needsAgent(call *conv.ToolCall) bool {
	return call.State == conv.ToolState_TOOL_UNKNOWN || call.State == conv.ToolState_TOOL_FAILED
}

// applyBotStep gives the assistant its whole time again after a note about a call or a code. The
// note also overtakes a second attempt at the same turn.
func (c *core) applyBotStep(seq uint64, at int64) {
	c.changeBot(func(s *conv.BotState) {
		s.Latest, s.Since, s.OwedSince, s.Owes = seq, at, at, true
	})
}
