package integrations

import (
	"cmp"
	"context"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

func (svc *Service) putBot(ctx context.Context, x *service.Exec, b *protocol.PutBot) (service.Plan, *protocol.Error) {
	assistant, err := svc.readAssistant(ctx, x, &b.Bot)
	if err != nil {
		return service.Plan{}, err
	}
	bot := &centre.Bot{TimeoutMs: b.TimeoutMS, Assistant: assistant}
	i := &centre.Integration{Name: b.Name, Url: b.URL, Disabled: b.Disabled, Kind: &centre.Integration_Bot{Bot: bot}}
	p, err := svc.PutIntegration(ctx, x, b.ID, i)
	if err != nil {
		return p, err
	}
	p.Body.(*cfg.Command).Expect = b.Expect
	credentials := p.OK
	p.OK = func(reply event.Message) any {
		ok := credentials(reply).(*protocol.Credentials)
		ok.Warnings = append(assumedChanges(b.Tools, assistant.GetTools()), toolWarnings(assistant.GetTools())...)
		return ok
	}
	return p, nil
}

func listBots(_ context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.BotsOK, *protocol.Error) {
	ok := &protocol.BotsOK{Bots: []protocol.Bot{}}
	for _, i := range x.Backend.Config().IntegrationsOf(id.Bot) {
		ok.Bots = append(ok.Bots, wire.Bot(i))
	}
	return ok, nil
}

// AsBot runs a command of the table for a built-in bot, with the checks that it has over REST, and waits for the answer. body points to
// the command's body, and the result to its answer unless that is empty. key is the idempotency key of a command that writes.
func (svc *Service) AsBot(ctx context.Context, bot id.ID, command string, key id.ID, body any) (any, *protocol.Error) {
	k := svc.Backend.Config().APIKeys[bot]
	if !k.OfBot() || !k.Valid() {
		return nil, protocol.NewError(protocol.NotSignedIn)
	}
	who, c := service.ProgramOf(k), svc.Table.Find(command)
	if err := cmp.Or(c.Check(&who), c.CheckBody(&who, body)); err != nil {
		return nil, err
	}
	return c.Await(ctx, &service.Exec{Env: svc.Env, Caller: &who, Key: key}, body)
}
