package tables

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// ErrLocked is returned while another run writes the tables of the same centre, to any destination.
var ErrLocked = errors.New("another run is writing the tables of this centre")

// errLockExpired ends a run that may no longer be the only one.
var errLockExpired = errors.New("the centre was not reached in time to renew the lock of this run")

const (
	lease      = 30 * time.Second // how long the centre keeps a lock that is not renewed
	renewEvery = lease / 6
)

// lock is the right of one run to write. It is a Destination that refuses changes once the lease is over.
type lock struct {
	Destination
	centre Centre
	now    func() time.Time
	run    string

	// expires is in Unix milliseconds, because the monotonic clock stands still while a laptop sleeps.
	expires atomic.Int64
}

// whileLocked calls write when no other run has the lock. It ends the context of write when the lock is lost.
func whileLocked(ctx context.Context, o Options, write func(context.Context, Destination) error) error {
	run, err := randomID(o.Rand)
	if err != nil {
		return err
	}
	l := &lock{Destination: o.To, centre: o.Centre, now: o.Now, run: run}
	if err := l.await(ctx, o); err != nil {
		return err
	}
	held, end := context.WithCancelCause(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() { end(l.keep(held)) })
	err = write(held, l)
	if err != nil && held.Err() != nil && ctx.Err() == nil {
		err = context.Cause(held)
	}
	end(nil)
	renewing.Wait()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
	defer cancel()
	_, _ = o.Centre.Lock(ctx, protocol.LockTables{Run: run, Release: true}) // otherwise it ends by itself
	return err
}

// take asks the centre for the lock, and returns when the lease ends at the earliest. Errors: also ErrLocked.
func (l *lock) take(ctx context.Context) (expires int64, _ error) {
	expires = l.now().Add(lease).UnixMilli()
	ok, err := l.centre.Lock(ctx, protocol.LockTables{Run: l.run})
	if err == nil && !ok.Locked {
		err = ErrLocked
	}
	return expires, err
}

// await waits for as long as the lock of a killed run lasts. A centre that cannot be reached is reported at once.
func (l *lock) await(ctx context.Context, o Options) error {
	for waited := time.Duration(0); ; waited += time.Second {
		expires, err := l.take(ctx)
		_, refused := errors.AsType[*protocol.Error](err)
		taken := errors.Is(err, ErrLocked)
		switch {
		case err == nil:
			l.expires.Store(expires)
			return nil
		case waited > lease, !taken && !(refused && mayPass(err)):
			return err
		case taken && waited == 0:
			o.Logger.Info("another run is writing the tables, or was just killed", "waiting_up_to", lease)
		}
		if !backoff.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
	}
}

// keep renews the lock until ctx ends or the lock is lost, and returns the reason.
func (l *lock) keep(ctx context.Context) error {
	for backoff.Sleep(ctx, renewEvery) {
		request, cancel := context.WithTimeout(ctx, 2*renewEvery)
		expires, err := l.take(request)
		cancel()
		switch {
		case errors.Is(err, ErrLocked):
			return err
		case l.expired(): // also if the lock is free again: another run may have had it meanwhile
			return errLockExpired
		case err == nil:
			l.expires.Store(expires)
		}
	}
	return ctx.Err()
}

func (l *lock) expired() bool { return l.now().UnixMilli() >= l.expires.Load() }

// Put implements Destination.
func (l *lock) Put(ctx context.Context, key string, data []byte) error {
	if l.expired() {
		return errLockExpired
	}
	return l.Destination.Put(ctx, key, data)
}

// Remove implements Destination.
func (l *lock) Remove(ctx context.Context, key string) error {
	if l.expired() {
		return errLockExpired
	}
	return l.Destination.Remove(ctx, key)
}
