package journal_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
)

// stalledCompactions is a file system on which compactions wait until release is closed.
type stalledCompactions struct {
	vfs.FS
	begun   atomic.Bool
	release chan struct{}
}

func (fs *stalledCompactions) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	if category == "pebble-compaction" {
		fs.begun.Store(true)
		<-fs.release
	}
	return fs.FS.Create(name, category)
}

func TestAStartDoesNotWaitForACompaction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := &stalledCompactions{FS: vfs.NewMem(), release: make(chan struct{})}
		o := journaltest.Options(fs)
		o.NoCompactions = true
		for n := range uint64(10) { // each start flushes one table
			s, err := journal.OpenStore(o)
			if err != nil {
				t.Fatal(err)
			}
			put(t, s, entry(t, 11+n, 5, n))
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
		}
		openStore(t, fs, func(o *journal.Options) { o.NoCompactions = false })
		defer close(fs.release)
		if synctest.Wait(); !fs.begun.Load() {
			t.Error("no compaction has followed the start")
		}
	})
}
