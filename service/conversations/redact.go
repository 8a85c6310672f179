package conversations

import (
	"context"
	"slices"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

var textFields = map[string]conv.TextRange_Field{
	"": conv.TextRange_TEXT, "text": conv.TextRange_TEXT, "quoted": conv.TextRange_QUOTED, "original_text": conv.TextRange_ORIGINAL_TEXT,
}

// redactMessage reads the message from the log, because the conversation does not keep it.
func redactMessage(ctx context.Context, x *service.Exec, b *protocol.RedactMessage) (service.Plan, *protocol.Error) {
	var r service.Reader
	target, v, parts := x.Target, x.Conv, &conv.Redaction{}
	r.LimitList("ranges", len(b.Ranges), conversation.MaxRanges)
	for _, part := range b.Ranges {
		parts.Ranges = append(parts.Ranges, &conv.TextRange{Field: service.Word(&r, "ranges", part.Field, textFields), Start: part.Start, End: part.End})
	}
	if r.Err != nil {
		return service.Plan{}, r.Err
	}
	if x.Backend.ClusterVersion() < conversation.RedactionSince {
		return service.Plan{}, service.Fault(entity.ErrClusterVersion)
	}
	events, err := x.Backend.History(ctx, actors.History{Target: target, Before: min(b.Seq, v.Seq) + 1, Limit: 1})
	if err != nil {
		return service.Plan{}, service.Fault(err)
	}
	if len(events) == 1 && events[0].Seq == b.Seq && conversation.ReadsNote(&events[0], v, x.Caller.ID, x.Backend.Config()) {
		parts.Message = conversation.RefOf(&events[0], v.Contact)
	}
	switch {
	case parts.Message == nil:
		return service.Plan{}, service.Invalid("seq")
	case slices.Contains(v.Deleted, b.Seq) && !conversation.LedBy(v, x.Backend.Config(), x.Caller.ID):
		return service.Plan{}, service.Invalid("seq").Say("Only supervisors can mask a deleted message.")
	}
	message, refusal := withContent(ctx, x, &events[0])
	if refusal != nil {
		return service.Plan{}, refusal
	}
	parts.Message.WithSubject = conversation.RemovesSubject(&events[0], v, parts, x.Backend.ClusterVersion())
	return service.Plan{
		Target: target, Body: &conv.Command{Body: &conv.Command_RedactMessage{RedactMessage: parts}},
		Then: changeCounterpart(x, message, redactCounterpart(x, parts.Ranges)),
	}, checkRedaction(message, parts)
}

func checkRedaction(message *event.Event, parts *conv.Redaction) *protocol.Error {
	p := message.Body.(*conv.Event).GetPosted()
	if p.Template != "" {
		return service.Invalid("seq").Say("A template cannot be masked. Erase the conversation instead.")
	}
	if slices.ContainsFunc(parts.Ranges, func(r *conv.TextRange) bool { return !conversation.InRange(p, r) }) {
		return service.Invalid("ranges").Say("A range is empty or reaches beyond the text. Positions count code points.")
	}
	// A mention gives access to the conversation, which a replay of the log must give too.
	if after := conversation.Redacted(message, parts); after != nil && !slices.Equal(conversation.Mentions(p), conversation.Mentions(after.GetPosted())) {
		return service.Invalid("ranges").Say("A mention cannot be masked.")
	}
	return nil
}
