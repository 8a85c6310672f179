package bot

import (
	"context"
	"errors"
	"sync/atomic"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/assistant"
)

// Assistants runs the bots that have a model. Its zero value is ready.
type Assistants struct {
	svc atomic.Pointer[assistant.Service]
}

// Start lets the assistants work. Effects can be executed before a node has its service, and wait until then.
func (a *Assistants) Start(svc *assistant.Service) { a.svc.Store(svc) }

// service returns the service. Errors: actors.ErrBusy before Start.
func (a *Assistants) service() (*assistant.Service, error) {
	svc := a.svc.Load()
	if svc == nil {
		return nil, actors.ErrBusy
	}
	return svc, nil
}

// sendToolCall sends a call that is still running, also after the assistant has lost the conversation.
func (a *Assistants) sendToolCall(
	ctx context.Context, bot *centre.Integration, v *conv.View, call uint64,
) (event.Message, error) {
	if !conversation.ToolIsRunning(v) || v.ToolCall.Id != call {
		return nil, nil
	}
	svc, err := a.service()
	if err != nil {
		return nil, err
	}
	result, err := svc.SendToolCall(ctx, bot, v)
	if err != nil {
		return nil, err
	}
	return result, nil
}

// answer takes a turn. It needs no events, because the view says whether the customer waits. After
// ErrFailed the conversation is handed over, and after any other error the call is repeated.
func (a *Assistants) answer(ctx context.Context, bot *centre.Integration, v *conv.View) error {
	if !conversation.HasBot(v, bot.Ref().ID) {
		return nil
	}
	svc, err := a.service()
	if err != nil {
		return err
	}
	err = svc.AnswerTurn(ctx, bot, v)
	if !errors.Is(err, assistant.ErrNoAnswer) {
		return err
	}
	svc.Logger.Warn("an assistant has failed, and its conversation goes to the queue", "bot", bot.Ref().String(), "conv", id.Format(id.Conversation, id.FromBytes(v.Id)), "err", err)
	return ErrFailed
}
