package journal_test

import (
	"errors"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
)

func TestEssentialBatchesLeaveAPartOfTheReserve(t *testing.T) {
	for _, tt := range []struct {
		reserve, free int64
		want          bool
	}{{800, 100, true}, {800, 99, false}, {1 << 40, 64 << 20, true}, {1 << 40, 63 << 20, false}} {
		o := journaltest.Options(vfs.NewMem())
		o.ReserveBytes, o.FreeBytes = tt.reserve, func() (int64, error) { return tt.free, nil }
		s, err := journal.OpenStore(o)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.HasRoom(&journal.Batch{Entity: conv(1), Essential: true}); got != tt.want {
			t.Errorf("%d of %d bytes are free: %v", tt.free, tt.reserve, got)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestOpeningWithoutRoomForTheFlushIsFatal(t *testing.T) {
	fs := vfs.NewCrashableMem()
	h := journaltest.OpenOn(t, fs, nil)
	journaltest.Commit(t, h, event(h, conv(1), 0))
	o := journaltest.Options(fs.CrashClone(vfs.CrashCloneCfg{}))
	var failed, ended atomic.Bool
	o.Fatal = func(err error) { ended.Store(errors.Is(err, syscall.ENOSPC)) }
	o.FS = errorfs.Wrap(o.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpCreate && strings.HasSuffix(op.Path, ".sst") && !failed.Swap(true) {
			return syscall.ENOSPC
		}
		return nil
	}))
	if s, err := journal.OpenStore(o); err == nil {
		_ = s.Close() // the store has failed
	}
	if !ended.Load() {
		t.Error("the flush is repeated")
	}
}
