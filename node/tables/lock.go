package tables

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"parley/gateway/protocol"
	"parley/internal/backoff"
	"parley/internal/lease"
)

// ErrLocked is returned while another run writes the tables of the same centre, to any destination.
var ErrLocked = errors.New("another run is writing the tables of this centre")

// errLockExpired ends a run that may no longer be the only one.
var errLockExpired = errors.New("the centre was not reached in time to renew the lock of this run")

const (
	lockLease  = 30 * time.Second // how long the centre keeps a lock that is not renewed
	renewEvery = lockLease / 6
)

// lock is the right of one run to write. It is a Destination that refuses changes once the lease is over.
type lock struct {
	Destination
	centre Centre
	run    string
	lease  lease.Lease
}

// whileLocked calls write when no other run has the lock. It ends the context of write when the lock is lost.
func whileLocked(ctx context.Context, o Options, write func(context.Context, Destination) error) error {
	run, err := randomID(o.Rand)
	if err != nil {
		return err
	}
	l := &lock{Destination: o.To, centre: o.Centre, run: run}
	l.lease.Length, l.lease.Now = lockLease, o.Now
	if err := l.await(ctx, o); err != nil {
		return err
	}
	held, end := context.WithCancelCause(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() { end(cmp.Or(l.lease.Keep(held, renewEvery, l.renew, ErrLocked), errLockExpired)) })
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

// take asks the centre for the lock. Errors: also ErrLocked.
func (l *lock) take(ctx context.Context) error {
	ok, err := l.centre.Lock(ctx, protocol.LockTables{Run: l.run})
	if err == nil && !ok.Locked {
		return ErrLocked
	}
	return err
}

// await waits for as long as the lock of a killed run lasts. A centre that cannot be reached is reported at once.
func (l *lock) await(ctx context.Context, o Options) error {
	for waited := time.Duration(0); ; waited += time.Second {
		err := l.lease.Take(ctx, l.take)
		_, refused := errors.AsType[*protocol.Error](err)
		taken := errors.Is(err, ErrLocked)
		switch {
		case err == nil:
			return nil
		case waited > lockLease, !taken && !(refused && mayPass(err)):
			return err
		case taken && waited == 0:
			o.Logger.Info("another run is writing the tables, or was just killed", "waiting_up_to", lockLease)
		}
		if !backoff.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
	}
}

func (l *lock) renew(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 2*renewEvery)
	defer cancel()
	return l.take(ctx)
}

// Put implements Destination.
func (l *lock) Put(ctx context.Context, key string, data []byte) error {
	if l.lease.Expired() {
		return errLockExpired
	}
	return l.Destination.Put(ctx, key, data)
}

// Remove implements Destination.
func (l *lock) Remove(ctx context.Context, key string) error {
	if l.lease.Expired() {
		return errLockExpired
	}
	return l.Destination.Remove(ctx, key)
}
