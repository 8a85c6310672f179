package node

import (
	"cmp"
	"context"
	"sync"
	"time"

	"parley/engine/id"
	"parley/internal/panics"
)

// nodeName returns the name of a node as the status shows it. The zero ID is this node.
func (n *Node) nodeName(node id.ID) string {
	switch {
	case n.peers == nil:
		return cmp.Or(n.conf.Name, "local")
	case node.IsZero():
		return n.peers.keys.Identity.Name()
	}
	view, _ := n.peers.members.Load().View()
	for _, m := range view.Members {
		if m.ID == node {
			return m.Name
		}
	}
	return node.String()
}

// askOthers puts a question to the other running nodes, and returns the answers that come within two seconds.
func (n *Node) askOthers(ctx context.Context, question string, body []byte) (answers [][]byte) {
	if n.peers == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	var mu sync.Mutex
	var asked panics.Group
	view, _ := n.peers.members.Load().View()
	for _, m := range view.Members {
		if !m.Alive || m.ID == n.peers.node {
			continue
		}
		asked.Go(func() {
			if answer, err := n.peers.requests.Ask(ctx, m.ID, question, body); err == nil {
				mu.Lock()
				defer mu.Unlock()
				answers = append(answers, answer)
			}
		})
	}
	asked.Wait()
	return answers
}
