package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"time"

	"parley/internal/lease"
	"parley/internal/objectstore"
)

// A lock is renewed every minute. Its holder stops after five minutes without a renewal, and others remove it after ten.
const (
	renewEvery = time.Minute
	lockLease  = 5 * time.Minute
	lockLife   = 10 * time.Minute
)

// Errors of the lock of a destination.
var (
	ErrLocked   = errors.New("backup: another backup is being written to this destination")
	ErrLockLost = errors.New("backup: the lock of the destination was removed, or could not be renewed for 5 minutes")
)

// Lock is the exclusive right to write chunked backups to a destination and to remove them. Without it, pruning could remove a chunk
// that a running backup has decided to reuse.
type Lock struct {
	d       Destination
	key     string
	lease   lease.Lease
	stop    context.CancelFunc
	renewer sync.WaitGroup
}

// Acquire locks a destination. It writes its own lock and then looks for others, so of two callers at least one sees the other.
//
// Errors: ErrLocked, and those of the destination.
func Acquire(ctx context.Context, d Destination, now func() time.Time, random io.Reader) (*Lock, error) {
	var name [8]byte
	if _, err := io.ReadFull(random, name[:]); err != nil {
		return nil, fmt.Errorf("backup: random bytes: %w", err)
	}
	l := &Lock{d: d, key: fmt.Sprintf("%s/%x.lock", locksName, name)}
	l.lease.Length, l.lease.Now = lockLease, now
	var renewing context.Context
	renewing, l.stop = context.WithCancel(ctx)
	if err := l.lease.Take(ctx, l.write); err != nil {
		l.stop()
		if ctx.Err() != nil { // the lock may have arrived
			l.Release()
		}
		return nil, err
	}
	if err := l.checkOthers(ctx); err != nil {
		l.Release()
		return nil, err
	}
	l.renewer.Go(func() { _ = l.lease.Keep(renewing, renewEvery, l.renew, ErrLockLost) }) // see held
	return l, nil
}

func (l *Lock) write(ctx context.Context) error {
	return l.d.Put(ctx, l.key, []byte("A backup is being written.\n"))
}

// checkOthers removes the locks that have expired. It compares only times of the destination, so clocks need not agree.
func (l *Lock) checkOthers(ctx context.Context) error {
	var all []objectstore.Object
	if err := l.d.Walk(ctx, locksName, func(o objectstore.Object) { all = append(all, o) }); err != nil {
		return err
	}
	own := slices.IndexFunc(all, func(o objectstore.Object) bool { return o.Key == l.key })
	if own < 0 {
		return fmt.Errorf("backup: %s does not list what was just written to it, so it cannot hold backups", l.d)
	}
	for i, o := range all {
		switch {
		case i == own || !strings.HasSuffix(o.Key, ".lock"):
		case all[own].Modified.Sub(o.Modified) < lockLife:
			return fmt.Errorf("%w: wait until it ends. If it was killed, wait 10 minutes or remove %s", ErrLocked, Location(l.d, o.Key))
		default:
			if err := l.d.Remove(ctx, o.Key); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *Lock) renew(ctx context.Context) error {
	_, err := l.d.Get(ctx, l.key)
	if errors.Is(err, fs.ErrNotExist) || l.lease.Expired() {
		return ErrLockLost
	}
	if err != nil {
		return err
	}
	return l.write(ctx)
}

// held returns ErrLockLost when another process may have the lock.
func (l *Lock) held() error {
	if l.lease.Expired() {
		return ErrLockLost
	}
	return nil
}

// Release unlocks the destination.
func (l *Lock) Release() {
	l.stop()
	l.renewer.Wait()
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	_ = l.d.Remove(ctx, l.key) // otherwise it expires
}
