package service

import (
	"context"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
	"parley/engine/queue"
	"parley/gateway/protocol"
	"parley/internal/zone"
)

// conditions returns a function that reads the condition of each queue once. A queue that cannot be read is neither full nor unstaffed.
func (x *Exec) conditions(ctx context.Context, config *centre.Config) func(id.ID) centre.Condition {
	known := map[id.ID]centre.Condition{}
	return func(q id.ID) centre.Condition {
		if _, ok := known[q]; !ok {
			v, _ := x.Backend.View(ctx, id.Ref{Kind: id.Queue, ID: q})
			digest, _ := v.(*que.Digest)
			known[q] = queue.Condition(config.Queue(q), config.Hours(q, zone.OrUTC), digest, x.Now())
		}
		return known[q]
	}
}

var conditionCodes = map[string]string{"closed": protocol.QueueClosed, "unstaffed": protocol.Unstaffed, "full": protocol.QueueFull}

// takesLive returns an error if a queue is closed or full, or no agent serves it at the moment, unless its overflow takes the conversation.
func (x *Exec) takesLive(ctx context.Context, to id.ID) *protocol.Error {
	return x.takesTransfer(ctx, id.ID{}, to)
}

// takesTransfer is takesLive for a conversation that comes from another queue. An overflow does not count if it leads back there, or if the
// conversation is a ticket.
func (x *Exec) takesTransfer(ctx context.Context, conversation, to id.ID) *protocol.Error {
	config := x.Backend.Config()
	if serving := config.Serving(to); !serving.IsZero() {
		to = serving
	}
	conditionOf := x.conditions(ctx, config)
	destination, _ := queue.Destination(config, to, conditionOf)
	if destination != to && !conversation.IsZero() {
		v, bad := x.view(ctx, conversation) // without access, the conversation refuses the transfer itself
		if bad == nil && (id.FromBytes(v.Queue) == destination || v.Kind == conv.Kind_KIND_TICKET) {
			destination = to
		}
	}
	if c := conditionOf(destination); c != 0 {
		return protocol.NewError(conditionCodes[c.Word()])
	}
	return nil
}

// overflowBlocked reports whether a step of the overflow applies to a waiting conversation and no queue takes it.
func (x *Exec) overflowBlocked(ctx context.Context, v *conv.View) bool {
	config, own, wait := x.Backend.Config(), id.FromBytes(v.Queue), v.Rank.GetWait()
	if wait == nil || v.Rank.Ticket || len(config.Queue(own).GetOverflow()) == 0 {
		return false
	}
	conditionOf, waited := x.conditions(ctx, config), max(0, x.Now().Sub(time.UnixMilli(wait.EnteredAt)))
	to, _ := config.Overflow(own, waited, conditionOf)
	return to.IsZero() && config.Queue(own).Overflows(waited, conditionOf(own)&^centre.Full) // it may be full only for later ones
}
