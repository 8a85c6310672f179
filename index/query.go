// Package index declares the queries of the read models, and asks all nodes for their answers. The read models themselves are in its
// subpackages.
package index

import (
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/event"
)

// Cluster sends a query to the nodes. It is implemented by actornode.Node.
type Cluster interface {
	// Query returns the answers of the nodes that have answered in time. It may block.
	Query(ctx context.Context, q actors.Query) []event.Message
	// Shards returns the number of shards of the cluster.
	Shards() uint16
}

// request is the message that a Query sends. It names the shards that a node is asked for.
type request[Q any] interface {
	event.Message
	GetShards() []uint32
	CloneFor(shards []uint32) Q
}

// answer is the message with which a node answers. It names the shards that it covers.
type answer interface {
	event.Message
	GetShards() []uint32
}

// Query is one kind of question to the indexes of all nodes, with requests of type Q and answers of type A.
type Query[Q request[Q], A answer] struct {
	name       string
	kind       actors.RequestKind // part of the protocol between nodes; must never change
	firstShard uint16             // 1 leaves out the shard of the org entity, which has no conversations and no agents
	within     time.Duration      // nodes that do not answer in this time are left out
	slow       func(Q) bool       // whether they have slowWithin instead; nil: never
	empty      func() (Q, A)
	valid      func(Q) bool // checks the request of another node; nil: the index checks it
	merge      func(Q, ...A) A
}

const slowWithin = 10 * time.Second

// Ask sends q once to each node, for the shards that the node leads, and merges the answers. partial reports that some shards are
// missing, because they have no leader, the leader did not answer, or its index is not complete. Ask blocks, so it must not be
// called from Done or a Sink.
func (t *Query[Q, A]) Ask(ctx context.Context, c Cluster, q Q) (merged A, partial bool) {
	within := t.within
	if t.slow != nil && t.slow(q) {
		within = slowWithin
	}
	var answers []A
	for _, a := range c.Query(ctx, actors.Query{
		Kind: t.kind, FirstShard: t.firstShard, Within: within,
		For:       func(shards []uint32) event.Message { return q.CloneFor(shards) },
		NewAnswer: func() event.Message { _, a := t.empty(); return a },
		Covered:   func(a event.Message) []uint32 { return a.(A).GetShards() },
	}) {
		answers = append(answers, a.(A))
	}
	merged = t.merge(q, answers...)
	return merged, len(merged.GetShards()) < int(c.Shards()-t.firstShard)
}

// Handler returns the handler by which a node answers the query from its index. read returns the answer for the shards of the
// request, with those of them that it covers. It must stop soon after the context has ended, because nobody waits for the answer then.
func (t *Query[Q, A]) Handler(read func(context.Context, Q) (A, error)) actors.QueryHandler {
	return actors.QueryHandler{
		Kind: t.kind, Name: t.name,
		Decode: func(body []byte) (event.Message, []uint32, bool) {
			q, _ := t.empty()
			ok := q.UnmarshalVT(body) == nil && (t.valid == nil || t.valid(q))
			return q, q.GetShards(), ok
		},
		Answer: func(ctx context.Context, q event.Message, shards []uint32) (event.Message, error) {
			request := q.(Q)
			if !slices.Equal(request.GetShards(), shards) {
				request = request.CloneFor(shards)
			}
			return read(ctx, request)
		},
	}
}
