package cpushare

import (
	"context"
	"time"

	"parley/internal/backoff"
)

const (
	// overloadRest is how many times as long as it has worked a heavy query or background work rests on an overloaded node.
	overloadRest = 9
	// heavyFrom is the work from which a query is heavy. The lists and lookups of a console take much less.
	heavyFrom = 50 * time.Millisecond
	// recoveryLasts is for how long after an overload background work rests as long as it has worked. The conversations of a rush are
	// indexed within that time.
	recoveryLasts = 5 * time.Minute
	// maxPostponed is how long a periodic task waits for the end of an overload.
	maxPostponed = time.Hour
)

func (s *Scheduler) overloaded() bool {
	if s == nil || s.opts.Overloaded == nil || !s.opts.Overloaded() {
		return false
	}
	s.overloadedAt.Store(new(s.opts.Now()))
	return true
}

func (s *Scheduler) recovering(now time.Time) bool {
	at := s.overloadedAt.Load()
	return at != nil && now.Sub(*at).Abs() < recoveryLasts
}

// Postpones reports whether a periodic task that cannot rest should not begin yet. late is the time since it became due.
func (s *Scheduler) Postpones(late time.Duration) bool { return late < maxPostponed && s.overloaded() }

// restIfHeavy follows a turn. The rests take at most a third of the query's time, so that it still gets its answer.
func (q *query) restIfHeavy(ctx context.Context, worked time.Duration) {
	if time.Duration(q.worked.Load()) < heavyFrom || !q.scheduler.overloaded() {
		return
	}
	rest := overloadRest * worked
	rested := time.Duration(q.rested.Add(int64(rest)))
	if deadline, limited := ctx.Deadline(); !limited || 2*rested <= deadline.Sub(q.scheduler.opts.Now())-rest {
		backoff.Sleep(ctx, rest)
	}
}

// Pacer slows the background work of one goroutine during and after an overload. The zero value never rests.
type Pacer struct {
	scheduler *Scheduler
	began     time.Time // of the present slice
}

// NewPacer returns a Pacer for work that begins now.
func (s *Scheduler) NewPacer() Pacer {
	if s == nil {
		return Pacer{}
	}
	s.overloaded() // notes an overload that ends before there is work
	return Pacer{s, s.opts.Now()}
}

// Yield is called between small pieces of work, without a lock. It returns ctx.Err().
func (p *Pacer) Yield(ctx context.Context) error {
	s := p.scheduler
	if s == nil {
		return ctx.Err()
	}
	now := s.opts.Now()
	switch worked := min(now.Sub(p.began).Abs(), overdueAfter); {
	case worked < slice:
		return ctx.Err()
	case s.overloaded():
		backoff.Sleep(ctx, overloadRest*worked)
	case s.recovering(now):
		backoff.Sleep(ctx, worked)
	}
	p.began = s.opts.Now()
	return ctx.Err()
}
