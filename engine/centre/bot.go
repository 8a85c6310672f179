package centre

import (
	"time"

	"parley/engine/id"
)

// Limits of the time in which a bot has to answer.
const (
	MinBotTimeout = time.Second
	MaxBotTimeout = 5 * time.Minute
)

// Timeout returns the time in which the bot has to answer a customer's message.
func (b *Bot) Timeout() time.Duration { return or(b.GetTimeoutMs(), 15*second) }

// ActiveBot returns a bot that is neither disabled nor deleted, or nil. A paused centre has none, because no request reaches a bot or a model.
func (c *Config) ActiveBot(bot id.ID) *Integration {
	if i := c.Integration(id.Ref{Kind: id.Bot, ID: bot}); i.Active() && !c.Paused() {
		return i
	}
	return nil
}

// InboxBot returns the bot that gets the new conversations of an inbox, or nil.
func (c *Config) InboxBot(inbox *Inbox) *Integration {
	if len(inbox.GetBot()) == 0 {
		return nil
	}
	return c.ActiveBot(id.FromBytes(inbox.Bot))
}

// OfBot reports whether the key is the token of a bot.
func (k *APIKey) OfBot() bool { return k.GetUse() == KeyUse_OF_BOT }
