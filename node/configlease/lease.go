// Package configlease decides whether a node may trust its copy of the configuration, in which API keys, accounts and
// roles are revoked. See "Callers need a confirmed configuration" in node/DESIGN.md.
package configlease

import (
	"context"
	"sync/atomic"
	"time"

	"parley/internal/pace"
)

// Term is how long a confirmation lasts, counted from the beginning of its attempt. It is several times as long as an
// election.
const Term = 10 * time.Second

const (
	renewEvery    = 2 * time.Second
	retryEvery    = pace.Beat
	attemptWithin = 3 * time.Second // at least; an attempt may take the rest of the term
)

// Options configures a Lease. All fields are required.
type Options struct {
	// Confirm returns nil when the node has every change of the configuration that was acknowledged before the call.
	Confirm func(context.Context) error
	// Changed is called with the last error of Confirm when the lease lapses, and with nil when it is valid again.
	Changed func(error)
	Now     func() time.Time
}

// Lease is the time for which a node may serve callers. It is safe for concurrent use.
type Lease struct {
	opts  Options
	state atomic.Pointer[state]
}

// state is the result of the attempts so far. It is replaced after each attempt.
type state struct {
	until    time.Time     // the end of the last confirmation; zero: there was none
	lapsed   bool          // an attempt has failed after that time
	replaced chan struct{} // closed when there is a newer state
}

// New returns a lease that is not confirmed yet.
func New(o Options) *Lease {
	l := &Lease{opts: o}
	l.state.Store(&state{replaced: make(chan struct{})})
	return l
}

// Run renews the lease until ctx ends.
func (l *Lease) Run(ctx context.Context) {
	lapsesAt := l.opts.Now().Add(Term) // a node that starts gets as much time as one that runs
	for {
		began := l.opts.Now()
		attempt, cancel := context.WithTimeout(ctx, max(attemptWithin, lapsesAt.Sub(began)))
		err := l.opts.Confirm(attempt)
		cancel()
		if ctx.Err() != nil {
			return
		}
		last := l.state.Load()
		next := &state{until: last.until, replaced: make(chan struct{})}
		every := retryEvery
		if err == nil {
			next.until = began.Add(Term)
			lapsesAt = next.until
			if l.opts.Now().Sub(began) < renewEvery { // otherwise the next renewal is due already
				every = renewEvery
			}
		}
		next.lapsed = err != nil && !l.opts.Now().Before(lapsesAt)
		if next.lapsed != last.lapsed {
			l.opts.Changed(err)
		}
		l.state.Store(next)
		close(last.replaced)
		if !pace.Wait(ctx.Done(), l.opts.Now(), every) {
			return
		}
	}
}

// Lapsed reports whether the node has tried in vain to renew the lease before its end.
func (l *Lease) Lapsed() bool { return l.state.Load().lapsed }

// Valid reports whether a caller may be served now. If the lease has ended without a failed attempt, as in a process
// that was suspended, Valid waits for the next attempts, but at most for one Term.
func (l *Lease) Valid(ctx context.Context) bool {
	var late <-chan time.Time
	for {
		s := l.state.Load()
		if l.opts.Now().Before(s.until) {
			return true
		}
		if s.lapsed {
			return false
		}
		if late == nil {
			late = time.After(Term)
		}
		select {
		case <-s.replaced:
		case <-late:
			return false
		case <-ctx.Done():
			return false
		}
	}
}
