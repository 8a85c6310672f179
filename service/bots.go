package service

import (
	"context"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// bots are the commands that set up bots and take conversations from them.
var bots = []*Command{
	blocking(ask[protocol.PutBot, protocol.Credentials](Command{Name: "put_bot", Needs: integrationManage,
		Summary: "Create or replace a bot. Only the answer about a new one contains its token. The setting bot of an inbox gives it conversations."}, putBot)),
	read[protocol.Empty, protocol.BotsOK](Command{Name: "bots", Needs: integrationManage, Summary: "List the bots."}, listBots),
	ask[protocol.Handover, protocol.Empty](Command{Name: "handover", Needs: conversationAssign, Summary: "Move a conversation from its bot to a queue."}, handover),
	ask[protocol.OfConv, protocol.Empty](Command{Name: "request_agent", Customers: true, Summary: "Ask for a person instead of the bot. The bot cannot prevent it."},
		plain(&conv.Command{Body: &conv.Command_HandOver{HandOver: &conv.HandOver{}}})),
}

// botCommands are the only commands that a bot may use. Each of them names a conversation, which the bot must have at that moment.
var botCommands = []string{"send", "stream", "history", "view", "label", "set_attributes", "resolve", "handover"}

// IsBot reports whether the caller is a bot. The caller's id is then that of the bot.
func (c *Caller) IsBot() bool { return c.Key.OfBot() }

func putBot(ctx context.Context, x *Exec, b *protocol.PutBot) (plan, *protocol.Error) {
	assistant, err := x.readAssistant(ctx, &b.Bot)
	if err != nil {
		return plan{}, err
	}
	bot := &centre.Bot{TimeoutMs: b.TimeoutMS, Assistant: assistant}
	p, err := x.putIntegration(ctx, b.ID, &centre.Integration{Name: b.Name, Url: b.URL, Disabled: b.Disabled, Kind: &centre.Integration_Bot{Bot: bot}})
	if err == nil {
		p.body.(*cfg.Command).Expect = b.Expect
	}
	return p, err
}

func listBots(_ context.Context, x *Exec, _ *protocol.Empty) (*protocol.BotsOK, *protocol.Error) {
	ok := &protocol.BotsOK{Bots: []protocol.Bot{}}
	for _, i := range x.Backend.Config().IntegrationsOf(id.Bot) {
		ok.Bots = append(ok.Bots, wire.Bot(i))
	}
	return ok, nil
}

// handover takes a queue that is closed or full, unlike transfer, because the customer needs a person in any case.
func handover(_ context.Context, x *Exec, b *protocol.Handover) (plan, *protocol.Error) {
	var r reader
	target, c := r.conv(b.Conv), &conv.HandOver{Summary: r.limitText("summary", b.Summary, x.MessageLimit()), Text: r.limitText("text", b.Text, x.MessageLimit())}
	if b.Text != "" && !x.Caller.IsBot() {
		return plan{}, invalid("text").Say("Only a bot can hand over with a text. Use send instead.")
	}
	if b.Queue != "" {
		c.Queue = r.idBytes(id.Queue, "queue", b.Queue)
	}
	return plan{target: target, body: &conv.Command{Body: &conv.Command_HandOver{HandOver: c}}}, r.err
}

// AsBot runs a command of the table for a built-in bot, with the checks that it has over REST, and waits for the answer. body points to
// the command's body, and the result to its answer unless that is empty. key is the idempotency key of a command that writes.
func (e *Env) AsBot(ctx context.Context, bot id.ID, command string, key id.ID, body any) (any, *protocol.Error) {
	k := e.Backend.Config().APIKeys[bot]
	if !k.OfBot() || !k.Valid() {
		return nil, protocol.NewError(protocol.NotSignedIn)
	}
	who, c := programOf(k), Find(command)
	if err := c.Check(&who); err != nil {
		return nil, err
	}
	return c.await(ctx, &Exec{Env: e, Caller: &who, Key: key}, body)
}
