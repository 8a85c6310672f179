package bot

import (
	"context"
	"errors"
	"sync/atomic"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/integrations"
)

// Assistants runs the bots that have a model. Its zero value is ready.
type Assistants struct {
	svc atomic.Pointer[integrations.Service]
}

// Start lets the assistants work. Effects can be executed before a node has its service, and wait until then.
func (a *Assistants) Start(svc *integrations.Service) { a.svc.Store(svc) }

// Answer is Bots.BuiltIn. It needs no events, because the view says whether the customer waits.
func (a *Assistants) Answer(ctx context.Context, bot *centre.Integration, v *conv.View, _ []uint64) error {
	svc := a.svc.Load()
	if svc == nil {
		return actors.ErrBusy
	}
	err := svc.AnswerTurn(ctx, bot, v)
	if !errors.Is(err, integrations.ErrNoAnswer) {
		return err
	}
	svc.Logger.Warn("an assistant has failed, and its conversation goes to the queue", "bot", bot.Ref().String(), "conv", id.Format(id.Conversation, id.FromBytes(v.Id)), "err", err)
	return ErrFailed
}
