// Package journaltest opens journals in memory for the tests of other packages. They work inside a synctest bubble.
package journaltest

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Dir is the data folder on the in-memory file system.
const Dir = "/parley"

// Open opens and starts a host on a new in-memory file system, and closes it at the end of the test. change may be nil; it can
// change the options before they are used.
func Open(t testing.TB, change func(*journal.Options)) *Host {
	t.Helper()
	return OpenOn(t, vfs.NewMem(), change)
}

// OpenOn is like Open with a given file system, for restarts with the data of an earlier host.
func OpenOn(t testing.TB, fs vfs.FS, change func(*journal.Options)) *Host {
	t.Helper()
	o := Options(fs)
	if change != nil {
		change(&o)
	}
	led := make(chan struct{}, id.MaxShards)
	h, err := NewHost(o, journal.Watcher{Lead: func(l journal.Leadership) {
		if l.Open {
			led <- struct{}{}
		}
	}})
	if err != nil {
		t.Fatalf("open journal: %v", err)
	}
	t.Cleanup(func() { h.Close() }) // the test may already have closed it
	if err := h.Start(); err != nil {
		t.Fatalf("start journal: %v", err)
	}
	for range h.Shards() {
		<-led
	}
	return h
}

// Options returns options with small buffers on fs and without a disk reserve.
func Options(fs vfs.FS) journal.Options {
	return journal.Options{Dir: Dir, FS: fs, MemTableBytes: 1 << 20, CacheBytes: 1 << 20, ReserveBytes: -1}
}

// Commit proposes a batch and waits for its result.
func Commit(t testing.TB, h *Host, b *journal.Batch) journal.Result {
	t.Helper()
	got := make(chan journal.Result, 1)
	if err := h.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { got <- r }}); err != nil {
		t.Fatalf("propose: %v", err)
	}
	return <-got
}
