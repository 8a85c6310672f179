package wire

import (
	"encoding/json"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// tools returns the tools of an assistant, or nil if it has none.
func tools(a *centre.Assistant) *[]protocol.Tool {
	if len(a.Tools) == 0 {
		return nil
	}
	var all []protocol.Tool
	for _, t := range a.Tools {
		all = append(all, protocol.Tool{
			Name: t.Name, Description: t.Description, URL: t.Url, Parameters: json.RawMessage(t.Parameters),
			Public: t.Public, Changes: t.Changes, Approval: t.Approval,
		})
	}
	return &all
}

// ToolStep returns a step of a call.
func ToolStep(s *conv.ToolStep) protocol.ToolStep {
	return protocol.ToolStep{
		Name: s.Name, State: conversation.ToolStateName(s.State), Reason: s.Reason,
		Changes: s.Changes, Status: s.Status, TookMS: s.TookMs,
	}
}

func toolNote(s *conv.ToolStep) *protocol.ToolNote {
	if s == nil {
		return nil
	}
	return &protocol.ToolNote{Call: s.Call, ToolStep: ToolStep(s)}
}
