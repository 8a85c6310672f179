package channels

import (
	"bytes"
	"context"
	"slices"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// quotedWithin is among how many of the newest events of a conversation a quoted message is found.
const quotedWithin = 1000

// MessageKey returns what is stored in place of the id that a message has in its channel, which may contain a phone number.
func MessageKey(b backend.Backend, channel *centre.Integration, external string) []byte {
	return service.HashedKey(b.Derive("message in a channel", slices.Concat(channel.Id, []byte(external))).Bytes()).Bytes()
}

// findQuoted gives the first addition of a message the seq and the beginning of the message that it refers to. It looks only in the open
// conversation, because masking and erasing another one would not reach the excerpt.
func (svc *Service) findQuoted(ctx context.Context, channel *centre.Integration, open id.ID, external string, p *conv.Post) *protocol.Error {
	if external == "" || open.IsZero() || len(p.Additions) == 0 || svc.Backend.ClusterVersion() < conversation.AdditionsSince {
		return nil
	}
	target := id.Ref{Kind: id.Conversation, ID: open}
	v, refused := service.ViewOf[*conv.View](ctx, svc.Backend, target)
	if v == nil {
		return refused
	}
	chain, refused := svc.MergeChain(ctx, v)
	if refused != nil {
		return refused
	}
	v = chain[len(chain)-1] // the replies are there
	open = id.FromBytes(v.Id)
	target.ID = open
	events, err := svc.Backend.History(ctx, actors.History{Target: target, Before: v.Seq + 1, Limit: quotedWithin})
	if err != nil {
		return service.Fault(err)
	}
	var seq uint64
	if of, reply := conversation.ParseReplyID(external); of == open {
		seq = reply.Seq
	}
	key := MessageKey(svc.Backend, channel, external)
	for _, e := range slices.Backward(events) { // a delivery follows its reply
		body, _ := e.Body.(*conv.Event)
		if slices.ContainsFunc(body.GetDelivery().GetKeys(), func(k []byte) bool { return bytes.Equal(k, key) }) {
			seq = body.GetDelivery().Seq
		}
		if quoted := body.GetPosted(); quoted != nil && !quoted.Note && (e.Seq == seq || e.Key == id.FromBytes(key)) {
			p.RefersInto, p.Additions[0].Seq = open.Bytes(), e.Seq
			if !slices.Contains(v.Deleted, e.Seq) {
				p.Additions[0].Excerpt = conversation.Excerpt(quoted)
			}
			break
		}
	}
	return nil
}
