// Package backend defines the interface through which gateways use the engine.
package backend

import (
	"context"

	"parley/actors"
	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/report"
)

// Backend runs the entities of a contact centre. All methods may be called from any goroutine at any time.
type Backend interface {
	// Ask sends a command and returns immediately. a.Done is called exactly once and must not block.
	Ask(a actors.Ask)
	// View reads an entity's committed View (conv.View, agt.View, que.Digest, ctc.View); it may block, so never from Done
	// or a Sink. Errors: a *entity.Refusal not_found for an entity that does not exist, the sentinels of actors, the context's.
	View(ctx context.Context, ref id.Ref) (event.Message, error)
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
	// Find returns the conversation of the number that people see; it may block. Errors: as View.
	Find(ctx context.Context, number uint64) (id.Ref, error)
	// List returns a page of conversations; it may block. partial: the conversations of nodes that did not answer are missing.
	List(ctx context.Context, q *listing.Query) (page *listing.Page, partial bool)
	// Report counts a figure; it may block. partial: as List.
	Report(ctx context.Context, q *report.Query) (a *report.Answer, partial bool)
	// Search returns a page of the conversations that contain a text; it may block. partial is as in List.
	Search(ctx context.Context, q *listing.Search) (found *listing.Found, partial bool)
	// Audit returns a page of the audit log; it may block. partial: as List.
	Audit(ctx context.Context, q *audit.Query) (page *audit.Page, partial bool)
	// States returns what agents did in a time; it may block. partial: as List.
	States(ctx context.Context, q *audit.StatesQuery) (a *audit.States, partial bool)
	// Beat passes the list of all sessions of this gateway. It is called every 5 s.
	Beat(live []actors.SessionPair)
	// Config returns the present configuration. It is never nil and must not be changed.
	Config() *centre.Config
	// OnConfig calls f with each later configuration, in order, until cancel is called. f must not block.
	OnConfig(f func(*centre.Config)) (cancel func())
	// Derive is the cluster's keyed hash: the same purpose and value give the same identifier on every node.
	Derive(purpose string, value []byte) id.ID
	// Files stores attachments.
	Files() actors.Files
}
