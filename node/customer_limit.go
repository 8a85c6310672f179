package node

import (
	"context"

	"parley/engine/id"
)

// questionMessages tells a node how many messages customers have sent to another gateway. It has no answer.
const questionMessages = "messages"

// shareCustomerLimit lets the gateways count the messages of each customer together, until ctx ends. A report that is
// lost is not repeated, and nodes of 0.6.0 refuse it. Each gateway then still has its own count.
func (n *Node) shareCustomerLimit(ctx context.Context) {
	limit := n.app.CustomerMessages
	n.peers.requests.Answer(questionMessages, func(_ id.ID, report []byte) ([]byte, error) {
		limit.Add(report, n.opts.Now())
		return nil, nil
	})
	limit.Share(ctx, func(report []byte) { n.askOthers(ctx, questionMessages, report) })
}
