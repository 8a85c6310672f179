package centre

import (
	"cmp"
	"time"

	"parley/engine/id"
)

// Limits of an assistant.
const (
	defaultTurns       = 10
	MaxTurns           = 50
	defaultDailyTokens = 1_000_000
	MaxDailyTokens     = 1_000_000_000_000
	defaultMaxTokens   = 2048 // much more than an answer needs, because reasoning counts too
	MinAnswerTokens    = 256
	MaxAnswerTokens    = 128_000
)

// MaxModelTime is how long an assistant may take for one answer while its model keeps writing.
const MaxModelTime = 2 * time.Minute

// AnswerWithin returns how long a conversation waits for the bot's answer. An assistant gives up by itself when its model is silent for the timeout.
func (b *Bot) AnswerWithin() time.Duration {
	if b.GetAssistant() != nil {
		return b.Timeout() + MaxModelTime
	}
	return b.Timeout()
}

// TurnLimit returns how many answers the assistant gives in a conversation.
func (a *Assistant) TurnLimit() int { return int(cmp.Or(a.GetMaxTurns(), defaultTurns)) }

// TokenLimit returns after how many tokens in a day the assistant asks its model nothing more.
func (a *Assistant) TokenLimit() int64 { return cmp.Or(a.GetDailyTokens(), defaultDailyTokens) }

// AnswerTokens returns how many tokens the model may use for one answer, with its reasoning.
func (a *Assistant) AnswerTokens() int { return int(cmp.Or(a.GetMaxTokens(), defaultMaxTokens)) }

// Since returns the cluster version from which on all nodes know the settings of the assistant, which may be nil.
func (a *Assistant) Since() uint32 {
	if len(a.GetTools()) > 0 {
		return ToolsSince
	}
	if a.GetMaxTokens() != 0 || a.GetExtraBody() != "" {
		return 5
	}
	return 0
}

// Assistant returns the settings of a bot that is an assistant and not deleted, or nil.
func (c *Config) Assistant(bot id.ID) *Assistant {
	return c.Integration(id.Ref{Kind: id.Bot, ID: bot}).GetBot().GetAssistant()
}

// AgentAssistant returns the assistant that helps agents, or nil. The copy must be indexed.
func (c *Config) AgentAssistant() *Integration {
	for _, i := range c.IntegrationsOf(id.Bot) {
		if i.Active() && i.GetBot().GetAssistant().GetHelpsAgents() {
			return i
		}
	}
	return nil
}
