package replica_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/cluster/replica"
	"parley/engine/id"
)

// log is the part of a journal that actors need, as far as the tests go. journaltest.Host and replica.Host implement it.
type log interface {
	Propose(journal.Proposal) error
	ReadIndex(shard uint16, term uint64, done func(error))
	Term(shard uint16) uint64
	Load(shard uint16, e id.Ref, head func([]journal.Row) uint64) (journal.Loaded, error)
	Start() error
	Close() error
}

// open opens a log that is not yet started.
type open func(t *testing.T, o journal.Options, w journal.Watcher) log

func openJournal(t *testing.T, o journal.Options, w journal.Watcher) log {
	t.Helper()
	h, err := journaltest.NewHost(o, w)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func openReplica(t *testing.T, o journal.Options, w journal.Watcher) log {
	t.Helper()
	s, err := journal.OpenStore(o)
	if err != nil {
		t.Fatal(err)
	}
	now := o.Now
	if now == nil {
		now = time.Now
	}
	h, err := replica.New(replica.Options{Store: s, Now: now, Watcher: w})
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// start runs a log and waits until all its shards are open.
func start(t *testing.T, how open, fs vfs.FS, change func(*journal.Options, *journal.Watcher)) log {
	t.Helper()
	o := journaltest.Options(fs)
	var w journal.Watcher
	if change != nil {
		change(&o, &w)
	}
	var mu sync.Mutex
	led, count := make(chan struct{}), 0
	w.Lead = func(journal.Leadership) {
		mu.Lock()
		defer mu.Unlock()
		if count++; count == id.DefaultShards {
			close(led)
		}
	}
	h := how(t, o, w)
	t.Cleanup(func() { h.Close() }) // a second Close returns ErrStopped; the test may have closed it
	if err := h.Start(); err != nil {
		t.Fatal(err)
	}
	<-led
	return h
}

// conv returns the n-th conversation of the tests; all are in shard 7.
func conv(n int) id.Ref {
	return id.Ref{Kind: id.Conversation, ID: id.ID{15: byte(n), 14: byte(n >> 8)}}
}

const shard7 = 7

// event returns a batch with one event that is also public.
func event(h log, e id.Ref, version uint64) *journal.Batch {
	return &journal.Batch{Shard: shard7, Entity: e, Epoch: h.Term(shard7), Version: version,
		Events: []journal.Event{{Seq: version + 1, Pub: version + 1, Data: fmt.Appendf(nil, "event %d", version+1)}}}
}

func none([]journal.Row) uint64 { return 0 }

// commit proposes a batch and waits for its end.
func commit(t *testing.T, h log, b *journal.Batch) journal.Result {
	t.Helper()
	got := make(chan journal.Result, 1)
	if err := h.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) { got <- r }}); err != nil {
		t.Fatalf("propose: %v", err)
	}
	return <-got
}
