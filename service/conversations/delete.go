package conversations

import (
	"context"
	"maps"
	"slices"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// deleteMessage reads the message from the log, because the conversation does not keep it and has to know who wrote it and when.
func deleteMessage(ctx context.Context, x *service.Exec, b *protocol.OfMessage) (service.Plan, *protocol.Error) {
	if b.Seq == 0 || b.Seq >= 1<<62 {
		return service.Plan{}, service.Invalid("seq")
	}
	target, v := x.Target, x.Conv
	events, err := x.Backend.History(ctx, actors.History{Target: target, Public: x.Caller.Role == service.Customer, Before: b.Seq + 1, Limit: 1})
	if err != nil {
		return service.Plan{}, service.Fault(err)
	}
	if len(events) != 1 {
		return service.Plan{}, service.Invalid("seq")
	}
	ref := conversation.RefOf(&events[0], v.Contact)
	if ref == nil || b.Seq != x.Position(&conv.Reply{Seq: ref.Seq, Pub: ref.Pub}) {
		return service.Plan{}, service.Invalid("seq")
	}
	if _, err := withContent(ctx, x, &events[0]); err != nil && !slices.Contains(v.Deleted, ref.Seq) {
		return service.Plan{}, err
	}
	ref.WithSubject = conversation.RemovesSubject(&events[0], v, nil, x.Backend.ClusterVersion())
	if ref.Files, err = filesOnlyOf(ctx, x.Env, &events[0], v); err != nil {
		return service.Plan{}, service.Fault(err)
	}
	return service.Plan{
		Target: target, Body: &conv.Command{Body: &conv.Command_DeleteMessage{DeleteMessage: ref}},
		Then: changeCounterpart(x, &events[0], deleteCounterpart(x)),
	}, nil
}

// filesOnlyOf returns the hashes of a message's attachments that no other message has, and of the original of its e-mail.
func filesOnlyOf(ctx context.Context, e *service.Env, message *event.Event, v *conv.View) ([][]byte, error) {
	own := map[string]bool{}
	for _, hash := range hashesOf(message) {
		own[string(hash)] = true
	}
	body, _ := message.Body.(*conv.Event)
	if len(own) == 0 && v.Channel != conv.Channel_EMAIL && body.GetPosted().GetVia() == "" {
		return nil, nil
	}
	err := backend.EachEvent(ctx, e.Backend, id.FromBytes(v.Id), false, func(other *event.Event) bool {
		body, _ := other.Body.(*conv.Event)
		if o := body.GetOriginalKept(); slices.Contains(o.GetMessages(), message.Seq) {
			own[string(o.Hash)] = true
		} else if other.Seq != message.Seq && !slices.Contains(v.Deleted, other.Seq) {
			for _, hash := range hashesOf(other) {
				delete(own, string(hash))
			}
		}
		return true
	})
	var only [][]byte
	for _, hash := range slices.Sorted(maps.Keys(own)) {
		only = append(only, []byte(hash))
	}
	return only, err
}

func hashesOf(e *event.Event) [][]byte {
	m, _ := e.Body.(*conv.Event)
	return m.AttachmentHashes()
}
