package assistant

import (
	"cmp"
	"context"
	"slices"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// mayHaveToolSteps reports whether withToolSteps is worth its read.
func mayHaveToolSteps(v *conv.View, c *centre.Config) bool {
	return v.Verification != nil || len(c.Assistant(id.FromBytes(v.Bot.GetId())).GetTools()) > 0
}

// maxToolEvents is among how many of the newest events an assistant looks for its calls.
const maxToolEvents = 1000

func postedOf(e *event.Event) *conv.Posted {
	body, _ := e.Body.(*conv.Event)
	return body.GetPosted()
}

// withToolSteps adds the steps of tools to public events, in place of parley's messages about them.
func withToolSteps(
	ctx context.Context, e *service.Env, v *conv.View, public []event.Event,
) ([]event.Event, *protocol.Error) {
	target := id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}
	all, err := e.Backend.History(ctx, actors.History{Target: target, Before: v.Seq + 1, Limit: maxToolEvents})
	if err != nil {
		return nil, service.Fault(err)
	}
	events := withoutToolMessages(public, all)
	for _, x := range all {
		if postedOf(&x).Kind() == conv.ToolNote {
			events = append(events, x)
		}
	}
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
	for _, x := range all {
		if isVerified(&x) {
			events = withoutRefusalBefore(events, x.Seq)
		}
	}
	return events, nil
}

func isVerified(e *event.Event) bool {
	return postedOf(e).GetVerification().GetKind() == conv.VerificationStep_VERIFIED
}

func isRefusedLookup(step *conv.ToolStep) bool {
	return step.GetReason() == conversation.ToolRefused && !step.Changes
}

// withoutRefusalBefore removes the refused lookup and the answer to it, if those are the last things
// before a verification. The model then makes the lookup again, for the new address.
func withoutRefusalBefore(events []event.Event, verified uint64) []event.Event {
	for _, x := range slices.Backward(events) {
		p := postedOf(&x)
		switch {
		case x.Seq > verified || p == nil || p.Kind() != conv.ToolNote && x.By.IsBot():
		case isRefusedLookup(p.Tool):
			return slices.DeleteFunc(events, func(e event.Event) bool {
				return e.Seq >= x.Seq && e.Seq < verified && postedOf(&e) != nil
			})
		default:
			return events
		}
	}
	return events
}

// withoutToolMessages removes the messages with which parley has verified the customer, asked for a
// confirmation or answered a press. The model would imitate them, and take a code for an order number.
func withoutToolMessages(public, all []event.Event) []event.Event {
	inputs, rightCodes, answers := map[uint64]bool{}, map[uint64]bool{}, map[uint64]bool{} // by seq
	for i, x := range all {
		p := postedOf(&x)
		inputs[p.GetVerification().GetInput()] = true
		switch {
		case isVerified(&x):
			rightCodes[p.Verification.Input] = true
		case p.GetTool().GetChanges() && p.Tool.State == conv.ToolState_TOOL_DONE:
			answers[x.Seq-1] = true
		case i > 0 && conversation.IsToolValue(postedOf(&all[i-1]).GetValue()):
			answers[x.Seq] = x.At.Equal(all[i-1].At) // a later text is the model's
		}
	}
	entered := map[string]bool{} // a customer may send the code twice
	for _, x := range public {
		if rightCodes[x.Seq] && postedOf(&x).GetText() != "" {
			entered[postedOf(&x).Text] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(public), func(x event.Event) bool {
		p := postedOf(&x)
		asks := len(p.GetChoices()) > 0 && conversation.IsToolValue(p.Choices[0].Value)
		answersPress := p != nil && answers[x.Seq] && (x.By.IsBot() || x.By.IsAutomatic())
		verifies := p.GetVerification() != nil || inputs[x.Seq] || entered[p.GetText()]
		return asks || answersPress || verifies || conversation.IsToolValue(p.GetValue())
	})
}

// endedCall returns the call that ends with an event, or nil. It keeps what first steps have in the map.
func endedCall(v *conv.View, e *event.Event, begun map[uint64]Call) *Call {
	p := postedOf(e)
	if p.Kind() != conv.ToolNote {
		return nil
	}
	data := p.Quoted
	if slices.Contains(v.Deleted, e.Seq) {
		data = ""
	}
	call := begun[p.Tool.Call]
	call.Step = p.Tool
	if p.Tool.Call == e.Seq {
		call.Arguments = data
		// The reasoning may repeat any earlier message.
		if !slices.ContainsFunc(v.Deleted, func(seq uint64) bool { return seq <= e.Seq }) {
			call.Reasoning = p.Reasoning
		}
		begun[e.Seq] = call
	} else {
		call.Result = data
	}
	switch p.Tool.State {
	case conv.ToolState_TOOL_PROPOSED, conv.ToolState_TOOL_AWAITING_APPROVAL,
		conv.ToolState_TOOL_RUNNING, conv.ToolState_TOOL_FOLLOWED_UP:
		return nil
	}
	return &call
}
