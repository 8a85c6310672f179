package report

import "parley/engine/msg/conv"

// reasons are the groups of a report by reason, by the kind and the value of a measurement.
var reasons = map[Kind]map[int64]string{
	Kind_BOT_RESOLVED: {int64(conv.CloseReason_BY_BOT): "bot", int64(conv.CloseReason_BY_CUSTOMER): "customer", int64(conv.CloseReason_BY_TIMER): "timer"},
	Kind_BOT_HANDED_OVER: {
		int64(conv.Handover_HANDOVER_BOT): "bot", int64(conv.Handover_HANDOVER_CUSTOMER): "customer", int64(conv.Handover_HANDOVER_TIMEOUT): "timeout",
		int64(conv.Handover_HANDOVER_FAILED): "failed", int64(conv.Handover_HANDOVER_DISABLED): "disabled", int64(conv.Handover_HANDOVER_AGENT): "agent",
		int64(conv.Handover_HANDOVER_RULE): "rule", int64(conv.Handover_HANDOVER_LIMIT): "limit",
	},
	Kind_TOOL_CALLED:    {toolDone: "done", toolFailed: "failed", toolUnknown: "unknown", toolRefused: "refused"},
	Kind_TOOL_REJECTED:  byValue(rejectionReasons),
	Kind_TOOL_CANCELLED: byValue(cancellationReasons),
}

// endsWithBot reports whether an end in the status bot counts as resolved by the bot. That of a supervisor or a rule does not, nor does a ban.
func endsWithBot(why conv.CloseReason) bool { return reasons[Kind_BOT_RESOLVED][int64(why)] != "" }
