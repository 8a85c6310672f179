package tables

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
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

// attempts is how often a request is sent. Together they wait for about a minute, which is longer than an election.
const attempts = 10

// mayPass reports whether a request that has failed with an error may succeed later.
func mayPass(err error) bool {
	refusal, refused := errors.AsType[*protocol.Error](err)
	return !refused || refusal.Row().Do == protocol.Retry
}

// retry calls send until it succeeds, or fails for good.
func retry(ctx context.Context, o Options, send func() error) error {
	delay := func(attempt int) time.Duration { return backoff.Delay(250*time.Millisecond, 15*time.Second, attempt) }
	return backoff.Retry(ctx, delay, send, func(attempt int, err error) bool {
		again := attempt < attempts && mayPass(err)
		if again {
			o.Logger.Info("a request for the tables is repeated", "err", err)
		}
		return again
	})
}

func exportTables(
	ctx context.Context, o Options, request protocol.ExportTables,
) (page *protocol.ExportTablesOK, _ error) {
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
