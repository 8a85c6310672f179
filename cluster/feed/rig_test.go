package feed

import (
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/event"
	"parley/engine/id"
)

const shard7 = 7

func conv(n byte) id.Ref { return id.Ref{Kind: id.Conversation, ID: id.ID{15: n}} }

// rig is a node in a bubble: a log in memory with the feed.
type rig struct {
	t        *testing.T
	fs       *vfs.MemFS
	h        *journaltest.Host
	f        *Feed
	version  atomic.Uint32
	versions map[id.Ref]uint64
	skipped  atomic.Int64 // the time by which the clock of the feed is ahead of the bubble
}

func (r *rig) now() time.Time { return time.Now().Add(time.Duration(r.skipped.Load())) }

// bubble runs a test with a node and the consumers that add registers.
func bubble(t *testing.T, add func(*rig), test func(*rig)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t, fs: vfs.NewMem(), versions: map[id.Ref]uint64{}}
		r.version.Store(Version)
		r.open(add)
		defer r.close()
		test(r)
	})
}

func (r *rig) open(add func(*rig)) {
	r.t.Helper()
	h, err := journaltest.NewHost(journaltest.Options(r.fs), journal.Watcher{})
	if err != nil {
		r.t.Fatal(err)
	}
	r.h = h
	r.f, err = New(Options{Log: h, Now: r.now, ClusterVersion: r.version.Load})
	if err != nil {
		r.t.Fatal(err)
	}
	add(r)
	if err := h.Start(); err != nil {
		r.t.Fatal(err)
	}
	r.f.Start()
	r.settle()
	for r.version.Load() == Version && r.h.Feed(shard7).Floor == 0 {
		r.settle()
	}
	r.settle()
}

func (r *rig) close() {
	r.f.Close()
	if err := r.h.Close(); err != nil {
		r.t.Error(err)
	}
}

// settle waits until nothing changes within 100 ms of the bubble's time.
func (r *rig) settle() {
	synctest.Sleep(gatherFor + 100*time.Millisecond)
}

// write commits one event with a text.
func (r *rig) write(shard uint16, e id.Ref, text string) {
	r.t.Helper()
	v := r.versions[e]
	data, err := (&event.Envelope{Seq: v + 1, At: r.now().UnixMilli(), Key: []byte(text)}).MarshalVT()
	if err != nil {
		r.t.Fatal(err)
	}
	b := &journal.Batch{Shard: shard, Entity: e, Epoch: r.h.Term(shard), Version: v, Events: []journal.Event{{Seq: v + 1, Data: data}}}
	if got := journaltest.Commit(r.t, r.h, b); got.Outcome != journal.Applied {
		r.t.Fatalf("event not written: %+v", got)
	}
	r.versions[e]++
}

func text(t testing.TB, e journal.Event) string {
	var env event.Envelope
	if err := env.UnmarshalVT(e.Data); err != nil {
		t.Error(err)
	}
	return string(env.Key)
}

func (r *rig) want(what string, got []string, want ...string) {
	r.t.Helper()
	if !slices.Equal(got, want) {
		r.t.Errorf("%s: %q, want %q", what, got, want)
	}
}

// textIndex is an index that lists the texts of each shard's events. It survives a restart of the node.
type textIndex struct {
	t    testing.TB
	mu   sync.Mutex
	at   map[uint16]uint64
	text map[uint16][]string
	ops  []string                 // calls of Reset and Drop
	fail func(shard uint16) error // of Apply and Reset; nil: no failure
}

func newWords(t testing.TB) *textIndex {
	return &textIndex{t: t, at: map[uint16]uint64{}, text: map[uint16][]string{}}
}

func (w *textIndex) Name() string { return "words" }

func (w *textIndex) Kinds() []id.Kind { return nil }

func (w *textIndex) Cursor(shard uint16) (uint64, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.at[shard], nil
}

func (w *textIndex) Reset(shard uint16, at Pinned) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.fail != nil {
		if err := w.fail(shard); err != nil {
			return err
		}
	}
	w.text[shard] = nil
	for e, err := range at.Entities(id.Conversation) {
		if err != nil {
			return err
		}
		events, err := at.Events(e, 1, 0)
		if err != nil {
			return err
		}
		for _, ev := range events {
			w.text[shard] = append(w.text[shard], text(w.t, ev))
		}
	}
	w.at[shard] = at.Index()
	if shard == shard7 {
		w.ops = append(w.ops, "reset")
	}
	return nil
}

func (w *textIndex) Apply(shard uint16, upTo uint64, changes []Change) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.fail != nil {
		if err := w.fail(shard); err != nil {
			return err
		}
	}
	for _, c := range changes {
		if c.Index <= w.at[shard] || c.Index > upTo {
			w.t.Errorf("change %d, cursor %d, up to %d", c.Index, w.at[shard], upTo)
		}
		for _, ev := range c.Events {
			w.text[shard] = append(w.text[shard], text(w.t, ev))
		}
	}
	w.at[shard] = upTo
	return nil
}

func (w *textIndex) Drop(shard uint16) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.at, shard)
	delete(w.text, shard)
	w.ops = append(w.ops, "drop")
	return nil
}

func (w *textIndex) of(shard uint16) []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.text[shard])
}

// done returns the resets and drops of shard 7 since the last call.
func (w *textIndex) done() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	ops := w.ops
	w.ops = nil
	return ops
}
