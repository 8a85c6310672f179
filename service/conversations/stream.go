package conversations

import (
	"context"
	"strings"

	"parley/actors"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
)

// How many chunks of a stream a conversation takes through one node: in a second, and at once.
const (
	chunkRate  = 10
	chunkBurst = 20
)

// stream shows a message while it is being written. It reads the conversation for each chunk, because programs follow none.
func (svc *Service) stream(_ context.Context, x *service.Exec, b *protocol.Stream) *protocol.Error {
	var r service.Reader
	c, v := x.Target.ID, x.Conv
	r.Text(b.Text, 1, x.MessageLimit())
	if r.Err != nil {
		return r.Err
	}
	if refusal := conversation.CheckStream(v, x.Caller.Author()); refusal != nil {
		return service.Fault(refusal)
	}
	if wait, ok := svc.chunks.TakeWith(c, x.Now(), chunkRate, chunkBurst); !ok {
		return protocol.NewError(protocol.RateLimited).After(wait)
	}
	text := x.Masker(v).MaskPrefix(b.Text)
	// A sender that does not wait for answers may be overtaken by its own message. The chunk would then appear below it.
	if b.Text != "" && id.FromBytes(v.Last.GetBy()) == x.Caller.ID && strings.HasPrefix(v.Last.GetText(), conversation.Shorten(text)) {
		return nil
	}
	x.Backend.Volatile(c, actors.Volatile{By: x.Caller.Author(), Kind: actors.KindStream, Text: text, Seen: v.Seq})
	return nil
}
