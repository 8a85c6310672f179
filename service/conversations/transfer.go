package conversations

import (
	"context"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/queue"
	"parley/gateway/protocol"
	"parley/service"
)

var conditionCodes = map[string]string{"closed": protocol.QueueClosed, "unstaffed": protocol.Unstaffed, "full": protocol.QueueFull}

// takesTransfer returns an error if a queue is closed or full, or no agent serves it at the moment, unless its overflow takes the conversation.
// conversation is zero unless it comes from another queue. An overflow does not count if it leads back there, or if the conversation is a ticket.
func takesTransfer(ctx context.Context, x *service.Exec, conversation, to id.ID) *protocol.Error {
	config := x.Backend.Config()
	if serving := config.Serving(to); !serving.IsZero() {
		to = serving
	}
	conditionOf := x.Conditions(ctx, config)
	destination, _ := queue.Destination(config, to, conditionOf)
	if destination != to && !conversation.IsZero() {
		v, bad := x.View(ctx, conversation) // without access, the conversation refuses the transfer itself
		if bad == nil && (id.FromBytes(v.Queue) == destination || v.Kind == conv.Kind_KIND_TICKET) {
			destination = to
		}
	}
	if c := conditionOf(destination); c != 0 {
		return protocol.NewError(conditionCodes[c.Word()])
	}
	return nil
}
