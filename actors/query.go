package actors

import (
	"context"
	"time"

	"parley/engine/event"
)

// Query is a read that is sent once to each node, for the shards that the node leads. The actors do not know what it means. The
// queries are declared in the package index.
type Query struct {
	Kind       RequestKind   // selects the QueryHandler; none of the kinds of this package
	FirstShard uint16        // shards before it are not asked
	Within     time.Duration // nodes that do not answer in this time are left out

	For       func(shards []uint32) event.Message // returns the query for the shards of one node; called concurrently
	NewAnswer func() event.Message                // returns an empty answer
	Covered   func(answer event.Message) []uint32 // returns the shards that an answer covers
}

// QueryHandler answers one kind of Query on a node.
type QueryHandler struct {
	Kind RequestKind
	Name string // for the node's log

	// Decode reads the query of another node and returns the shards that it names. ok is false for a query that no node sends.
	Decode func(body []byte) (query event.Message, shards []uint32, ok bool)

	// Answer answers a query for the given shards, which this node leads. It may block, and returns soon after ctx has ended.
	Answer func(ctx context.Context, query event.Message, shards []uint32) (event.Message, error)
}
