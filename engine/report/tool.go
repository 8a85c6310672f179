package report

import (
	"slices"

	"parley/engine/event"
	"parley/engine/msg/conv"
)

// The figures about the tools of assistants. A call has one measurement, at its last step.
var (
	ToolCalls = &Metric{Name: "tool_calls", Unit: Count, counts: Kind_TOOL_CALLED,
		Means: "calls of tools that have run, each once when it ends, however many attempts it took. " +
			"By reason: it was done or refused, it failed, or its result is unknown. By agent: the bot"}
	ToolFailures = &Metric{Name: "tool_failures", Unit: Share,
		counts: Kind_TOOL_CALLED, good: toolFailed, of: []Kind{Kind_TOOL_CALLED}, noTarget: true,
		Means: "calls of tools that were not done or whose result is unknown, as a share of all that have run. " +
			"By agent: the bot"}
	ToolRejections = &Metric{Name: "tool_rejections", Unit: Count, counts: Kind_TOOL_REJECTED,
		Means: "calls that a model asked for and that were not valid, so they did not run. " +
			"By reason: what was wrong. By agent: the bot"}
	ToolCancellations = &Metric{Name: "tool_cancellations", Unit: Count, counts: Kind_TOOL_CANCELLED,
		Means: "changes that an assistant proposed and that did not run. By reason: the customer declined, " +
			"an agent did not approve, or another cause, such as no answer. By agent: the bot"}
)

// The values of a measurement of the kind TOOL_CALLED.
const (
	toolDone    = 0
	toolFailed  = 1
	toolUnknown = 2
	toolRefused = 3 // the tool has answered with 3xx or 4xx
)

// The reasons of steps by the value of their measurement. The first one stands for all others.
var (
	rejectionReasons = []string{
		"other", "no_such_tool", "invalid_arguments", "masked_arguments", "repeated",
	}
	cancellationReasons = []string{"other", "declined", "not_approved"}
)

func byValue(words []string) map[int64]string {
	all := map[int64]string{}
	for value, word := range words {
		all[int64(value)] = word
	}
	return all
}

func (x Kind) isOfTool() bool {
	return x == Kind_TOOL_CALLED || x == Kind_TOOL_REJECTED || x == Kind_TOOL_CANCELLED
}

// toolOutcome returns what a step measures. The kind is unset unless the step ends its call.
func toolOutcome(step *conv.ToolStep) (_ Kind, value int64) {
	switch step.GetState() {
	case conv.ToolState_TOOL_DONE:
		return Kind_TOOL_CALLED, toolDone
	case conv.ToolState_TOOL_FAILED:
		if step.Reason == "refused" {
			return Kind_TOOL_CALLED, toolRefused
		}
		return Kind_TOOL_CALLED, toolFailed
	case conv.ToolState_TOOL_UNKNOWN:
		return Kind_TOOL_CALLED, toolUnknown
	case conv.ToolState_TOOL_REJECTED:
		return Kind_TOOL_REJECTED, int64(max(0, slices.Index(rejectionReasons, step.Reason)))
	case conv.ToolState_TOOL_CANCELLED:
		return Kind_TOOL_CANCELLED, int64(max(0, slices.Index(cancellationReasons, step.Reason)))
	}
	return Kind_KIND_UNSET, 0
}

// CountsNote reports whether a note of this author can be a step in the call of a tool now.
// Others need not be passed to Apply.
func (p *Progress) CountsNote(by event.Author) bool { return by.IsBot() || p.ToolBot != nil }

// followToolCall measures a step of a call, and reports whether it matters. The call counts for the
// bot that has begun it, also if an agent ends it.
func (m *measuring) followToolCall(step *conv.ToolStep, by event.Author) bool {
	begins := step.Call == m.seq
	if begins {
		m.ToolBot = by.ID.Bytes()
	}
	kind, value := toolOutcome(step)
	if kind == Kind_KIND_UNSET {
		return begins
	}
	ended := m.add(kind, value)
	ended.Agent, ended.Tool = m.ToolBot, step.Name
	m.ToolBot = nil
	return true
}
