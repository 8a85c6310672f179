// Package lease has the holder's side of a lock that ends unless it is renewed in time.
package lease

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"parley/internal/backoff"
)

// Lease tells until when no other process can have a lock. It is safe for concurrent use.
type Lease struct {
	Length time.Duration
	Now    func() time.Time

	// end is in Unix nanoseconds, because the monotonic clock stands still while a laptop sleeps.
	end atomic.Int64
}

// Take starts the lease if request succeeds. It counts from before the request.
func (l *Lease) Take(ctx context.Context, request func(context.Context) error) error {
	end := l.Now().Add(l.Length)
	err := request(ctx)
	if err == nil {
		l.end.Store(end.UnixNano())
	}
	return err
}

// Keep renews the lease until ctx ends, the lease expires, or request fails with the error lost.
// It returns that error, and nil in the other cases.
func (l *Lease) Keep(
	ctx context.Context, every time.Duration, request func(context.Context) error, lost error,
) error {
	for backoff.Sleep(ctx, every) {
		end := l.Now().Add(l.Length)
		err := request(ctx)
		switch {
		case errors.Is(err, lost):
			l.end.Store(0)
			return err
		case l.Expired(): // also if the lock is free again: another process may have had it meanwhile
			l.end.Store(0) // a clock that is set back must not renew it
			return nil
		case err == nil:
			l.end.Store(end.UnixNano())
		}
	}
	return nil
}

// Expired reports whether another process may have the lock.
func (l *Lease) Expired() bool { return l.Now().UnixNano() >= l.end.Load() }
