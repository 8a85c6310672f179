package report_test

import (
	"fmt"
	"strings"
	"testing"

	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/report"
)

func toolStep(call uint64, name string, state conv.ToolState, reason string) *conv.Event {
	step := &conv.ToolStep{Call: call, Name: name, State: state, Reason: reason}
	return &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Note: true, Tool: step}}}
}

// call adds the first step of a call, and returns a function that adds a further one.
func (l *log) call(name string, state conv.ToolState, reason string) func(event.Author, conv.ToolState, string) {
	call := uint64(len(l.events) + 1)
	l.after(1, robin, toolStep(call, name, state, reason))
	return func(by event.Author, state conv.ToolState, reason string) {
		l.after(1, by, toolStep(call, name, state, reason))
	}
}

func TestEachCallOfAToolCountsOnceForItsBot(t *testing.T) {
	const proposed, running = conv.ToolState_TOOL_PROPOSED, conv.ToolState_TOOL_RUNNING
	const rejected, cancelled = conv.ToolState_TOOL_REJECTED, conv.ToolState_TOOL_CANCELLED
	l := newLog().after(0, customer, started()).after(0, event.System, botAssigned(false))
	l.call("order", running, "")(robin, conv.ToolState_TOOL_DONE, conversation.ToolTruncated)
	l.call("order", running, "")(robin, conv.ToolState_TOOL_FAILED, conversation.ToolRefused)
	l.call("", rejected, conversation.ToolNoSuchTool)
	l.call("order", rejected, conversation.ToolInvalidArguments)
	l.call("order", rejected, conversation.ToolMaskedArguments)
	l.call("refund", rejected, conversation.ToolRepeated)
	l.call("refund", proposed, "")(robin, cancelled, conversation.ToolDeclined)
	l.call("refund", proposed, "")(robin, cancelled, conversation.ToolExpired)

	awaitApproval := func() func(event.Author, conv.ToolState, string) {
		next := l.call("refund", proposed, "")
		next(robin, conv.ToolState_TOOL_AWAITING_APPROVAL, "")
		l.after(0, robin, handedOver(conv.Handover_HANDOVER_BOT)).after(0, robin, queued(support))
		l.after(5, event.System, assigned(ana))
		return next
	}
	awaitApproval()(event.Agent(ana), cancelled, conversation.ToolNotApproved)
	l.after(0, event.Agent(ana), botAssigned(true))
	next := awaitApproval()
	next(event.Agent(ana), running, "")
	next(robin, conv.ToolState_TOOL_UNKNOWN, conversation.ToolNoAnswer)
	next(robin, conv.ToolState_TOOL_FOLLOWED_UP, "")

	measured, bot := same(t, l), id.Format(id.Bot, robin.ID)
	for _, c := range []struct {
		metric string
		by     report.By
		want   string
	}{
		{"tool_calls", report.By_TOOL, "order 2/0, refund 1/0"},
		{"tool_calls", report.By_REASON, "done 1/0, refused 1/0, unknown 1/0"},
		{"tool_failures", report.By_TOOL, "order 1/2, refund 1/1"},
		{"tool_failures", report.By_AGENT, bot + " 2/3"},
		{"tool_rejections", report.By_TOOL, " 1/0, order 2/0, refund 1/0"},
		{
			"tool_rejections", report.By_REASON,
			"invalid_arguments 1/0, masked_arguments 1/0, no_such_tool 1/0, repeated 1/0",
		},
		{"tool_cancellations", report.By_REASON, "declined 1/0, not_approved 1/0, other 1/0"},
		{"tool_cancellations", report.By_AGENT, bot + " 3/0"},
	} {
		q := &report.Query{Metric: c.metric, By: c.by, Bounds: []int64{start, l.now + 1}}
		table := report.NewTable(q, report.Scope{})
		for _, m := range measured {
			table.Add(id.ID{}, m)
		}
		var rows []string
		for _, r := range table.Rows() {
			rows = append(rows, fmt.Sprintf("%s %d/%d", r.Key, r.Count, r.Of))
		}
		if got := strings.Join(rows, ", "); got != c.want {
			t.Errorf("%s by %v: %s, want %s", c.metric, c.by, got, c.want)
		}
		if q.Since() != report.ColumnsSince {
			t.Errorf("a node of cluster version %d would be asked for %s", q.Since(), c.metric)
		}
	}
}
