package integrations

import (
	"cmp"
	"context"
	"slices"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/assistant"
)

// maxToolEvents is among how many of the newest events an assistant looks for its calls.
const maxToolEvents = 1000

func postedOf(e *event.Event) *conv.Posted {
	body, _ := e.Body.(*conv.Event)
	return body.GetPosted()
}

// withToolSteps adds the steps of tools to public events, and removes the messages with which parley
// has verified the customer or asked for a confirmation. The model would imitate those questions, and
// take a code for an order number.
func withToolSteps(
	ctx context.Context, e *service.Env, v *conv.View, public []event.Event,
) ([]event.Event, *protocol.Error) {
	target := id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}
	all, err := e.Backend.History(ctx, actors.History{Target: target, Before: v.Seq + 1, Limit: maxToolEvents})
	if err != nil {
		return nil, service.Fault(err)
	}
	inputs := map[uint64]bool{}
	events := slices.Clone(public)
	for _, x := range all {
		inputs[postedOf(&x).GetVerification().GetInput()] = true
		if postedOf(&x).GetTool() != nil {
			events = append(events, x)
		}
	}
	events = slices.DeleteFunc(events, func(x event.Event) bool {
		p := postedOf(&x)
		asks := len(p.GetChoices()) > 0 && conversation.IsToolValue(p.Choices[0].Value)
		return inputs[x.Seq] || p.GetVerification() != nil || asks || conversation.IsToolValue(p.GetValue())
	})
	// A message that has cancelled a proposal has to follow it, because it may be a correction.
	position := func(x *event.Event) uint64 {
		step := postedOf(x).GetTool()
		if step.GetReason() == conversation.ToolOtherMessage {
			return step.Call
		}
		return x.Seq
	}
	slices.SortFunc(events, func(a, b event.Event) int {
		return cmp.Or(cmp.Compare(position(&a), position(&b)), cmp.Compare(a.Seq, b.Seq))
	})
	return events, nil
}

// endedCall returns the call that ends with an event, or nil. It keeps the arguments of first steps
// in the map.
func endedCall(v *conv.View, e *event.Event, arguments map[uint64]string) *assistant.Call {
	p := postedOf(e)
	if p.GetTool() == nil {
		return nil
	}
	data := p.Quoted
	if slices.Contains(v.Deleted, e.Seq) {
		data = ""
	}
	if p.Tool.Call == e.Seq {
		arguments[e.Seq], data = data, ""
	}
	switch p.Tool.State {
	case conv.ToolState_TOOL_PROPOSED, conv.ToolState_TOOL_AWAITING_APPROVAL,
		conv.ToolState_TOOL_RUNNING, conv.ToolState_TOOL_FOLLOWED_UP:
		return nil
	}
	return &assistant.Call{Step: p.Tool, Arguments: arguments[p.Tool.Call], Result: data}
}
