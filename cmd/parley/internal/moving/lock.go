package moving

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"parley/client"
	"parley/engine/identity"
	"parley/gateway/protocol"
	"parley/internal/backoff"
)

var (
	errLocked   = errors.New("another import is running in this centre: run this one when it has ended")
	errLockLost = errors.New("another import has begun while this one could not reach the centre")
)

// whileLocked runs an import when no other one runs. Two at once would both create inboxes and articles, whose names need not be unique.
func (c *Centre) whileLocked(ctx context.Context, run func(context.Context) error) error {
	lock := protocol.LockImport{Run: newID().String()}
	err := c.lock(ctx, lock)
	if tooOld(err) {
		return run(ctx)
	} else if err != nil {
		return err
	}
	held, end := context.WithCancelCause(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() {
		for backoff.Sleep(held, identity.MaxLease/3) {
			if ok := (protocol.LockImportOK{}); c.callOnce(held, "lock_import", lock, &ok) == nil && !ok.Locked {
				end(errLockLost)
			}
		}
	})
	if err = run(held); err != nil && errors.Is(context.Cause(held), errLockLost) {
		err = errLockLost
	}
	end(nil)
	renewing.Wait()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
	defer cancel()
	_ = c.callOnce(ctx, "lock_import", protocol.LockImport{Run: lock.Run, Release: true}, &protocol.LockImportOK{}) // otherwise it ends by itself
	return err
}

// lock waits for as long as the lock of an import lasts that was killed. Errors: errLocked, and those of the API.
func (c *Centre) lock(ctx context.Context, lock protocol.LockImport) error {
	told := false
	for waited := time.Duration(0); ; waited += time.Second {
		var ok protocol.LockImportOK
		err, over := c.callOnce(ctx, "lock_import", lock, &ok), waited > identity.MaxLease
		refusal, refused := errors.AsType[*client.Error](err)
		switch {
		case ok.Locked, err != nil && (over || !refused || rowOf(refusal).Do != protocol.Retry):
			return err
		case over:
			return errLocked
		case err == nil && !told && c.Log != nil:
			fmt.Fprintf(c.Log, "another import is running, or was just killed: waiting for up to %s\n", identity.MaxLease)
			told = true
		}
		if !backoff.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
	}
}

// tooOld reports whether a centre has refused a command because of its release or its cluster version.
func tooOld(err error) bool {
	e, refused := errors.AsType[*client.Error](err)
	return refused && (e.Code == "cluster_version" || e.Code == protocol.UnknownCommand)
}
