package wire

import (
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

var handovers = words[conv.Handover]{
	conv.Handover_HANDOVER_BOT: "bot", conv.Handover_HANDOVER_CUSTOMER: "customer", conv.Handover_HANDOVER_TIMEOUT: "timeout", conv.Handover_HANDOVER_FAILED: "failed",
	conv.Handover_HANDOVER_DISABLED: "disabled", conv.Handover_HANDOVER_AGENT: "agent", conv.Handover_HANDOVER_RULE: "rule", conv.Handover_HANDOVER_LIMIT: "limit",
}

// Bot returns a bot for an administrator.
func Bot(i *centre.Integration) protocol.Bot {
	return protocol.Bot{ID: i.Ref().String(), Name: i.Name, URL: i.Url, TimeoutMS: i.GetBot().Timeout().Milliseconds(), Disabled: i.Disabled,
		AssistantSettings: assistantSettings(i.GetBot().GetAssistant())}
}

// assistantSettings returns the settings of an assistant without its key, and none for nil.
func assistantSettings(a *centre.Assistant) protocol.AssistantSettings {
	if a == nil {
		return protocol.AssistantSettings{}
	}
	return protocol.AssistantSettings{
		Model: &protocol.Model{URL: a.Url, Name: a.Model, HasKey: a.Key != "", MaxTokens: a.MaxTokens, ExtraBody: a.ExtraBody}, Instructions: a.Instructions,
		MaxTurns: int32(a.TurnLimit()), DailyTokens: a.TokenLimit(), HelpsAgents: a.HelpsAgents, Tools: tools(a),
	}
}

func botNamed(bot []byte, c *centre.Config) protocol.Named {
	return protocol.Named{ID: id.Format(id.Bot, id.FromBytes(bot)), Name: c.Integrations[id.FromBytes(bot)].GetName()}
}

func botOrNone(bot []byte, c *centre.Config) *protocol.Named {
	if len(bot) == 0 {
		return nil
	}
	return new(botNamed(bot, c))
}

// addBots adds the bots to the configuration, and removes those that are deleted from its inboxes.
func addBots(ok *protocol.ConfigOK, c *centre.Config) {
	exists := map[string]bool{}
	for _, i := range c.IntegrationsOf(id.Bot) {
		ok.Bots = append(ok.Bots, protocol.ConfigBot{Named: botNamed(i.Id, c), Disabled: i.Disabled})
		exists[i.Ref().String()] = true
	}
	for _, inbox := range ok.Inboxes {
		if !exists[*inbox.Bot] {
			*inbox.Bot = ""
		}
	}
}
