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

// verifiedAgain is what the model reads in place of a second verification.
const verifiedAgain = "I have entered a new code for my e-mail address. Please try again."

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
	verified := false
	for _, x := range all {
		verifies := postedOf(&x).GetVerification().GetKind() == conv.VerificationStep_VERIFIED
		switch {
		case postedOf(&x).GetTool() != nil:
			events = append(events, x)
		case verifies && verified: // otherwise the prompt would end with what the former address has found
			x.By = event.Customer(id.FromBytes(v.Contact))
			x.Body = &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: verifiedAgain}}}
			events = append(events, x)
		}
		verified = verified || verifies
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
	return events, nil
}

// withoutToolMessages removes the messages with which parley has verified the customer, asked for a
// confirmation or announced a success. The model would imitate them, and take a code for an order number.
func withoutToolMessages(public, all []event.Event) []event.Event {
	inputs, successes := map[uint64]bool{}, map[uint64]bool{} // by seq
	for _, x := range all {
		step := postedOf(&x).GetTool()
		inputs[postedOf(&x).GetVerification().GetInput()] = true
		successes[x.Seq] = step.GetChanges() && step.State == conv.ToolState_TOOL_DONE
	}
	entered := map[string]bool{} // a customer may send a code twice
	for _, x := range public {
		if inputs[x.Seq] && postedOf(&x).GetText() != "" {
			entered[postedOf(&x).Text] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(public), func(x event.Event) bool {
		p := postedOf(&x)
		asks := len(p.GetChoices()) > 0 && conversation.IsToolValue(p.Choices[0].Value)
		announces := successes[x.Seq+1] && (x.By.IsBot() || x.By.IsAutomatic())
		verifies := p.GetVerification() != nil || inputs[x.Seq] || entered[p.GetText()]
		return asks || announces || verifies || conversation.IsToolValue(p.GetValue())
	})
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
