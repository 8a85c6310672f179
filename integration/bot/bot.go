// Package bot delivers the events of a conversation to its bot. The conversation decides which events those are, and hands itself over
// when a delivery is refused or the bot stays silent (engine/conversation/bot.go).
package bot

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/hook"
	"parley/gateway/protocol"
	"parley/integration/webhook"
	"parley/internal/backoff"
	"parley/service/wire"
)

// firstRetry is the wait after the first failed request. It doubles with each further one.
const firstRetry = 100 * time.Millisecond

// ErrFailed ends a delivery, and makes the conversation leave its bot.
var ErrFailed = entity.Refuse("bot_failed", "the bot has not accepted an event")

// Bots executes the effects of conversations on bots.
type Bots struct {
	Hooks *webhook.Sender
	// Assistants runs the bots without a URL.
	Assistants *Assistants
}

// Handler returns the handler of the effects. Its policy applies only to events that cannot be read: post has its own schedule.
func (b *Bots) Handler() actors.Handler {
	return actors.Handler{
		Kind: id.Bot, Command: func() event.Message { return &hook.Delivery{} }, Do: b.deliver,
		Retry:    actors.RetryPolicy{Timeout: centre.MaxBotTimeout, First: firstRetry, Most: 5 * time.Second, Deadline: 24 * time.Hour},
		Parallel: 1024,
	}
}

// deliver sends the events of an effect one after the other, as long as the bot has the conversation. It notes its progress in the
// effect's body, so that a failure repeats no earlier event.
func (b *Bots) deliver(ctx context.Context, source id.Ref, _ uint64, e entity.Send) (event.Message, error) {
	for d := e.Body.(*hook.Delivery); ; d.Seqs, d.Failures = d.Seqs[1:], 0 {
		bot := b.Hooks.Backend.Config().Integrations[e.Target.ID]
		switch {
		case bot == nil: // this node's copy of the configuration is older than that of the last leader
			return nil, actors.ErrBusy
		case !bot.Active() && d.ToolCall == 0:
			return nil, ErrFailed
		}
		view, err := b.Hooks.Backend.View(ctx, source)
		if err != nil {
			return nil, err
		}
		v := view.(*conv.View)
		switch {
		case d.ToolCall != 0:
			return b.Assistants.sendToolCall(ctx, bot, v, d.ToolCall)
		case !conversation.BotNeedsEvent(v, e.Target.ID, slices.Max(d.Seqs)):
			return nil, nil
		case bot.Url == "":
			return nil, b.Assistants.answer(ctx, bot, v)
		}
		if err := b.post(ctx, bot, v, d); err != nil || len(d.Seqs) == 1 { // the verdict needs the last seq
			return nil, err
		}
	}
}

// post sends the first event of a delivery. A request that fails is repeated until the event is half as old as the bot's timeout, so that a
// bot which is back by then has time to answer. The event with which the bot has lost the conversation is sent once.
//
// Errors: ErrFailed, *actors.RetryError, and those of the backend.
func (b *Bots) post(ctx context.Context, bot *centre.Integration, v *conv.View, d *hook.Delivery) error {
	source, config := id.Ref{Kind: id.Conversation, ID: id.FromBytes(v.Id)}, b.Hooks.Backend.Config()
	events, err := b.Hooks.Backend.History(ctx, actors.History{Target: source, After: d.Seqs[0] - 1, Limit: 1})
	if err != nil {
		return err
	}
	if len(events) == 0 {
		return fmt.Errorf("bot: %s has no event %d", source, d.Seqs[0])
	}
	h := wire.Hook(source, &events[0], v, config)
	if h == nil || config.Settings.GetPause().Withholds(events[0].At.UnixMilli()) {
		return nil
	}
	lost, timeout := !conversation.HasBot(v, bot.Ref().ID), bot.GetBot().Timeout()
	data := h.Data.(protocol.ConvData)
	data.Body = wire.ForBot(data.Body)
	if data.Row != nil && lost { // agents may have written by now
		data.Row.Last = nil
	}
	if err := b.addProofs(ctx, &data, v, &events[0]); err != nil {
		return err
	}
	h.Data = data
	request, cancel := context.WithTimeout(ctx, timeout/3) // so that one that hangs can be repeated in time
	defer cancel()
	_, err = b.Hooks.Post(request, bot, source, h)
	failure, failed := errors.AsType[*webhook.Failure](err)
	if !failed || ctx.Err() != nil {
		return err
	}
	age, wait := time.UnixMilli(failure.Attempt.At+failure.Attempt.TookMs).Sub(events[0].At), backoff.Delay(firstRetry, timeout, d.Failures)
	if d.Failures++; lost || max(age, wait-firstRetry)+wait > timeout/2 { // the earlier waits are the least age, whatever the clocks say
		return ErrFailed
	}
	return &actors.RetryError{Err: err, After: wait}
}
