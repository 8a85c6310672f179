package backend

import (
	"context"
	"errors"
	"sync"

	"parley/actors"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// ReadSet collects what a command reads beside the configuration. Its fields may be used when the command has ended.
type ReadSet struct {
	Unconfirmed bool // its views are read as with actors.ViewRead.Unconfirmed; set it before the command

	mu       sync.Mutex
	Entities []EntityRead
	Queries  []event.Message // requests to the indexes, such as a *listing.Query
	Answers  []event.Message // of the nodes to these
	Failed   bool            // an entity could not be reached, and the command may have left it out
}

// EntityRead is one read of an entity.
type EntityRead struct {
	id.Ref
	Seq uint64 // of the last event in the view that was read; 0 for other reads
}

type readSetKey struct{}

// WithReadSet returns a context whose reads are recorded by Await and by a Recording.
func WithReadSet(ctx context.Context) (context.Context, *ReadSet) {
	s := &ReadSet{}
	return context.WithValue(ctx, readSetKey{}, s), s
}

func recordEntity(ctx context.Context, read EntityRead, err error) {
	if s, ok := ctx.Value(readSetKey{}).(*ReadSet); ok {
		s.mu.Lock()
		defer s.mu.Unlock()
		_, refused := errors.AsType[*entity.Refusal](err)
		s.Entities, s.Failed = append(s.Entities, read), s.Failed || err != nil && !refused
	}
}

// Recording is a Backend that adds each read to the ReadSet of its context, if there is one.
type Recording struct{ Backend }

// View implements Backend.
func (r Recording) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	s, recorded := ctx.Value(readSetKey{}).(*ReadSet)
	if !recorded {
		return r.Backend.View(ctx, ref)
	}
	read := &actors.ViewRead{Unconfirmed: s.Unconfirmed}
	view, err := r.Backend.View(actors.WithViewRead(ctx, read), ref)
	recordEntity(ctx, EntityRead{ref, read.Seq}, err)
	return view, err
}

// History implements Backend.
func (r Recording) History(ctx context.Context, h actors.History) ([]event.Event, error) {
	events, err := r.Backend.History(ctx, h)
	recordEntity(ctx, EntityRead{Ref: h.Target}, err)
	return events, err
}

// Query implements Backend.
func (r Recording) Query(ctx context.Context, q actors.Query) []event.Message {
	answers := r.Backend.Query(ctx, q)
	if s, ok := ctx.Value(readSetKey{}).(*ReadSet); ok {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.Queries = append(s.Queries, q.For(nil))
		s.Answers = append(s.Answers, answers...)
	}
	return answers
}
