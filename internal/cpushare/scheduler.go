// Package cpushare limits queries to a share of the CPU, and divides that share evenly among their callers. See DESIGN.md.
package cpushare

import (
	"container/list"
	"context"
	"errors"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// slice is how long a query works before Yield lets other goroutines and other callers run.
	slice = 2 * time.Millisecond
	// overdueAfter is when a slot is taken from a query that has not yielded, because it probably waits for the disk or a lock.
	overdueAfter = 200 * time.Millisecond
	// shortestRest is the resolution of timers. Shorter rests are added up.
	shortestRest = time.Millisecond
	// maxQueries bounds the queries of one caller that run or wait.
	maxQueries = 1000
)

// ErrTooMany is returned for a query of a caller who has too many of them waiting.
var ErrTooMany = errors.New("cpushare: too many queries of one caller")

// Caller identifies who has sent a query: an agent, a program, a customer or a network address.
type Caller [16]byte

// Options configures a Scheduler. Only Overloaded is optional.
type Options struct {
	Cores     float64 // that all queries together may use; more than 0
	PerCaller int     // queries of one caller that run at the same time
	Now       func() time.Time

	// Overloaded reports whether the node refuses new work, so that heavy queries and background work have to yield.
	Overloaded func() bool
}

// Scheduler has a slot for each core that queries may use. A query works only while it has a slot. A nil Scheduler limits nothing.
type Scheduler struct {
	opts  Options
	slots int
	rest  float64 // of a slot for each second of work, if Cores is not a whole number
	mu    struct {
		sync.Mutex
		stats   Stats
		free    int           // slots
		owed    time.Duration // rest that is not taken yet
		callers map[Caller]*caller
		line    list.List // of the callers with a query that waits for a slot
	}

	unyielded    atomic.Int64              // nanoseconds that queries have worked since one let other goroutines run
	overloadedAt atomic.Pointer[time.Time] // when an overload was last seen
}

// Stats are the figures of a Scheduler since its start.
type Stats struct {
	Active  int // queries that run or wait now
	Begun   uint64
	Refused uint64 // with ErrTooMany, or at their deadline
	Worked  time.Duration
	Waited  time.Duration // for the first turn, by the queries that have begun
}

// caller exists while it has queries.
type caller struct {
	id      Caller
	running chan struct{} // has an element for each query that counts for PerCaller

	// Guarded by Scheduler.mu.
	queries int // that run or wait
	working int // queries that have a slot or are overdue
	waiting []*query
	place   *list.Element // in the line; nil if no query waits for a slot
}

// New returns a Scheduler. It has no goroutine, so it need not be closed.
func New(o Options) *Scheduler {
	slots := math.Ceil(o.Cores)
	s := &Scheduler{opts: o, slots: int(slots), rest: slots/o.Cores - 1}
	s.mu.free, s.mu.callers = s.slots, map[Caller]*caller{}
	return s
}

// Run waits for the caller's turn, and calls work with a context for Yield and Wait. Within another query it calls work at once.
//
// Errors: ErrTooMany and those of ctx. After an error work has not been called.
func (s *Scheduler) Run(ctx context.Context, by Caller, work func(context.Context)) error {
	return s.run(ctx, by, true, work)
}

// RunPart is like Run for this node's part of a query that runs on another node. It does not count for PerCaller, because it has been
// counted there, and the caller's queries here may be waiting for that node.
func (s *Scheduler) RunPart(ctx context.Context, by Caller, work func(context.Context)) error {
	return s.run(ctx, by, false, work)
}

func (s *Scheduler) run(ctx context.Context, by Caller, counts bool, work func(context.Context)) error {
	if s == nil || queryOf(ctx) != nil {
		work(ctx)
		return nil
	}
	c := s.enter(by)
	if c == nil {
		return ErrTooMany
	}
	defer s.leave(c)
	asked := s.opts.Now()
	if counts {
		select {
		case c.running <- struct{}{}:
			defer func() { <-c.running }()
		case <-ctx.Done():
			return s.notBegun(ctx)
		}
	}
	q := &query{scheduler: s, caller: c, done: ctx.Done()}
	defer q.end()
	if q.acquire(false); ctx.Err() != nil {
		return s.notBegun(ctx)
	}
	s.mu.Lock()
	s.mu.stats.Begun++
	s.mu.stats.Waited += max(0, s.opts.Now().Sub(asked))
	s.mu.Unlock()
	work(context.WithValue(ctx, queryKey{}, q))
	return nil
}

func (s *Scheduler) notBegun(ctx context.Context) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) { // otherwise the caller has left
		s.mu.Lock()
		s.mu.stats.Refused++
		s.mu.Unlock()
	}
	return ctx.Err()
}

// Stats returns the present figures.
func (s *Scheduler) Stats() Stats {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mu.stats
}

// enter counts a query. It returns nil if the caller has too many.
func (s *Scheduler) enter(by Caller) *caller {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.mu.callers[by]
	if c == nil {
		c = &caller{id: by, running: make(chan struct{}, s.opts.PerCaller)}
		s.mu.callers[by] = c
	}
	if c.queries == maxQueries {
		s.mu.stats.Refused++
		return nil
	}
	c.queries++
	s.mu.stats.Active++
	return c
}

func (s *Scheduler) leave(c *caller) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.queries--; c.queries == 0 {
		delete(s.mu.callers, c.id)
	}
	s.mu.stats.Active--
}

// enqueue lets a query wait for a slot. The lock must be held, as for all following methods.
func (s *Scheduler) enqueue(q *query, first bool) {
	c := q.caller
	if c.place == nil {
		c.place = s.mu.line.PushBack(c)
	}
	at := len(c.waiting)
	if first {
		at = 0
		s.mu.line.MoveToFront(c.place)
	}
	q.granted, c.waiting = make(chan struct{}), slices.Insert(c.waiting, at, q)
	s.dispatch()
}

// dequeue ends the wait of a query.
func (s *Scheduler) dequeue(q *query) {
	c := q.caller
	close(q.granted)
	q.granted, c.waiting = nil, slices.DeleteFunc(c.waiting, func(other *query) bool { return other == q })
	if len(c.waiting) == 0 {
		s.mu.line.Remove(c.place)
		c.place = nil
	}
}

// toBack moves a caller behind all others that wait.
func (s *Scheduler) toBack(c *caller) {
	if c.place != nil {
		s.mu.line.MoveToBack(c.place)
	}
}

// dispatch gives the free slots to the callers at the front of the line. A caller does not get the slots of its own overdue queries, or
// queries that are just slow would exceed the share.
func (s *Scheduler) dispatch() {
	for e := s.mu.line.Front(); e != nil && s.mu.free > 0; {
		c := e.Value.(*caller)
		if c.working >= s.slots {
			e = e.Next()
			continue
		}
		q := c.waiting[0]
		s.dequeue(q)
		s.toBack(c)
		s.mu.free--
		c.working++
		t := &turn{began: s.opts.Now()}
		t.timer = time.AfterFunc(overdueAfter, func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.endTurn(t)
		})
		q.turn, e = t, s.mu.line.Front()
	}
}

// turn is the time for which a query has a slot.
type turn struct {
	began   time.Time
	resumed time.Time   // when its goroutine got a processor, which is much later on an overloaded node
	timer   *time.Timer // ends an overdue turn
	ended   bool
}

// endTurn frees the slot of a turn after its rest, unless the turn has ended before.
func (s *Scheduler) endTurn(t *turn) {
	defer s.dispatch()
	if t.ended {
		return
	}
	t.ended = true
	t.timer.Stop()
	worked := min(max(0, s.opts.Now().Sub(t.began)), overdueAfter) // the clock may have been set
	s.mu.stats.Worked += worked
	if s.mu.owed += time.Duration(float64(worked) * s.rest); s.mu.owed < shortestRest {
		s.mu.free++
		return
	}
	time.AfterFunc(s.mu.owed, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.mu.free++
		s.dispatch()
	})
	s.mu.owed = 0
}
