package tables

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"sync"
	"time"

	"parley/gateway/protocol"
	"parley/internal/backoff"
)

// Centre has the commands export_tables, lock_tables and record_tables. A refusal is a *protocol.Error.
type Centre interface {
	Export(context.Context, protocol.ExportTables) (*protocol.ExportTablesOK, error)
	Lock(context.Context, protocol.LockTables) (*protocol.LockTablesOK, error)
	Record(context.Context, protocol.RecordTables) error
}

// Remote implements Centre with a function that sends a command and decodes its answer into ok.
type Remote func(ctx context.Context, command string, body, ok any) error

// Export implements Centre.
func (send Remote) Export(ctx context.Context, b protocol.ExportTables) (*protocol.ExportTablesOK, error) {
	ok := &protocol.ExportTablesOK{}
	return ok, send(ctx, "export_tables", b, ok)
}

// Lock implements Centre.
func (send Remote) Lock(ctx context.Context, b protocol.LockTables) (*protocol.LockTablesOK, error) {
	ok := &protocol.LockTablesOK{}
	return ok, send(ctx, "lock_tables", b, ok)
}

// Record implements Centre.
func (send Remote) Record(ctx context.Context, b protocol.RecordTables) error {
	return send(ctx, "record_tables", b, &protocol.Empty{})
}

// ErrLocked is returned while another run writes the tables of the same centre, to any destination.
var ErrLocked = errors.New("another run is writing the tables of this centre")

const (
	lease    = 30 * time.Second // how long the centre keeps a lock that is not renewed
	attempts = 10               // of a request; together they wait for about a minute, which is longer than an election
)

// mayPass reports whether a request that has failed with an error may succeed later.
func mayPass(err error) bool {
	refusal, refused := errors.AsType[*protocol.Error](err)
	return !refused || refusal.Row().Do == protocol.Retry
}

// retry calls send until it succeeds, or fails for good.
func retry(ctx context.Context, o Options, send func() error) error {
	for attempt := 1; ; attempt++ {
		err := send()
		if err == nil || !mayPass(err) || attempt == attempts || ctx.Err() != nil {
			return err
		}
		o.Logger.Info("a request for the tables is repeated", "err", err)
		if !backoff.Sleep(ctx, backoff.Delay(250*time.Millisecond, 15*time.Second, attempt)) {
			return ctx.Err()
		}
	}
}

func exportTables(ctx context.Context, o Options, request protocol.ExportTables) (page *protocol.ExportTablesOK, _ error) {
	err := retry(ctx, o, func() (err error) {
		page, err = o.Centre.Export(ctx, request)
		return err
	})
	return page, err
}

func recordTables(ctx context.Context, o Options, record protocol.RecordTables) error {
	return retry(ctx, o, func() error { return o.Centre.Record(ctx, record) })
}

func randomID(rand io.Reader) (string, error) {
	var b [16]byte
	_, err := io.ReadFull(rand, b[:])
	return hex.EncodeToString(b[:]), err
}

// whileLocked calls write when no other run has the lock, and ends its context if another one gets it.
func whileLocked(ctx context.Context, o Options, write func(context.Context) error) error {
	run, err := randomID(o.Rand)
	if err != nil {
		return err
	}
	lock := protocol.LockTables{Run: run}
	if err := awaitLock(ctx, o, lock); err != nil {
		return err
	}
	held, end := context.WithCancelCause(ctx)
	var renewing sync.WaitGroup
	renewing.Go(func() {
		for backoff.Sleep(held, lease/3) {
			if ok, err := o.Centre.Lock(held, lock); err == nil && !ok.Locked {
				end(ErrLocked)
			}
		}
	})
	err = write(held)
	if err != nil && errors.Is(context.Cause(held), ErrLocked) {
		err = ErrLocked
	}
	end(nil)
	renewing.Wait()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
	defer cancel()
	_, _ = o.Centre.Lock(ctx, protocol.LockTables{Run: run, Release: true}) // otherwise it ends by itself
	return err
}

// awaitLock waits for as long as the lock of a run lasts that was killed. A centre that cannot be reached is reported at once.
func awaitLock(ctx context.Context, o Options, lock protocol.LockTables) error {
	for waited := time.Duration(0); ; waited += time.Second {
		ok, err := o.Centre.Lock(ctx, lock)
		_, refused := errors.AsType[*protocol.Error](err)
		switch {
		case err != nil && (!refused || !mayPass(err) || waited > lease):
			return err
		case err != nil:
		case ok.Locked:
			return nil
		case waited > lease:
			return ErrLocked
		case waited == 0:
			o.Logger.Info("another run is writing the tables, or was just killed", "waiting_up_to", lease)
		}
		if !backoff.Sleep(ctx, time.Second) {
			return ctx.Err()
		}
	}
}
