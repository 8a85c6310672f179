package bot

import (
	"context"
	"errors"
	"sync/atomic"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service"
)

// Assistants runs the bots that have a model. Its zero value is ready.
type Assistants struct {
	env atomic.Pointer[service.Env]
}

// Start lets the assistants work. Effects can be executed before a node has its service, and wait until then.
func (a *Assistants) Start(env *service.Env) { a.env.Store(env) }

// Answer is Bots.BuiltIn. It needs no events, because the view says whether the customer waits.
func (a *Assistants) Answer(ctx context.Context, bot *centre.Integration, v *conv.View, _ []uint64) error {
	env := a.env.Load()
	if env == nil {
		return actors.ErrBusy
	}
	err := env.AnswerTurn(ctx, bot, v)
	if !errors.Is(err, service.ErrNoAnswer) {
		return err
	}
	env.Logger.Warn("an assistant has failed, and its conversation goes to the queue", "bot", bot.Ref().String(), "conv", id.Format(id.Conversation, id.FromBytes(v.Id)), "err", err)
	return ErrFailed
}
