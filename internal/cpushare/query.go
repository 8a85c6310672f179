package cpushare

import (
	"context"
	"runtime"
	"sync/atomic"
	"time"
)

// query is one call of Run. Several goroutines may use its context, but they count as one.
type query struct {
	scheduler *Scheduler
	caller    *caller
	done      <-chan struct{} // of the context of Run

	worked, rested atomic.Int64 // in ns

	// Guarded by Scheduler.mu.
	granted chan struct{} // closed when the wait for a slot ends; nil while the query does not wait
	turn    *turn         // nil while the query does not work
	ended   bool
}

type queryKey struct{}

func queryOf(ctx context.Context) *query {
	q, _ := ctx.Value(queryKey{}).(*query)
	return q
}

// Yield is called between small pieces of a query's work, where one would check the context. When the query has used up its slice, Yield
// waits for the next turn. It must not be called with a lock that other queries wait for. Outside of a query it only returns ctx.Err().
func Yield(ctx context.Context) error {
	if q := queryOf(ctx); q != nil && q.sliceUsed() {
		q.restIfHeavy(ctx, q.release())
		q.acquire(false)
	}
	return ctx.Err()
}

// Wait calls a function that blocks, and leaves the query's slot to others meanwhile. A query that has not used up its first slice
// continues before the others. Outside of a query it only calls the function.
func Wait(ctx context.Context, block func()) {
	if q := queryOf(ctx); q != nil {
		q.release()
		defer q.acquire(time.Duration(q.worked.Load()) < slice)
	}
	block()
}

// Detach returns the caller of a query, and a context for a goroutine that only waits while the query works. Outside of a query the
// caller is zero.
func Detach(ctx context.Context) (context.Context, Caller) {
	q := queryOf(ctx)
	if q == nil {
		return ctx, Caller{}
	}
	return context.WithValue(ctx, queryKey{}, nil), q.caller.id
}

func (q *query) sliceUsed() bool {
	s := q.scheduler
	s.mu.Lock()
	defer s.mu.Unlock()
	return q.turn == nil || s.opts.Now().Sub(q.turn.began) >= slice
}

// acquire returns when the query has a slot, or its context has ended. With first, it does not wait behind other queries.
func (q *query) acquire(first bool) {
	s := q.scheduler
	s.mu.Lock()
	if q.turn == nil && q.granted == nil && !q.ended {
		s.enqueue(q, first)
	}
	granted := q.granted
	s.mu.Unlock()
	if granted != nil {
		select {
		case <-granted:
		case <-q.done:
		}
	}
	// Go has no priorities, but Gosched puts the query behind the goroutines that are ready to run. Short turns share one such wait, or
	// thousands of small lists would each take a round of a busy node's scheduler.
	if s.unyielded.Load() >= int64(slice/2) {
		s.unyielded.Store(0)
		runtime.Gosched()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if q.turn != nil {
		q.turn.resumed = s.opts.Now()
	}
}

// release ends the turn, and returns for how long the query has worked in it.
func (q *query) release() (worked time.Duration) {
	s := q.scheduler
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := q.turn; t != nil {
		if !t.resumed.IsZero() {
			worked = min(s.opts.Now().Sub(t.resumed).Abs(), overdueAfter)
			q.worked.Add(int64(worked))
			s.unyielded.Add(int64(worked))
		}
		q.turn = nil
		q.caller.working--
		s.toBack(q.caller)
		s.endTurn(t)
	}
	return worked
}

func (q *query) end() {
	s := q.scheduler
	s.mu.Lock()
	if q.ended = true; q.granted != nil {
		s.dequeue(q)
	}
	s.mu.Unlock()
	q.release()
}
