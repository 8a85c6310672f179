package bot

import (
	"context"
	"slices"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/assistant"
)

// maxOfferAge is how many public events before a press are searched for its button.
const maxOfferAge = 200

// addProofs adds to an event what the bot can rely on: who the customer is, and whether the value of a pressed button was offered.
//
// Errors: those of the backend.
func (b *Bots) addProofs(ctx context.Context, data *protocol.ConvData, v *conv.View, e *event.Event) (err error) {
	if data.Row == nil {
		return nil
	}
	if message, _ := data.Body.(protocol.MessageBody); message.Value != "" {
		offered := message.Via == "" // the command send has checked a press in the chat
		if !offered {
			if offered, err = b.wasOffered(ctx, v, e.Pub, message.Value); err != nil {
				return err
			}
		}
		data.ValueOffered = &offered
	}
	data.Customer, err = assistant.ProvenCustomer(ctx, b.Hooks.Backend, v)
	return err
}

// wasOffered reports whether a message before a public number has a choice with a value, and is not deleted.
func (b *Bots) wasOffered(ctx context.Context, v *conv.View, before uint64, value string) (bool, error) {
	h := actors.History{Target: id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}, Public: true, Before: before, Limit: maxOfferAge}
	events, err := b.Hooks.Backend.History(ctx, h)
	return slices.ContainsFunc(events, func(e event.Event) bool {
		body, _ := e.Body.(*conv.Event)
		return conversation.ChoiceOf(body.GetPosted().GetChoices(), value) != nil && !slices.Contains(v.Deleted, e.Seq)
	}), err
}
