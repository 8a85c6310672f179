package replica_test

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

// Both implementations pass the same tests, so that callers need not distinguish the log of a single node from a replicated
// one.
func TestConformance(t *testing.T) {
	for name, how := range map[string]open{"without Raft": openJournal, "replica": openReplica} {
		t.Run(name, func(t *testing.T) {
			for name, test := range map[string]func(*testing.T, open){
				"fences": fences, "order": order, "limits": limits, "reserve": reserve, "life": life, "reads": reads, "restart": restart,
			} {
				t.Run(name, func(t *testing.T) { test(t, how) })
			}
		})
	}
}

func fences(t *testing.T, how open) {
	h := start(t, how, vfs.NewMem(), nil)
	for i, tt := range []struct {
		name   string
		change func(*journal.Batch)
		want   journal.Outcome
	}{
		{"right version and term", func(*journal.Batch) {}, journal.Applied},
		{"stale version", func(b *journal.Batch) { b.Version = 0 }, journal.Refused},
		{"version ahead", func(b *journal.Batch) { b.Version = 2 }, journal.Refused},
		{"older term", func(b *journal.Batch) { b.Epoch-- }, journal.Refused},
		{"newer term", func(b *journal.Batch) { b.Epoch++ }, journal.Refused},
		{"the shard itself has no version", func(b *journal.Batch) { b.Entity, b.Version = id.Ref{Kind: id.Shard}, 9 }, journal.Applied},
	} {
		t.Run(tt.name, func(t *testing.T) {
			e := conv(i)
			if r := commit(t, h, event(h, e, 0)); r.Outcome != journal.Applied {
				t.Fatalf("first: %+v", r)
			}
			b := event(h, e, 1)
			tt.change(b)
			if r := commit(t, h, b); r.Outcome != tt.want {
				t.Fatalf("outcome %d, want %d", r.Outcome, tt.want)
			}
			if l, err := h.Load(shard7, e, none); err != nil || tt.want == journal.Refused && (l.Version != 1 || len(l.Events) != 1) {
				t.Errorf("a refused batch left something: %v %+v", err, l)
			}
		})
	}
}

// In each shard, Done and Applied are called in log order, Done before Applied, as the index shows.
func order(t *testing.T, how open) {
	const shards, each = 8, 200
	type end struct {
		index   uint64
		outcome journal.Outcome
		watched bool
	}
	var mu sync.Mutex
	ends := map[uint16][]end{}
	var all sync.WaitGroup
	h := start(t, how, vfs.NewMem(), func(_ *journal.Options, w *journal.Watcher) {
		w.Applied = func(shard uint16, e journal.Entry) {
			mu.Lock()
			defer mu.Unlock()
			ends[shard] = append(ends[shard], end{e.Index, journal.Applied, true})
			all.Done()
		}
	})
	for s := range uint16(shards) {
		all.Go(func() {
			var right uint64
			for n := range each {
				b := event(h, conv(1), right)
				b.Shard, b.Epoch = s, h.Term(s)
				all.Add(1)
				if n%10 == 9 {
					b.Version += 5 // refused
				} else {
					all.Add(1)
					right++
				}
				if err := h.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) {
					mu.Lock()
					defer mu.Unlock()
					ends[s] = append(ends[s], end{r.Index, r.Outcome, false})
					all.Done()
				}}); err != nil {
					panic(err)
				}
			}
		})
	}
	all.Wait()
	for s, got := range ends {
		last, count := uint64(0), 0
		for n, e := range got {
			if e.watched {
				if before := got[n-1]; before.watched || before.index != e.index || before.outcome != journal.Applied {
					t.Fatalf("shard %d: applied %+v follows %+v", s, e, before)
				}
				continue
			}
			if count++; last > 0 && e.index != last+1 {
				t.Fatalf("shard %d: end of %d after %d", s, e.index, last)
			}
			last = e.index
		}
		if count != each {
			t.Errorf("shard %d: %d ends", s, count)
		}
	}
}

// A batch over a limit is refused before it is queued, and accepted when there is space again.
func limits(t *testing.T, how open) {
	gate := make(chan struct{})
	var once sync.Once
	release := func() { once.Do(func() { close(gate) }) }
	var shut bool
	h := start(t, how, vfs.NewMem(), func(o *journal.Options, _ *journal.Watcher) {
		o.MemTableBytes = 64 << 20
		o.Faults.BeforeCommit = func() {
			if shut {
				<-gate
			}
		}
	})
	t.Cleanup(release)
	big := func(n int) *journal.Batch {
		b := event(h, conv(1), 0)
		b.Events[0].Data = make([]byte, n)
		return b
	}
	for name, b := range map[string]*journal.Batch{
		"bytes":   big(256 << 10),
		"events":  {Shard: shard7, Entity: conv(1), Events: make([]journal.Event, 257)},
		"effects": {Shard: shard7, Entity: conv(1), Effects: make([]journal.Effect, 257)},
	} {
		if err := h.Propose(journal.Proposal{Batch: b}); !errors.Is(err, journal.ErrTooLarge) {
			t.Errorf("too many %s: %v", name, err)
		}
	}
	if err := h.Propose(journal.Proposal{Batch: &journal.Batch{Shard: 128}}); !errors.Is(err, journal.ErrNotLeader) {
		t.Errorf("shard 128: %v", err)
	}
	shut = true
	var ends sync.WaitGroup
	fill := func(shard uint16, size int) (n int) {
		for ; n < 5000; n++ {
			b := big(size)
			b.Shard = shard
			ends.Add(1)
			if err := h.Propose(journal.Proposal{Batch: b, Done: func(journal.Result) { ends.Done() }}); err != nil {
				ends.Done()
				if !errors.Is(err, journal.ErrBusy) {
					t.Fatal(err)
				}
				return n
			}
		}
		return n
	}
	if n := fill(1, 1); n != 4096 {
		t.Errorf("a shard took %d small batches, want 4096", n)
	}
	if n := fill(2, 128<<10); n != 31 {
		t.Errorf("a shard took %d batches of 128 KB, want 31", n)
	}
	release()
	ends.Wait()
	if r := commit(t, h, event(h, conv(2), 0)); r.Outcome != journal.Applied {
		t.Errorf("after the rush: %+v", r)
	}
}

func reserve(t *testing.T, how open) {
	free := int64(journal.DefaultReserve - 1)
	h := start(t, how, vfs.NewMem(), func(o *journal.Options, _ *journal.Watcher) {
		o.ReserveBytes = 0 // the default
		o.FreeBytes = func() (int64, error) { return free, nil }
	})
	if err := h.Propose(journal.Proposal{Batch: event(h, conv(1), 1)}); !errors.Is(err, journal.ErrDiskFull) {
		t.Errorf("a command: %v", err)
	}
	own := &journal.Batch{Shard: shard7, Entity: id.Ref{Kind: id.Shard}, Epoch: h.Term(shard7)}
	if r := commit(t, h, own); r.Outcome != journal.Applied {
		t.Errorf("the shard's own batch: %+v", r)
	}
}

func life(t *testing.T, how open) {
	h := how(t, journaltest.Options(vfs.NewMem()), journal.Watcher{})
	if err := h.Propose(journal.Proposal{Batch: event(h, conv(1), 0)}); !errors.Is(err, journal.ErrNotLeader) {
		t.Errorf("before start: %v", err)
	}
	if err := h.Close(); err != nil {
		t.Fatal(err)
	}
	h = start(t, how, vfs.NewMem(), nil)
	ended := 0
	for v := range uint64(100) {
		if err := h.Propose(journal.Proposal{Batch: event(h, conv(1), v), Done: func(r journal.Result) {
			if r.Outcome == journal.Applied {
				ended++
			}
		}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := h.Close(); err != nil || ended != 100 {
		t.Errorf("close: %v, %d of 100 batches were ended before it returned", err, ended)
	}
	if err := h.Propose(journal.Proposal{Batch: event(h, conv(1), 0)}); !errors.Is(err, journal.ErrStopped) {
		t.Errorf("propose after close: %v", err)
	}
	if _, err := h.Load(shard7, conv(1), none); !errors.Is(err, journal.ErrStopped) {
		t.Errorf("load after close: %v", err)
	}
	if err := h.Close(); !errors.Is(err, journal.ErrStopped) {
		t.Errorf("second close: %v", err)
	}
}

func reads(t *testing.T, how open) {
	h := start(t, how, vfs.NewMem(), nil)
	term := h.Term(shard7)
	for asked, want := range map[uint64]error{term - 1: journal.ErrNotLeader, term: nil, term + 1: journal.ErrNotLeader} {
		got := make(chan error, 1)
		h.ReadIndex(shard7, asked, func(err error) { got <- err })
		if err := <-got; !errors.Is(err, want) {
			t.Errorf("term %d: %v, want %v", asked, err, want)
		}
	}
}

func restart(t *testing.T, how open) {
	synctest.Test(t, func(t *testing.T) {
		fs := vfs.NewMem()
		h := start(t, how, fs, nil)
		term := h.Term(shard7)
		for v := range uint64(10) {
			commit(t, h, event(h, conv(1), v))
		}
		if err := h.Close(); err != nil {
			t.Fatal(err)
		}
		h = start(t, how, fs, nil)
		if h.Term(shard7) <= term {
			t.Errorf("term %d after %d", h.Term(shard7), term)
		}
		if l, err := h.Load(shard7, conv(1), none); err != nil || l.Version != 10 || len(l.Events) != 10 {
			t.Errorf("load: %v %+v", err, l)
		}
		if r := commit(t, h, event(h, conv(1), 10)); r.Outcome != journal.Applied {
			t.Errorf("first batch of the new term: %+v", r)
		}
		if err := h.Close(); err != nil {
			t.Error(err)
		}
	})
}
