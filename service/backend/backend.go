// Package backend defines the interface through which gateways use the engine.
package backend

import (
	"context"

	"parley/actors"
	"parley/actors/stages"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/routing"
)

// Backend runs the entities of a contact centre. All methods may be called from any goroutine at any time.
type Backend interface {
	// Ask sends a command and returns immediately. a.Done is called exactly once and must not block.
	Ask(a actors.Ask)
	// View reads an entity's committed View (conv.View, agt.View, que.Digest, ctc.View); it may block, so never from Done
	// or a Sink. Errors: a *entity.Refusal not_found for an entity that does not exist, the sentinels of actors, the context's.
	View(ctx context.Context, ref id.Ref) (event.Message, error)
	// LocalView is like View, but reads this node's replica, which may be behind, and involves no actor. It fails without a replica.
	LocalView(ref id.Ref) (event.Message, error)
	// ListsOpen reports whether this node has an open conversation of a contact in memory. Its list may be behind.
	ListsOpen(contact id.ID) bool
	// Mark stores how far a participant has received and read (v.By, in both numberings) and sends it to all followers of the
	// conversation, like Volatile.
	Mark(conv id.ID, v actors.Volatile)
	// Volatile sends v to all followers of the conversation on every node. It is not logged.
	Volatile(conv id.ID, v actors.Volatile)
	// Subscribe follows an entity until cancel is called. The first call to the sink is Opened, from another goroutine than
	// that of Subscribe. The sink may get one more call after cancel has returned.
	Subscribe(ref id.Ref, sink actors.Sink) (cancel func())
	// History reads committed events; it may block. Errors: as View.
	History(ctx context.Context, h actors.History) ([]event.Event, error)
	// TakeFirstEvents returns the events of a conversation's first batch if it was just written on this node, and otherwise nil. Only one
	// caller gets them. It does not block.
	TakeFirstEvents(conv id.ID) []event.Event
	// Find returns the conversation of the number that people see; it may block. Errors: as View.
	Find(ctx context.Context, number uint64) (id.Ref, error)
	// Query asks the indexes of all nodes; it may block. It is called through the queries of the package index, such as index.List.
	Query(ctx context.Context, q actors.Query) []event.Message
	// Explain asks the distributor why a conversation waits; it may block. Errors: as View, and entity.ErrClusterVersion.
	Explain(ctx context.Context, w routing.Waiting) (*routing.Explanation, error)
	// Shards returns the number of shards of the cluster.
	Shards() uint16
	// Beat passes the list of all sessions of this gateway. It is called every 5 s.
	Beat(live []actors.SessionPair)
	// Config returns the present configuration. It is never nil and must not be changed.
	Config() *centre.Config
	// OnConfig calls f with each later configuration, in order, until cancel is called. f must not block.
	OnConfig(f func(*centre.Config)) (cancel func())
	// ClusterVersion returns the version that all nodes have agreed on.
	ClusterVersion() uint32
	// Derive is the cluster's keyed hash: the same purpose and value give the same identifier on every node. Its key never
	// changes, so whatever grants something is derived from SecretKey instead.
	Derive(purpose string, value []byte) id.ID
	// Files stores attachments.
	Files() actors.Files
}

// Await sends a command and waits for its answer. If ctx ends first, the answer has its error.
func Await(ctx context.Context, b Backend, a actors.Ask) actors.Answer {
	recordEntity(ctx, EntityRead{Ref: a.Target}, nil)
	done := make(chan actors.Answer, 1)
	a.Done = func(answer actors.Answer) { done <- answer }
	timer, after := stages.BeginCall(ctx)
	defer timer.Enter(after)
	a.Timer = timer
	b.Ask(a)
	select {
	case answer := <-done:
		return answer
	case <-ctx.Done():
		return actors.Answer{Err: ctx.Err()}
	}
}

// AwaitConfig waits until this node has a version of the configuration, or a later one, and returns it. Errors: the context's.
func AwaitConfig(ctx context.Context, b Backend, version uint64) (*centre.Config, error) {
	changed := make(chan struct{}, 1)
	cancel := b.OnConfig(func(*centre.Config) {
		select {
		case changed <- struct{}{}:
		default:
		}
	})
	defer cancel()
	for {
		if c := b.Config(); c.Version >= version {
			return c, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// Failure returns the refusal or the error of an answer, or nil if the command was accepted.
func Failure(a actors.Answer) error {
	if a.Refusal != nil {
		return a.Refusal
	}
	return a.Err
}
