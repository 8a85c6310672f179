package actornode

import (
	"context"
	"time"

	"parley/actors"
	"parley/actors/shardactor"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/que"
	"parley/engine/routing"
)

const (
	explainSince  = 4               // cluster version from which all nodes know the request
	explainWithin = 2 * time.Second // leaves the caller time to answer without the explanation
)

// Explain asks the distributor why a conversation waits in a queue. It blocks, so it must not be called from Done or a Sink.
//
// Errors: entity.ErrClusterVersion if the distributor is on a node that may be older, ErrNotHere, ErrBusy, ErrUnknown, ErrInternal,
// *entity.Refusal not_found, and those of ctx.
func (n *Node) Explain(ctx context.Context, w routing.Waiting) (*routing.Explanation, error) {
	queue := id.Ref{Kind: id.Queue, ID: w.Queue}
	shard, known := n.shardOf(queue)
	if !known {
		return nil, n.notHereError(queue)
	}
	l := n.shards[shard].Load()
	if l == nil {
		return n.explainRemote(ctx, actors.Request{Kind: actors.Explain, Shard: shard, Target: queue, Within: explainWithin}, w.Entry)
	}
	type explained struct {
		e   *routing.Explanation
		err error
	}
	got := make(chan explained, 1)
	l.Explain(w, func(e *routing.Explanation, err error) { got <- explained{e, err} })
	select {
	case x := <-got:
		return x.e, x.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (n *Node) explainRemote(ctx context.Context, r actors.Request, entry *que.Entry) (*routing.Explanation, error) {
	if n.ClusterVersion() < explainSince {
		return nil, entity.ErrClusterVersion
	}
	r.Body, _ = entry.MarshalVT() // encoding cannot fail
	answer, err := n.wait(ctx, r)
	if err != nil {
		return nil, err
	}
	e := &routing.Explanation{}
	if e.UnmarshalVT(answer.Body) != nil {
		return nil, actors.ErrInternal
	}
	return e, nil
}

func (n *Node) serveExplain(l *shardactor.Shard, r actors.Request) error {
	entry := &que.Entry{}
	if entry.UnmarshalVT(r.Body) != nil {
		n.metrics.broken.Inc()
		return entity.ErrInvalid
	}
	l.Explain(routing.NewWaiting(r.Target.ID, entry), func(e *routing.Explanation, err error) {
		r.Done(n.respond(actors.Answer{Reply: e, Err: err}))
	})
	return nil
}
