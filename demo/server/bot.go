package server

import (
	"context"
	"errors"
	"net/http"

	"parley/demo"
	"parley/engine/entity"
	"parley/examples/bot/shopbot"
	"parley/node"
	"parley/service/backend"
)

// connectBot makes this node the address of the example bot. The demo works without a bot too, as in the folder of an earlier release.
func (s *Site) connectBot(ctx context.Context, n *node.Node) {
	actors := n.Core().Actors
	err := demo.ConnectBot(ctx, actors, actors.Config(), n.LocalURL(), demo.BotToken(actors.Derive))
	if err != nil && !errors.Is(err, entity.ErrClusterVersion) {
		s.log.Warn("the demo's bot is not connected", "err", err)
	}
}

// serveBot passes an event to the example bot, which answers through the API as any other bot does.
func serveBot(w http.ResponseWriter, r *http.Request, page *startPage) {
	actors := page.node.Core().Actors
	bot := actors.Config().ActiveBot(demo.Bot)
	if bot == nil {
		http.NotFound(w, r)
		return
	}
	example := shopbot.Bot{
		Parley: page.node.LocalURL(), Secret: backend.SecretKey(actors).SigningSecret(bot.GetSalts().GetCurrent()), Token: demo.BotToken(actors.Derive), Client: http.DefaultClient,
	}
	example.ServeHTTP(w, r)
}
