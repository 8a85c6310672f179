package messaging

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/integration/webhook"
	"parley/service/wire"
)

// maxRetryAfter is the longest wait that a connector can ask for.
const maxRetryAfter = time.Hour

// API is the kind of channel whose connector is another program, which gets the replies as Standard Webhooks.
type API struct{ Hooks *webhook.Sender }

// Send implements Kind. A request without an answer is repeated, because the connector recognises it by its webhook-id.
func (a API) Send(ctx context.Context, r *Reply) error {
	answer, err := a.Hooks.Post(ctx, r.Channel, id.Ref{Kind: id.Conversation, ID: id.FromBytes(r.View.Id)}, &protocol.Hook{
		ID: r.ID, Type: "message.created", Timestamp: wire.HookTime(r.Event.At), Data: wire.ChannelReply(r.ID, r.Event, r.View, a.Hooks.Backend.Config()),
	})
	if err == nil || answer == nil {
		return err
	}
	switch answer.Status {
	case http.StatusBadRequest, http.StatusGone, http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity:
		var said protocol.ChannelRefusal
		if json.Unmarshal(answer.Body, &said) != nil || said.Reason == "" {
			said.Reason = fmt.Sprintf("HTTP %d", answer.Status)
		}
		return &Failure{Reason: said.Reason}
	}
	if answer.RetryAfter > 0 {
		return &actors.RetryError{Err: err, After: min(answer.RetryAfter, maxRetryAfter)}
	}
	return err
}
