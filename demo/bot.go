package demo

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/service"
)

// The example bot and its inbox.
var (
	Bot      = named("bot robin")
	BotInbox = named("inbox bot")
)

// BotPath is where a node of the demo serves the example bot.
const BotPath = "/demo/bot"

// BotToken returns the token of the example bot. derive is the cluster's keyed hash, so every node knows the token at every start.
func BotToken(derive func(purpose string, value []byte) id.ID) string {
	return service.APITokenPrefix + Bot.String() + derive("demo bot token", nil).String()
}

// ConnectBot creates the example bot and its inbox in a seeded centre. At later starts it changes only the bot's address to that of this
// node, whose port may be another one. A bot that an administrator has deleted or moved elsewhere stays so.
func ConnectBot(ctx context.Context, to Asker, c *centre.Config, nodeURL, token string) error {
	old, url := c.Integrations[Bot], nodeURL+BotPath
	if old == nil {
		if err := ask(ctx, to, Org, createBot(url, token)); err != nil {
			return err
		}
	} else if old.Url != url && strings.HasSuffix(old.Url, BotPath) {
		bot := event.Clone(old)
		bot.Url = url
		if err := ask(ctx, to, Org, &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: bot}}); err != nil {
			return err
		}
	}
	if c.Inbox(BotInbox) != nil {
		return nil
	}
	return ask(ctx, to, Org, createBotInbox())
}

func createBot(url, token string) *cfg.Command {
	bot := &centre.Integration{
		Id: Bot.Bytes(), Name: "Robin", Url: url, Salts: &centre.Salts{Current: Bot.Bytes()},
		Kind: &centre.Integration_Bot{Bot: &centre.Bot{}},
	}
	return &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: bot}, Create: true, TokenHash: hashOf(token)}
}

func createBotInbox() *cfg.Command {
	return &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
		Id: BotInbox.Bytes(), Name: "Nordlicht bot", Style: centre.Style_LIVE_RETURN, Queue: support.Bytes(),
		Bot: Bot.Bytes(), Anonymous: true, NoForm: true, Rating: true, Brand: "#0b6c80",
	}}}
}

// hashOf returns a token as the configuration stores it.
func hashOf(token string) string {
	hash := sha256.Sum256([]byte(token))
	return hex.EncodeToString(hash[:])
}
