package actornode

import (
	"context"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
)

// Texts finds conversations by their text, in the shards that this node holds. It is implemented by index/search.
type Texts interface {
	// Search returns a page of hits and the shards of the query that it covers.
	Search(q *listing.Search) (*listing.Found, error)
}

// Search sends the query once to each node, for the shards that the node leads, and merges the hits. partial is as in List. Search
// blocks, so it must not be called from Done or a Sink.
func (n *Node) Search(ctx context.Context, q *listing.Search) (f *listing.Found, partial bool) {
	f = listing.MergeFound(int(q.Limit), queryLeaders(ctx, n, listWait, func(ctx context.Context, node id.ID, shards []uint32) *listing.Found {
		part := q.CloneFor(shards)
		if node.IsZero() {
			f, _ := n.searchLocal(part)
			return f
		}
		f := &listing.Found{}
		if !n.queryNode(ctx, actors.Search, shards, part, f) {
			return nil
		}
		return f
	})...)
	return f, !covered(f.Shards)
}

// searchLocal searches the shards that this node leads. The result is nil if the index cannot be read, and empty as in listLocal.
func (n *Node) searchLocal(q *listing.Search) (*listing.Found, error) {
	if n.options.Texts == nil || !n.configLoaded() {
		return &listing.Found{}, nil
	}
	f, err := n.options.Texts.Search(q.CloneFor(n.led(q.Shards)))
	if err != nil {
		n.log.Error("the search index cannot be read", "err", err)
	}
	return f, err
}

func (n *Node) serveSearch(r actors.Request) error {
	q := &listing.Search{}
	valid := q.UnmarshalVT(r.Body) == nil && q.Limit >= 1 && q.Limit <= listing.MaxLimit
	return n.serveQuery(r, valid, func() (event.Message, error) { return n.searchLocal(q) })
}
