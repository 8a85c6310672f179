package wire

import (
	"encoding/json"
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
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
			Public: t.Public, Changes: new(t.Changes), Approval: t.Approval,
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

var toolProofs = map[conv.ToolProof]string{
	conv.ToolProof_PROOF_NONE: "none", conv.ToolProof_PROOF_SIGN_IN: "sign_in", conv.ToolProof_PROOF_CODE: "code",
}

// toolNote returns the step of a note, or nil. A change has the words in which the customer confirms it.
func toolNote(s *Scope, e *event.Event, step *conv.ToolStep) *protocol.ToolNote {
	if step == nil {
		return nil
	}
	note := &protocol.ToolNote{Call: step.Call, ToolStep: ToolStep(step), Proof: toolProofs[step.Proof], Email: step.Email}
	bot := e.By.ID
	if !e.By.IsBot() { // an agent has reviewed the call
		bot = id.FromBytes(s.View.GetBot().GetId())
	}
	tool := s.Config.Assistant(bot).Tool(step.Name)
	if tool == nil || !step.Changes {
		return note
	}
	note.Title = tool.Title()
	if step.Call == e.Seq {
		titles := tool.ParameterTitles()
		for _, name := range slices.Sorted(maps.Keys(titles)) {
			note.Labels = append(note.Labels, protocol.ToolLabel{Name: name, Title: titles[name]})
		}
	}
	return note
}
