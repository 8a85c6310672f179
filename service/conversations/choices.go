package conversations

import (
	"cmp"
	"context"
	"slices"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// readChoices reads the buttons of a message. It checks the cluster version because a node of the previous release would drop them silently.
func readChoices(x *service.Exec, given []protocol.Choice, note bool) ([]*conv.Choice, *protocol.Error) {
	switch {
	case note || x.Caller.Role == service.Customer:
		return nil, service.Invalid("choices").Say("Only a message to the customer can have choices.")
	case len(given) > conversation.MaxChoices:
		return nil, service.Invalid("choices").With("limit", conversation.MaxChoices).Say("A message can have up to %d choices.", conversation.MaxChoices)
	case x.Backend.ClusterVersion() < 4:
		return nil, service.Fault(entity.ErrClusterVersion)
	}
	all := make([]*conv.Choice, len(given))
	for i, c := range given {
		all[i] = &conv.Choice{Label: c.Label, Value: cmp.Or(c.Value, c.Label)}
	}
	if !conversation.ValidChoices(all) {
		return nil, service.Invalid("choices").Say("Each choice needs a label of one line with up to %d characters, and its own value with up to %d.",
			conversation.MaxChoiceLabel, conversation.MaxChoiceValue)
	}
	if conversation.HasReservedValue(all) {
		return nil, service.Invalid("choices").Say("Values that begin with parley:tool: or parley:rate: are reserved.")
	}
	return all, nil
}

// readChosen reads the button that a customer has pressed from the log, so that programs get only values that were offered. It may block.
func readChosen(ctx context.Context, x *service.Exec, target id.Ref, b *protocol.Chosen) (*conv.Choice, *protocol.Error) {
	if x.Caller.Role != service.Customer {
		return nil, service.Invalid("choice").Say("Only the customer can press a choice.")
	}
	v, bad := x.View(ctx, target.ID)
	if bad != nil {
		return nil, bad
	}
	events, err := x.Backend.History(ctx, actors.History{Target: target, Public: true, Before: min(b.Seq, v.Pub) + 1, Limit: 1})
	if err != nil {
		return nil, service.Fault(err)
	}
	if len(events) == 1 && events[0].Pub == b.Seq && !slices.Contains(v.Deleted, events[0].Seq) {
		body, _ := events[0].Body.(*conv.Event)
		if c := conversation.ChoiceOf(body.GetPosted().GetChoices(), b.Value); c != nil {
			return c, nil
		}
	}
	return nil, service.Invalid("choice").Say("This message has no such choice.")
}
