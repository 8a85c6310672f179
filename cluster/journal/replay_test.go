package journal_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/internal/testlevel"
)

// proposeAll sends the batches of one conversation without waiting in between, and then waits for all.
func proposeAll(t *testing.T, h *journaltest.Host, count, size int) {
	t.Helper()
	ends := make(chan struct{}, count)
	inFlight := 0
	for v := range uint64(count) {
		b := event(h, conv(1), v)
		b.Events[0].Data = append(b.Events[0].Data, make([]byte, size)...)
		for {
			err := h.Propose(journal.Proposal{Batch: b, Done: func(r journal.Result) {
				if r.Outcome != journal.Applied {
					t.Errorf("version %d: %+v", v, r)
				}
				ends <- struct{}{}
			}})
			if err == nil {
				break
			}
			if inFlight == 0 {
				t.Fatalf("version %d: %v with nothing in flight", v, err)
			}
			<-ends // busy: wait until one has ended
			inFlight--
		}
		inFlight++
	}
	for range inFlight {
		<-ends
	}
}

// The state is written without a sync. After a power loss it is restored from the log with the same hash.
func TestReplayLeadsToTheSameState(t *testing.T) {
	fs := vfs.NewCrashableMem()
	h := journaltest.OpenOn(t, fs, nil)
	const count = 100
	proposeAll(t, h, count, 0)
	clone := fs.CrashClone(vfs.CrashCloneCfg{})
	h.Close()
	s := openStore(t, clone, nil)
	if g := s.Group(shard7); g.Applied == g.Last {
		t.Error("nothing is to be replayed: the state was synced, this test proves nothing")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	again, err := journaltest.NewHost(journaltest.Options(clone), journal.Watcher{})
	if err != nil {
		t.Fatal(err)
	}
	again.Close() // never started, so it wrote no entry
	was, is := h.Group(shard7), again.Group(shard7)
	if is.Applied != was.Applied || is.AppliedTerm != was.AppliedTerm || is.Hash != was.Hash || is.Applied != 11+count {
		t.Errorf("replayed to %+v, was %+v", is, was)
	}
}

// A long log is truncated by entries and by bytes, and the rest still opens.
func TestLogIsTruncated(t *testing.T) {
	tests := []struct {
		name             string
		count, size      int
		minKept, maxKept int
	}{
		{"short", 1000, 0, 1001, 1001},
		{"by entries", 4000, 0, 2000, 2600},
		{"by bytes", 80, 100 << 10, 20, 60},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			fs := vfs.NewMem()
			h := journaltest.OpenOn(t, fs, nil)
			proposeAll(t, h, tt.count-1, tt.size)
			journaltest.Commit(t, h, event(h, conv(1), uint64(tt.count-1))) // a cut rides on the round behind
			h.Close()
			var first, last uint64
			kept := 0
			edit(t, fs, func(db *pebble.DB) error {
				it, err := db.NewIter(&pebble.IterOptions{LowerBound: []byte("L\x00\x07"), UpperBound: []byte("L\x00\x08")})
				if err != nil {
					return err
				}
				for valid := it.First(); valid; valid = it.Next() {
					var n uint64
					for _, b := range it.Key()[3:] {
						n = n<<8 | uint64(b)
					}
					if kept++; first == 0 {
						first = n
					}
					last = n
				}
				return it.Close()
			})
			if kept < tt.minKept || kept > tt.maxKept || last != uint64(11+tt.count) || int(last-first)+1 != kept {
				t.Errorf("kept %d entries, %d to %d, want %d to %d of them", kept, first, last, tt.minKept, tt.maxKept)
			}
			h = journaltest.OpenOn(t, fs, nil)
			l, err := h.Load(shard7, conv(1), none)
			if err != nil || l.Version != uint64(tt.count) || len(l.Events) != tt.count {
				t.Errorf("after it: %v, version %d, %d events", err, l.Version, len(l.Events))
			}
			if r := journaltest.Commit(t, h, event(h, conv(1), uint64(tt.count))); r.Outcome != journal.Applied {
				t.Errorf("after it: %+v", r)
			}
		})
	}
}

// A damaged bit anywhere in a closed folder is refused, found by a read, or has no effect.
func TestDecayInAClosedFolderIsFound(t *testing.T) {
	fs := vfs.NewMem()
	h := journaltest.OpenOn(t, fs, nil)
	const count = 20
	for v := range uint64(count) {
		journaltest.Commit(t, h, event(h, conv(1), v))
	}
	h.Close()
	names, err := fs.List(journaltest.Dir + "/db")
	if err != nil {
		t.Fatal(err)
	}
	step, found := int64(397), 0
	if testlevel.Race {
		step = 1997
	}
	for _, n := range names {
		name := journaltest.Dir + "/db/" + n
		for at := int64(0); at < fileSize(t, fs, name); at += step {
			damaged := vfs.NewMem()
			if _, err := vfs.Clone(fs, damaged, journaltest.Dir, journaltest.Dir); err != nil {
				t.Fatal(err)
			}
			flip(t, damaged, name, at)
			if err := intact(damaged, count); err != nil {
				if found++; !errors.Is(err, journal.ErrCorrupt) {
					t.Errorf("%s, byte %d: %v", n, at, err)
				}
			}
		}
	}
	t.Logf("%d of the flips did harm, each found", found)
}

// After kill -9 all data is in the write-ahead log. Each chunk there contains the offset that was synced before it, so damage
// below that offset is detected. Pebble wakes the writer of a round before it stores the new offset, and the next chunk may
// still contain the older one. Damage in the last two rounds can therefore look like an interrupted write. After the first
// block that offset is too low, and it takes two more rounds to prove a sync.
func TestDecayAfterKillIsFoundUpToTheLastRounds(t *testing.T) {
	t.Run("first block", func(t *testing.T) { decayAfterKill(t, 0, 2) })
	t.Run("later block", func(t *testing.T) { decayAfterKill(t, 40<<10, 4) })
}

// decayAfterKill flips bits in the rounds that follow an event of the given size. Only the last rounds may be lost without an error.
func decayAfterKill(t *testing.T, before int, last shortError) {
	fs := vfs.NewCrashableMem()
	h := journaltest.OpenOn(t, fs, nil)
	first := event(h, conv(2), 0)
	first.Events[0].Data = append(first.Events[0].Data, make([]byte, before)...)
	journaltest.Commit(t, h, first)
	const count = 20
	for v := range uint64(count) {
		journaltest.Commit(t, h, event(h, conv(1), v))
	}
	clone := fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 100, RNG: rand.New(rand.NewPCG(1, 1))})
	h.Close()
	name := walName(t, clone)
	step, found := int64(79), 0
	if testlevel.Race {
		step = 599
	}
	for at := int64(before); at < fileSize(t, clone, name); at += step {
		damaged := vfs.NewMem()
		if _, err := vfs.Clone(clone, damaged, journaltest.Dir, journaltest.Dir); err != nil {
			t.Fatal(err)
		}
		flip(t, damaged, name, at)
		err := intact(damaged, count)
		var short shortError
		switch {
		case errors.Is(err, journal.ErrCorrupt):
			found++
		case errors.As(err, &short) && short >= count-last:
		case err != nil:
			t.Errorf("byte %d: %v", at, err)
		}
	}
	if found == 0 {
		t.Error("no flip was found")
	}
	t.Logf("%d flips found", found)
}

// A shortError reports that a conversation opened at a lower version than expected.
type shortError uint64

func (v shortError) Error() string { return fmt.Sprintf("opened at version %d", uint64(v)) }

// intact opens the folder and reads all data of the conversation.
func intact(fs vfs.FS, count uint64) error {
	o := journaltest.Options(fs)
	o.Fatal = func(error) {} // the read that found the damage also returns it
	h, err := journaltest.NewHost(o, journal.Watcher{})
	if err != nil {
		return errors.Join(journal.ErrCorrupt, err) // refused, with any message
	}
	defer h.Close()
	l, err := h.Load(shard7, conv(1), none)
	if err != nil {
		return err
	}
	if l.Version != count {
		return shortError(l.Version)
	}
	return eventsWhole(l)
}

func eventsWhole(l journal.Loaded) error {
	for n, ev := range l.Events {
		if string(ev.Data) != fmt.Sprintf("event %d", n+1) {
			return fmt.Errorf("event %d is %+v", n+1, ev)
		}
	}
	if uint64(len(l.Events)) != l.Version {
		return fmt.Errorf("%d events", len(l.Events))
	}
	return nil
}

func fileSize(t *testing.T, fs vfs.FS, name string) int64 {
	t.Helper()
	st, err := fs.Stat(name)
	if err != nil {
		t.Fatal(err)
	}
	return st.Size()
}

func flip(t *testing.T, fs vfs.FS, name string, at int64) {
	t.Helper()
	f, err := fs.OpenReadWrite(name, vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	var b [1]byte
	if _, err := f.ReadAt(b[:], at); err != nil {
		t.Fatal(err)
	}
	b[0] ^= 0x10
	if _, err := f.WriteAt(b[:], at); err != nil {
		t.Fatal(err)
	}
}

func walName(t *testing.T, fs vfs.FS) string {
	t.Helper()
	names, err := fs.List(journaltest.Dir + "/db")
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(names)
	for _, n := range slices.Backward(names) {
		if strings.HasSuffix(n, ".log") {
			return journaltest.Dir + "/db/" + n
		}
	}
	t.Fatal("no write-ahead log")
	return ""
}
