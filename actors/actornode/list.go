package actornode

import (
	"context"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
)

// Conversations answers queries about the conversations of the shards that this node holds. It is implemented by
// index/list.
type Conversations interface {
	// Query returns a page and the shards of the query that it covers.
	Query(q *listing.Query) (*listing.Page, error)
}

// listWait is how long a list waits for other nodes. Nodes that do not answer in this time are left out.
const listWait = 2 * time.Second

// List sends the query once to each node, for the shards that the node leads, and merges the pages. partial reports that the
// conversations of some shards are missing, because the shard has no leader or the leader did not answer. List blocks, so it must
// not be called from Done or a Sink.
func (n *Node) List(ctx context.Context, q *listing.Query) (p *listing.Page, partial bool) {
	p = listing.Merge(q, queryLeaders(ctx, n, listWait, func(ctx context.Context, node id.ID, shards []uint32) *listing.Page {
		part := q.CloneFor(shards)
		if node.IsZero() {
			p, _ := n.listLocal(part)
			return p
		}
		p := &listing.Page{}
		if !n.queryNode(ctx, actors.List, shards, part, p) || !part.Understood(p) { // an older node ignores filters that it does not know
			return nil
		}
		return p
	})...)
	return p, !covered(p.Shards)
}

// listLocal queries the shards that this node leads. The page is nil if the index cannot be read. It is empty before the configuration is
// known, which decides what the viewer may read.
func (n *Node) listLocal(q *listing.Query) (*listing.Page, error) {
	if n.options.Conversations == nil || !n.configLoaded() {
		return &listing.Page{}, nil
	}
	p, err := n.options.Conversations.Query(q.CloneFor(n.led(q.Shards)))
	if err != nil {
		n.log.Error("the index of conversations cannot be read", "err", err)
	}
	return p, err
}

func (n *Node) serveList(r actors.Request) error {
	q := &listing.Query{}
	valid := q.UnmarshalVT(r.Body) == nil && q.Limit >= 1 && q.Limit <= listing.MaxLimit
	return n.serveQuery(r, valid, func() (event.Message, error) { return n.listLocal(q) })
}
