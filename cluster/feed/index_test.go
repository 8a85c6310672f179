package feed

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

func with(i Index) func(*rig) {
	return func(r *rig) {
		if err := r.f.AddIndex(i); err != nil {
			r.t.Fatal(err)
		}
	}
}

func TestIndexFollowsTheLog(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		w.done()
		r.write(shard7, conv(1), "a")
		r.write(shard7, conv(2), "b")
		r.write(8, conv(3), "c")
		time.Sleep(2 * gatherFor)
		r.want("soon after the commit", w.of(shard7), "a", "b")
		r.want("another shard", w.of(8), "c")
	})
}

func TestIndexContinuesAfterARestart(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		r.write(shard7, conv(1), "a")
		r.settle()
		r.close()
		w.done()
		r.open(func(*rig) {}) // it misses the events while it is stopped
		r.write(shard7, conv(1), "b")
		r.close()
		r.open(with(w))
		r.want("after a restart", w.of(shard7), "a", "b")
		r.want("resets", w.done())
	})
}

// slowIndex needs a minute for each entity of a rebuild.
type slowIndex struct{ *textIndex }

func (slowIndex) Name() string { return "slow" }

func (s slowIndex) Reset(shard uint16, at Pinned) error {
	for _, err := range at.Entities(id.Conversation) {
		if err != nil {
			return err
		}
		time.Sleep(time.Minute)
	}
	return s.textIndex.Reset(shard, at)
}

func TestCloseInterruptsARebuild(t *testing.T) {
	w := newWords(t)
	bubble(t, func(*rig) {}, func(r *rig) {
		r.write(shard7, conv(1), "a")
		r.write(shard7, conv(2), "b")
		r.close()
		r.open(with(slowIndex{w}))
		began := time.Now()
		r.close()
		if took := time.Since(began); took > time.Minute {
			r.t.Errorf("Close took %v", took)
		}
		r.want("completed resets", w.done())
		r.open(with(w))
		r.want("after the next start", w.of(shard7), "a", "b")
	})
}

func TestOnlyRebuildsWaitForTheFirstIndex(t *testing.T) {
	w := newWords(t)
	behindSlowIndex := func(r *rig) {
		r.f.opts.RebuildFirst = "slow"
		with(w)(r)
		with(slowIndex{newWords(t)})(r)
	}
	bubble(t, func(*rig) {}, func(r *rig) {
		r.write(shard7, conv(1), "a")
		r.close()
		r.open(behindSlowIndex)
		r.want("during the first rebuild", w.of(shard7))
		time.Sleep(time.Minute)
		r.want("after it", w.of(shard7), "a")
		r.close()
		r.open(behindSlowIndex)
		r.write(shard7, conv(1), "b")
		r.settle()
		r.want("without a rebuild of its own", w.of(shard7), "a", "b")
	})
}

func TestIndexBeginsAnew(t *testing.T) {
	tests := []struct {
		name   string
		change func(r *rig, w *textIndex)
	}{
		{"its cursor is beyond the end of the log", func(_ *rig, w *textIndex) { w.at[shard7] += 1000 }},
		{"its cursor is from before the feed", func(_ *rig, w *textIndex) { w.at[shard7] = 1 }},
		{"it lost its store", func(_ *rig, w *textIndex) { w.at, w.text = map[uint16]uint64{}, map[uint16][]string{} }},
		{"the changes behind its cursor were deleted", func(r *rig, _ *textIndex) {
			r.open(func(*rig) {})
			r.write(shard7, conv(1), "b")
			b := &journal.Batch{Shard: shard7, Entity: id.Ref{Kind: id.Shard}, Epoch: r.h.Term(shard7), FeedFloor: r.h.Feed(shard7).Applied}
			journaltest.Commit(r.t, r.h, b)
			r.close()
		}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			w := newWords(t)
			bubble(t, with(w), func(r *rig) {
				r.write(shard7, conv(1), "a")
				r.settle()
				r.close()
				w.done()
				tt.change(r, w)
				r.open(with(w))
				r.want("resets", w.done(), "reset")
				want := []string{"a", "b", "c"}
				if r.versions[conv(1)] == 1 {
					want = []string{"a", "c"}
				}
				r.write(shard7, conv(1), "c")
				r.settle()
				r.want("texts", w.of(shard7), want...)
			})
		})
	}
}

// An index that was emptied while the node runs gets everything again.
func TestIndexIsRestarted(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		r.write(shard7, conv(1), "a")
		r.settle()
		w.done()
		w.mu.Lock()
		w.at, w.text = map[uint16]uint64{}, map[uint16][]string{}
		w.mu.Unlock()
		r.f.Restart(w.Name())
		r.settle()
		r.want("resets", w.done(), "reset")
		r.want("texts", w.of(shard7), "a")
	})
}

func TestIndexThatFailsIsCalledAgain(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		for _, fault := range []func(uint16) error{
			func(shard uint16) error {
				if shard == shard7 {
					return errors.New("no room")
				}
				return nil
			},
			func(shard uint16) error {
				if shard == shard7 {
					panic("a bug")
				}
				return nil
			},
		} {
			before := len(w.of(shard7))
			w.mu.Lock()
			w.fail = fault
			w.mu.Unlock()
			r.write(shard7, conv(1), "a")
			r.write(8, conv(2), "b")
			time.Sleep(5 * time.Second)
			if len(w.of(shard7)) != before || len(w.of(8)) == 0 {
				t.Errorf("while it fails: %q, and another shard: %q", w.of(shard7), w.of(8))
			}
			if s := r.f.Status()[0]; s.Behind != 1 || s.Error == "" || strings.Contains(s.Error, "\n") {
				t.Errorf("status while it fails: %+v", s)
			}
			w.mu.Lock()
			w.fail = nil
			w.mu.Unlock()
			time.Sleep(maxFailDelay)
			if len(w.of(shard7)) != before+1 {
				t.Errorf("afterwards: %q", w.of(shard7))
			}
			if s := r.f.Status()[0]; s != (Consumer{Name: "words", Kind: "index"}) {
				t.Errorf("status afterwards: %+v", s)
			}
		}
	})
}

// With an older cluster version there is no feed: indexes read changed shards again. They follow the feed as soon as the
// version is raised.
func TestRaisingTheClusterVersionBeginsTheFeed(t *testing.T) {
	w := newWords(t)
	bubble(t, func(r *rig) { r.version.Store(Version - 1); with(w)(r) }, func(r *rig) {
		w.done()
		r.write(shard7, conv(1), "a")
		r.write(shard7, conv(1), "b")
		time.Sleep(rereadFirst + time.Second)
		r.want("before", w.of(shard7), "a", "b")
		r.want("resets before", w.done(), "reset")
		if f := r.h.Feed(shard7); f.Floor != 0 {
			t.Errorf("the feed has begun: %+v", f)
		}
		r.version.Store(Version)
		time.Sleep(trimEvery + time.Second)
		w.done()
		r.write(shard7, conv(1), "c")
		r.settle()
		r.want("afterwards", w.of(shard7), "a", "b", "c")
		r.want("resets afterwards", w.done())
	})
}

func TestIndexDropsAShardThatIsNotHeld(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		r.write(shard7, conv(1), "a")
		r.settle()
		w.done()
		if err := r.h.Leave(shard7); err != nil {
			t.Fatal(err)
		}
		r.settle()
		r.want("after the shard was left", w.done(), "drop")
		if at, _ := w.Cursor(shard7); at != 0 {
			t.Errorf("cursor %d", at)
		}
	})
}

func TestNamesOfConsumers(t *testing.T) {
	tests := []struct {
		name string
		want error
	}{
		{"list", nil},
		{"words", ErrNameTaken},
		{"", ErrName},
		{"Mail", ErrName},
		{"a name", ErrName},
	}
	bubble(t, with(newWords(t)), func(r *rig) {
		for _, tt := range tests {
			if err := r.f.AddIndex(named{newWords(t), tt.name}); !errors.Is(err, tt.want) {
				t.Errorf("%q: %v, want %v", tt.name, err, tt.want)
			}
		}
	})
}

type named struct {
	*textIndex
	name string
}

func (n named) Name() string { return n.name }

func TestFeedIsTrimmed(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		for n := range keepEntries + 2*trimAtLeast {
			r.write(shard7, conv(1), fmt.Sprint(n))
		}
		time.Sleep(keepFor - time.Minute)
		if f := r.h.Feed(shard7); f.Floor >= trimAtLeast {
			t.Errorf("young changes are deleted: %+v", f)
		}
		time.Sleep(2 * time.Minute)
		if f := r.h.Feed(shard7); f.Floor < trimAtLeast || f.Floor > f.Applied-keepEntries {
			t.Errorf("feed: %+v", f)
		}
		if got := len(w.of(shard7)); got != keepEntries+2*trimAtLeast {
			t.Errorf("%d texts", got)
		}
		tests := []struct {
			name          string
			read, applied uint64
			lag           uint64
			rate          uint64 // entries a second
			want          uint64
		}{
			{"up to date", 30000, 30000, 0, 1, 20000},
			{"an index is behind", 3000, 30000, 0, 1, 3000},
			{"a replica is behind", 30000, 30000, 2000, 1, 18000},
			{"too far behind", 3000, 90000, 0, 1, 40000},
			{"an index without a cursor", 0, 30000, 0, 1, 20000},
			{"a young log", 11, 12, 0, 0, 0},
			{"up to date under load", 9_000_000, 9_000_000, 0, 2000, 7_800_000},
			{"half an hour behind under load", 5_400_000, 9_000_000, 0, 2000, 5_400_000},
			{"too far behind under load", 3000, 9_000_000, 0, 2000, 1_800_000},
		}
		r.f.Close()
		for _, tt := range tests {
			r.f.opts.Lag = func(uint16) uint64 { return tt.lag }
			r.f.indexes[0].mu.at[shard7] = indexed{known: true, read: tt.read}
			var history []uint64
			for ago := maxKeptFor; ago >= 0; ago -= trimEvery {
				history = append(history, tt.applied-tt.rate*uint64(ago.Seconds()))
			}
			r.f.trimmer.history[shard7] = history
			if got := r.f.trimmer.floor(shard7, journal.Feed{Applied: tt.applied}); got != tt.want {
				t.Errorf("%s: floor %d, want %d", tt.name, got, tt.want)
			}
		}
	})
}

func TestMetricsOfConsumers(t *testing.T) {
	bubble(t, with(newWords(t)), func(r *rig) {
		reg := prometheus.NewRegistry()
		reg.MustRegister(collector{r.f})
		families, err := reg.Gather()
		if err != nil {
			t.Fatal(err)
		}
		got := map[string]int{}
		for _, f := range families {
			got[f.GetName()] = len(f.GetMetric())
		}
		want := map[string]int{
			"parley_feed_lag_entries": 1, "parley_index_rebuild_shards": 1,
			"parley_index_rebuild_progress_ratio": 1, "parley_index_rebuild_remaining_seconds": 1,
		}
		if !maps.Equal(got, want) {
			t.Errorf("metrics %v, want %v", got, want)
		}
	})
}

func TestCatchUp(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		r.settle()
		r.write(shard7, conv(1), "a")
		if behind := r.f.CatchUp(context.Background(), w.Name()); len(behind) > 0 {
			t.Errorf("behind in %v", behind)
		}
		r.want("at once", w.of(shard7), "a")
		w.mu.Lock()
		w.fail = func(uint16) error { return errors.New("disk full") }
		w.mu.Unlock()
		r.write(shard7, conv(1), "b")
		if behind := r.f.CatchUp(context.Background(), w.Name()); !slices.Equal(behind, []uint16{shard7}) {
			t.Errorf("behind in %v, want the shard that fails", behind)
		}
		r.want("not waited for a shard that fails", w.of(shard7), "a")
		r.write(8, conv(2), "c")
		ctx, cancel := context.WithCancel(context.Background())
		cancel()
		if behind := r.f.CatchUp(ctx, w.Name()); !slices.Equal(behind, []uint16{shard7, 8}) {
			t.Errorf("behind in %v, want also the shard that was not waited for", behind)
		}
	})
}

func TestCatchUpIncludesAChangeThatIsNotReportedYet(t *testing.T) {
	w := newWords(t)
	bubble(t, with(w), func(r *rig) {
		r.settle()
		r.write(8, conv(2), "a")
		r.h.OnChange(func(uint16) {})
		r.write(shard7, conv(1), "b")
		if behind := r.f.CatchUp(r.t.Context(), w.Name()); len(behind) > 0 {
			t.Errorf("behind in %v", behind)
		}
	})
}

// The log keeps a change in memory until every index has it, so they share one copy. It does not wait for an index that fails.
func TestIndexesShareTheChangesInMemory(t *testing.T) {
	one, other, failing := &recorder{named: named{newWords(t), "one"}}, &recorder{named: named{newWords(t), "other"}}, newWords(t)
	bubble(t, func(r *rig) { with(one)(r); with(other)(r); with(failing)(r) }, func(r *rig) {
		failing.mu.Lock()
		failing.fail = func(uint16) error { return errors.New("disk full") }
		failing.mu.Unlock()
		before := r.h.Feed(shard7).Applied
		r.write(shard7, conv(1), "a")
		r.f.CatchUp(r.t.Context(), one.Name())
		r.settle()
		if one.data == nil || one.data != other.data {
			t.Error("each index has read the change by itself")
		}
		if changes, _, err := r.h.Changes(shard7, before, 1); err != nil || &changes[0].Events[0].Data[0] == one.data {
			t.Errorf("the change is still in memory: %v", err)
		}
	})
}

// recorder keeps the address of the last event that it was given.
type recorder struct {
	named
	data *byte
}

func (r *recorder) Apply(shard uint16, upTo uint64, changes []Change) error {
	for _, c := range changes {
		r.data = &c.Events[0].Data[0]
	}
	return r.named.Apply(shard, upTo, changes)
}
