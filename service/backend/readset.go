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
	mu       sync.Mutex
	Entities []id.Ref
	Queries  []event.Message // requests to the indexes, such as a *listing.Query
	Answers  []event.Message // of the nodes to these
	Failed   bool            // an entity could not be reached, and the command may have left it out
}

type readSetKey struct{}

// WithReadSet returns a context whose reads are recorded by Await and by a Recording.
func WithReadSet(ctx context.Context) (context.Context, *ReadSet) {
	s := &ReadSet{}
	return context.WithValue(ctx, readSetKey{}, s), s
}

func recordEntity(ctx context.Context, ref id.Ref, err error) {
	if s, ok := ctx.Value(readSetKey{}).(*ReadSet); ok {
		s.mu.Lock()
		defer s.mu.Unlock()
		_, refused := errors.AsType[*entity.Refusal](err)
		s.Entities, s.Failed = append(s.Entities, ref), s.Failed || err != nil && !refused
	}
}

// Recording is a Backend that adds each read to the ReadSet of its context, if there is one.
type Recording struct{ Backend }

// View implements Backend.
func (r Recording) View(ctx context.Context, ref id.Ref) (event.Message, error) {
	view, err := r.Backend.View(ctx, ref)
	recordEntity(ctx, ref, err)
	return view, err
}

// History implements Backend.
func (r Recording) History(ctx context.Context, h actors.History) ([]event.Event, error) {
	events, err := r.Backend.History(ctx, h)
	recordEntity(ctx, h.Target, err)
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
