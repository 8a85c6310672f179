package tables

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"parley/gateway/protocol"
	"parley/internal/randtest"
)

func TestARunWritesOnlyWhileItHasTheLock(t *testing.T) {
	t.Parallel()
	unreachable := func(context.Context) error { return io.ErrUnexpectedEOF }
	silent := func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	}
	taken := func(context.Context) error { return nil }
	for _, tt := range []struct {
		name   string
		answer func(context.Context) error // in place of a renewal
		lasts  time.Duration
		want   error
	}{
		{"an election", unreachable, 18 * time.Second, nil},
		{"a lost request", silent, 8 * time.Second, nil},
		{"a centre that is cut off", unreachable, time.Hour, errLockExpired},
		{"a centre that does not answer", silent, time.Hour, errLockExpired},
		{"a lock that is free again after its lease", unreachable, lockLease - time.Second, errLockExpired},
		{"another run", taken, time.Hour, ErrLocked},
	} {
		synctest.Test(t, func(t *testing.T) {
			began, files := time.Now(), newMemory()
			centre := Remote(func(ctx context.Context, _ string, _, ok any) error {
				if since := time.Since(began); since > 0 && since < tt.lasts {
					return tt.answer(ctx)
				}
				ok.(*protocol.LockTablesOK).Locked = true
				return nil
			})
			o := Options{
				Centre: centre, To: files, Now: time.Now, Rand: randtest.New(1), Logger: slog.New(slog.DiscardHandler),
			}
			err := whileLocked(t.Context(), o, func(ctx context.Context, to Destination) error {
				time.Sleep(2*lockLease + time.Second)
				return errors.Join(to.Put(ctx, "day", []byte("rows")), ctx.Err())
			})
			if written := files.contains("rows"); !errors.Is(err, tt.want) || written != (tt.want == nil) {
				t.Errorf("%s: the error is %v, want %v; the file is written: %v", tt.name, err, tt.want, written)
			}
		})
	}
}
