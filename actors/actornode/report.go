package actornode

import (
	"context"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/report"
)

// Reports counts figures of the shards that this node holds. It is implemented by index/report.
type Reports interface {
	// Report returns the rows of a query with a known metric, and the shards that it covers.
	Report(q *report.Query) (*report.Answer, error)
}

// reportWait is how long a report waits for other nodes. Nodes that do not answer in this time are left out.
const reportWait = 10 * time.Second

// Report sends the query once to each node, for the shards that the node leads, and adds up the rows. partial reports that some shards
// are missing, because the shard has no leader or the leader did not answer. Report blocks, so it must not be called from Done or a Sink.
func (n *Node) Report(ctx context.Context, q *report.Query) (a *report.Answer, partial bool) {
	a = report.Merge(q, queryLeaders(ctx, n, reportWait, func(ctx context.Context, node id.ID, shards []uint32) *report.Answer {
		part := q.CloneFor(shards)
		if node.IsZero() {
			a, _ := n.reportLocal(part)
			return a
		}
		a := &report.Answer{}
		if !n.queryNode(ctx, actors.Report, shards, part, a) {
			return nil
		}
		return a
	})...)
	return a, !covered(a.Shards)
}

// reportLocal queries the shards that this node leads. The answer is nil if the index cannot be read, and empty as in listLocal.
func (n *Node) reportLocal(q *report.Query) (*report.Answer, error) {
	if n.options.Reports == nil || !n.configLoaded() {
		return &report.Answer{}, nil
	}
	a, err := n.options.Reports.Report(q.CloneFor(n.led(q.Shards)))
	if err != nil {
		n.log.Error("the index of the reports cannot be read", "err", err)
	}
	return a, err
}

func (n *Node) serveReport(r actors.Request) error {
	q := &report.Query{}
	valid := q.UnmarshalVT(r.Body) == nil && report.Find(q.Metric) != nil
	return n.serveQuery(r, valid, func() (event.Message, error) { return n.reportLocal(q) })
}
