package node

import (
	"context"

	"parley/actors"
	"parley/engine/channel"
	"parley/engine/id"
	"parley/integration/bot"
	"parley/integration/messaging"
)

// handlers returns what executes the effects on other systems. All of them wait while a restored centre is paused.
func (n *Node) handlers() []actors.Handler {
	all := []actors.Handler{
		withOutgoing(n.sender.Handler(), outgoingMail),
		withOutgoing(n.hooks.Handler(), outgoingWebhook),
		n.hooks.ResendHandler(),
		withOutgoing(n.replies.Handler(), outgoingChannel),
		(&bot.Bots{Hooks: n.hooks, Assistants: &n.assistants}).Handler(),
	}
	for i := range all {
		all[i].Paused = n.Paused
	}
	return all
}

// channelKinds returns what sends the replies of each kind of messaging channel.
func (n *Node) channelKinds() map[string]messaging.Kind {
	return map[string]messaging.Kind{
		channel.API.Via: messaging.API{Hooks: n.hooks},

		channel.WhatsApp.Via: n.whatsapp,
	}
}

// questionAttempts asks a node for its latest requests to integrations.
const questionAttempts = "attempts"

func (n *Node) answerAttempts() {
	n.peers.requests.Answer(questionAttempts, func(_ id.ID, asked []byte) ([]byte, error) { return n.hooks.Answer(asked) })
}

func (n *Node) askAttempts(ctx context.Context, asked []byte) [][]byte {
	return n.askOthers(ctx, questionAttempts, asked)
}
