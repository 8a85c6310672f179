package node

import (
	"context"

	"parley/engine/id"
)

// questionAttempts asks a node for its latest requests to integrations.
const questionAttempts = "attempts"

func (n *Node) answerAttempts() {
	n.peers.requests.Answer(questionAttempts, func(_ id.ID, asked []byte) ([]byte, error) {
		return n.senders.Hooks.Answer(asked)
	})
}

func (n *Node) askAttempts(ctx context.Context, asked []byte) [][]byte {
	return n.askOthers(ctx, questionAttempts, asked)
}
