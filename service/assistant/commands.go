package assistant

import (
	"context"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/usg"
	"parley/engine/usage"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/internal/zone"
	"parley/service"
	"parley/service/integrations"
)

// Options are the dependencies of the assistant.
type Options struct {
	// ModelUsed counts a request to a model.
	ModelUsed func(result string, tokens int)
}

// Service runs the assistant's turns and commands. It is safe for concurrent use.
type Service struct {
	*service.Env
	Options

	integrations *integrations.Service
	models       openai.Client
}

// New returns a Service.
func New(base *integrations.Service, o Options) *Service {
	return &Service{Env: base.Env, Options: o, integrations: base}
}

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewRead(service.Command{Name: "draft_reply", Needs: service.AssistantUse, Within: centre.MaxModelTime,
			Waits: true, Scope: service.OnConversation,
			Summary: "Let the assistant write a reply from the conversation and the knowledge base. It is not sent.",
		}, svc.draftReply),
		service.NewRead(service.Command{Name: "summarize", Needs: service.AssistantUse, Within: centre.MaxModelTime,
			Waits: true, Scope: service.OnConversation,
			Summary: "Let the assistant summarize a conversation without the notes of agents, such as for a transfer.",
		}, svc.summarize),
		service.NewRead(service.Command{Name: "translate", Needs: service.AssistantUse, Within: centre.MaxModelTime,
			Waits: true, Scope: service.OnConversation,
			Summary: "Let the assistant translate a message, or a text that is to be sent."}, svc.translate),
		service.NewRead(service.Command{Name: "test_assistant", Needs: service.IntegrationManage,
			Within: centre.MaxModelTime, Waits: true,
			Summary: "Ask an assistant a question as a customer would, " +
				"and return its answer with the articles that it got."}, svc.testAssistant),
		service.NewRead(service.Command{Name: "assistant_usage", Needs: service.IntegrationManage,
			Summary: "Return how many tokens an assistant has used today, and its last failure."}, assistantUsage),
	}
}

// namedAssistant returns the assistant that a command names in its field id.
func namedAssistant(e *service.Env, given string) (*centre.Integration, *protocol.Error) {
	bot, err := integrations.FindIntegration(e, given, id.Bot)
	if err == nil && bot.GetBot().GetAssistant() == nil {
		return nil, service.Invalid("id").Say("This bot is no assistant.")
	}
	return bot, err
}

func assistantUsage(
	ctx context.Context, x *service.Exec, b *protocol.OfIntegration,
) (*protocol.AssistantUsageOK, *protocol.Error) {
	bot, err := namedAssistant(x.Env, b.ID)
	if err != nil {
		return nil, err
	}
	day, err := service.ViewOf[*usg.Day](ctx, x.Backend, usage.Of(bot.Ref().ID))
	now := x.Now().In(zone.OrUTC(x.Backend.Config().Settings.GetZone()))
	return &protocol.AssistantUsageOK{Tokens: usage.On(day, now), Limit: bot.GetBot().GetAssistant().TokenLimit(),
		Failure: day.GetFailure(), FailedAt: day.GetFailedAt()}, err
}
