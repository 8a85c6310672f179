// Package privacy carries out erasures: it replaces events by tombstones, completes the receipts of the register, applies retention
// periods, and repeats erasures after a restore. Its subpackage export collects what is stored about a customer.
package privacy

import (
	"context"
	"log/slog"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/engine/listing"
	"parley/engine/msg/era"
	"parley/internal/cpushare"
)

// Options configures an Eraser. Now has no default.
type Options struct {
	Now    func() time.Time
	Logger *slog.Logger // nil: messages are discarded

	// List reads this node's index of conversations. Only retention periods need it.
	List func(context.Context, *listing.Query) (*listing.Page, error)
	// Searchable says that the nodes have the search index, in which an erasure then looks for quotations.
	Searchable bool
	// Purged asks all nodes whether their files may still contain text that was erased before the call: Purges.Check.
	// nil: receipts wait for no node.
	Purged func(ctx context.Context) (done, waiting []*era.Node, err error)
	// CPU slows the erasures by retention periods on an overloaded node. nil: they are not slowed.
	CPU *cpushare.Scheduler
}

// Eraser carries out the erasures of the entities that one node leads.
//
// The node needs the eraser's handlers when it is created. So the order is: New, actornode.New with Handlers, Use, and then the
// start of the journal.
type Eraser struct {
	opts Options
	node *actornode.Node
}

// New returns an eraser that has no node yet.
func New(o Options) *Eraser {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return &Eraser{opts: o}
}

// Handlers returns the handlers of the effects on id.Erasure and id.Receipt.
func (x *Eraser) Handlers() []actors.Handler {
	return []actors.Handler{x.redactHandler(), x.receiptHandler()}
}

// Use sets the node that was created with Handlers.
func (x *Eraser) Use(n *actornode.Node) { x.node = n }
