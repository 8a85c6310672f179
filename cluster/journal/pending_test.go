package journal_test

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"pgregory.net/rapid"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
	"parley/internal/testlevel"
)

// readArgs are the arguments of a random read.
type readArgs struct {
	e  id.Ref
	n  uint64
	at time.Time
}

func results(all ...any) []any { return all }

// stateReaders calls each method of the store that reads the state.
var stateReaders = []struct {
	name string
	read func(*journal.Store, readArgs) []any
}{
	{"Load", func(s *journal.Store, a readArgs) []any { return results(s.Load(shard7, a.e, none)) }},
	{"FindReceived", func(s *journal.Store, a readArgs) []any { return results(s.FindReceived(shard7, a.e, a.e, a.n)) }},
	{"Events", func(s *journal.Store, a readArgs) []any { return results(s.Events(shard7, a.e, a.n, 0)) }},
	{"EventsBefore", func(s *journal.Store, a readArgs) []any { return results(s.EventsBefore(shard7, a.e, 0, 3)) }},
	{"EventsByPub", func(s *journal.Store, a readArgs) []any { return results(s.EventsByPub(shard7, a.e, a.n, 0)) }},
	{"EventsBeforeByPub", func(s *journal.Store, a readArgs) []any { return results(s.EventsBeforeByPub(shard7, a.e, a.n, 0)) }},
	{"Effects", func(s *journal.Store, _ readArgs) []any { return results(s.Effects(shard7)) }},
	{"Sessions", func(s *journal.Store, _ readArgs) []any { return results(s.Sessions(shard7)) }},
	{"ScanRows", func(s *journal.Store, a readArgs) (rows []any) {
		err := s.ScanRows(shard7, a.e.Kind, func(e id.Ref, r journal.Row) bool {
			rows = append(rows, e, r)
			return true
		})
		return append(rows, err)
	}},
	{"Number", func(s *journal.Store, a readArgs) []any {
		return results(s.Number(shard7, []byte{byte(a.e.Kind), a.e.ID[15]}))
	}},
	{"DueWakes", func(s *journal.Store, a readArgs) []any {
		return results(s.DueWakes(shard7, a.at, journal.DueWake{}, 0))
	}},
	{"NextWake", func(s *journal.Store, _ readArgs) []any { return results(s.NextWake(shard7)) }},
	{"Expired", func(s *journal.Store, a readArgs) []any { return results(s.Expired(shard7, a.at, 0)) }},
	{"Changes", func(s *journal.Store, _ readArgs) []any {
		s.ReleaseChanges(shard7, s.Feed(shard7).Applied)
		return results(s.Changes(shard7, s.Feed(shard7).Floor, 1000))
	}},
	{"View", func(s *journal.Store, a readArgs) (all []any) {
		v, err := s.View(shard7)
		if err != nil {
			return results(err)
		}
		for e, err := range v.Entities(a.e.Kind) {
			all = append(all, e, err, results(v.Events(e, 1, 0)))
		}
		return append(all, v.Index(), v.Close())
	}},
	{"Snapshot", func(s *journal.Store, _ readArgs) []any {
		p, err := s.Snapshot(shard7)
		if err != nil {
			return results(err)
		}
		var b bytes.Buffer
		_, err = p.WriteTo(&b)
		return results(b.Bytes(), err, p.Close())
	}},
	{"Scrub", func(s *journal.Store, _ readArgs) []any { return results(s.Scrub(shard7)) }},
	{"ScrubbedAt", func(s *journal.Store, _ readArgs) []any { return results(s.ScrubbedAt(shard7)) }},
	{"Erasures", func(s *journal.Store, _ readArgs) []any { return results(s.Erasures(shard7)) }},
	{"NamedFiles", func(s *journal.Store, _ readArgs) []any { return results(s.NamedFiles(shard7)) }},
	{"FileNamed", func(s *journal.Store, a readArgs) []any {
		return results(s.FileNamed(shard7, journal.FileRef{Conv: a.e.ID}))
	}},
}

// Two stores get the same batches. One writes its state after each entry, and the other as late as it can. Every reader gets the same
// answer from both, also after power losses and cuts of the log, and their states are equal byte by byte.
func TestPendingChangesAreInvisible(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		late, eager := &model{t: t, fs: vfs.NewCrashableMem()}, &model{t: t, fs: vfs.NewCrashableMem()}
		late.h, eager.h = journaltest.OpenOn(t, late.fs, nil), journaltest.OpenOn(t, eager.fs, nil)
		defer func() { late.h.Close(); eager.h.Close() }()
		commit := func(t *rapid.T, b *journal.Batch) {
			late.commit(t, b, journal.Applied)
			eager.commit(t, b, journal.Applied)
			if err := journal.Flush(eager.h.Store); err != nil {
				t.Fatal(err)
			}
		}
		own := func() *journal.Batch {
			return &journal.Batch{Shard: shard7, Entity: id.Ref{Kind: id.Shard}, Epoch: late.h.Term(shard7)}
		}
		// Each reader is the first one after a change of the entity that it reads.
		changeAndRead := func(t *rapid.T) {
			for _, r := range stateReaders {
				b := late.draw(t)
				commit(t, b)
				args := readArgs{b.Entity, rapid.Uint64Range(0, 8).Draw(t, "n"), drawMoment(t)}
				if got, want := r.read(late.h.Store, args), r.read(eager.h.Store, args); !reflect.DeepEqual(got, want) {
					t.Fatalf("%s\ngot  %+v\nwant %+v", r.name, got, want)
				}
			}
		}
		commit(rt, own()) // both hosts have applied the first entry of their term
		rt.Repeat(map[string]func(*rapid.T){
			"commit": func(t *rapid.T) {
				for range rapid.IntRange(1, 10).Draw(t, "batches") {
					commit(t, late.draw(t))
				}
			},
			"read": changeAndRead,
			"erase": func(t *rapid.T) {
				b := late.draw(t)
				b.Files = []journal.FileMark{{Gone: rapid.Bool().Draw(t, "gone")}}
				if b.Files[0].Gone {
					b.Erased = []journal.Event{{Seq: b.Version, Data: []byte("erased")}}
				}
				commit(t, b)
			},
			"shard": func(t *rapid.T) {
				b := journal.ScrubBatch(shard7, late.h.Term(shard7), drawMoment(t))
				for x, at := range late.answers() {
					if at.Equal(modelStart) {
						b.Expire = append(b.Expire, x)
					}
				}
				commit(t, b)
			},
			"floor": func(t *rapid.T) {
				b := own()
				b.FeedFloor = rapid.Uint64Range(1, late.h.Feed(shard7).Applied+3).Draw(t, "floor")
				commit(t, b)
			},
			"powerLoss": func(t *rapid.T) {
				if g := late.h.Group(shard7); rapid.Bool().Draw(t, "cut") {
					cut := rapid.Uint64Range(g.First, g.Applied).Draw(t, "at")
					if err := late.h.Write([]journal.LogWrite{{Shard: shard7, Cut: cut}}, true); err != nil {
						t.Fatal(err)
					}
				}
				late.reopen(late.fs.CrashClone(vfs.CrashCloneCfg{}))
				eager.reopen(eager.fs)
				commit(t, own())
			},
		})
		changeAndRead(rt)
	})
}

// chat returns the entries of messages as a conversation writes them: each has an event and a client key, moves the wake-up, and completes
// the effect of the one before.
func chat(t testing.TB, first uint64, conversations, messages int) (entries []journal.LogEntry) {
	t.Helper()
	for n := range conversations * messages {
		e, seq := conv(n%conversations), uint64(n/conversations+1)
		entries = append(entries, logged(t, first+uint64(n), 5, &journal.Batch{Shard: shard7, Entity: e, Epoch: 5, Version: seq - 1,
			Events:   []journal.Event{{Seq: seq, Pub: seq, Data: make([]byte, 100)}},
			Keys:     []journal.ClientKey{{Key: id.ID{byte(seq), byte(seq >> 8)}, At: modelStart}},
			Effects:  []journal.Effect{{Seq: seq}},
			Finished: []journal.EffectRef{{Entity: e, Seq: seq - 1}},
			Wake:     journal.Wake{Set: true, Due: modelStart.Add(time.Duration(n) * time.Second)}}))
	}
	return entries
}

func startFeed(t testing.TB, s *journal.Store) {
	t.Helper()
	put(t, s, logged(t, 11, 5, &journal.Batch{Shard: shard7, Entity: id.Ref{Kind: id.Shard}, Epoch: 5, FeedFloor: 1}))
}

// A message needs four keys: its entry, its event, its client key and its key in the feed. Reads of other entities do not add to them.
func TestKeysOfAMessage(t *testing.T) {
	s := openStore(t, vfs.NewMem(), nil)
	startFeed(t, s)
	entries, before := chat(t, 12, 10, 100), journal.Keys(s)
	for _, e := range entries {
		hard := journal.HardState{Term: 5, Commit: e.Index - 1}
		err := s.Write([]journal.LogWrite{{Shard: shard7, Hard: &hard, Entries: []journal.LogEntry{e}, Cut: s.CutDue(shard7, e.Index)}}, false)
		_, applyErr := s.Apply([]journal.Committed{{Shard: shard7, Entry: e}})
		_, loadErr := s.Load(shard7, id.Ref{Kind: id.Contact}, none)
		_, historyErr := s.EventsByPub(shard7, conv(99), 1, 0)
		if err := errors.Join(err, applyErr, loadErr, historyErr); err != nil {
			t.Fatal(err)
		}
	}
	if err := journal.Flush(s); err != nil {
		t.Fatal(err)
	}
	if keys := float64(journal.Keys(s)-before) / float64(len(entries)); keys < 4 || keys > 4.4 {
		t.Errorf("%.2f keys per message, want 4 to 4.4", keys)
	}
}

// A follower decodes the entries that it applies. That allocates nothing but the list of outcomes.
func TestAllocationsOfApply(t *testing.T) {
	s := openStore(t, vfs.NewMem(), nil)
	startFeed(t, s)
	entries, items := chat(t, 12, 10, 200), make([]journal.Committed, 1)
	if n := testing.AllocsPerRun(len(entries)-1, func() {
		items[0], entries = journal.Committed{Shard: shard7, Entry: entries[0]}, entries[1:]
		if out, err := s.Apply(items); err != nil || out[0] != journal.Applied {
			t.Fatal(out, err)
		}
	}); n > 2 && !testlevel.Race { // the detector allocates
		t.Errorf("%.0f allocations per entry, want at most 2", n)
	}
}

// Without any reader, the pending changes stay small, and a crash leaves few entries to be applied again.
func TestPendingChangesAreBounded(t *testing.T) {
	var empty, large []journal.LogEntry
	for n := range uint64(3000) {
		empty = append(empty, journal.LogEntry{Index: 11 + n, Term: 5})
	}
	for n := range uint64(10) {
		b := message(5, n)
		b.Events[0].Data = make([]byte, 250<<10)
		large = append(large, logged(t, 11+n, 5, b))
	}
	for name, entries := range map[string][]journal.LogEntry{"messages": chat(t, 11, 10, 150), "empty": empty, "large": large} {
		t.Run(name, func(t *testing.T) {
			fs := vfs.NewCrashableMem()
			s := openStore(t, fs, nil)
			put(t, s, entries...)
			if n := journal.PendingBytes(s, shard7); n > 450<<10 {
				t.Errorf("the pending changes hold %d bytes", n)
			}
			if err := journal.Sync(s); err != nil {
				t.Fatal(err)
			}
			if g := openStore(t, fs.CrashClone(vfs.CrashCloneCfg{}), nil).Group(shard7); g.Last-g.Applied >= 1024 || g.Applied <= 10 {
				t.Errorf("the state is at %d, the log ends at %d", g.Applied, g.Last)
			}
		})
	}
}

// Two seconds after the last entry, the state is on disk without any further call.
func TestAnIdleStoreWritesItsState(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := vfs.NewCrashableMem()
		put(t, openStore(t, fs, nil), entry(t, 11, 5, 0))
		synctest.Sleep(2 * time.Second)
		if g := openStore(t, fs.CrashClone(vfs.CrashCloneCfg{}), nil).Group(shard7); g.Applied != 11 {
			t.Errorf("the state is at %d, want 11", g.Applied)
		}
	})
}

// Some changes survive a crash as soon as a later write is synced, because others rely on them before the log is applied again.
func TestChangesThatDoNotStayPending(t *testing.T) {
	erases, names := message(5, 1), message(5, 1)
	erases.Erased, names.Files = []journal.Event{{Seq: 1, Pub: 1}}, []journal.FileMark{{}}
	for name, c := range map[string]journal.Committed{
		"erasure":    {Entry: logged(t, 12, 5, erases)},
		"attachment": {Entry: logged(t, 12, 5, names)},
		"members":    {Entry: journal.LogEntry{Index: 12, Term: 5, Type: journal.Change}, Conf: []byte("members")},
	} {
		t.Run(name, func(t *testing.T) {
			fs := vfs.NewCrashableMem()
			s := openStore(t, fs, nil)
			put(t, s, entry(t, 11, 5, 0))
			c.Shard = shard7
			err := s.Write([]journal.LogWrite{{Shard: shard7, Entries: []journal.LogEntry{c.Entry}}}, false)
			_, applyErr := s.Apply([]journal.Committed{c})
			if err := errors.Join(err, applyErr, journal.Sync(s)); err != nil {
				t.Fatal(err)
			}
			if g := openStore(t, fs.CrashClone(vfs.CrashCloneCfg{}), nil).Group(shard7); g.Applied != 12 {
				t.Errorf("the state is at %d, want 12", g.Applied)
			}
		})
	}
}

// The commit index is on disk with a change of members, even if Raft has reported it with an earlier entry.
func TestCommitIndexIsWrittenWithAChangeOfMembers(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openStore(t, fs, nil)
	for _, step := range []struct {
		write journal.LogWrite
		want  uint64
	}{
		{journal.LogWrite{Entries: []journal.LogEntry{{Index: 11, Term: 5, Type: journal.Change}}}, 10},
		{journal.LogWrite{Entries: []journal.LogEntry{entry(t, 12, 5, 0)}, Hard: &journal.HardState{Term: 5, Commit: 11}}, 10},
		{journal.LogWrite{Entries: []journal.LogEntry{{Index: 13, Term: 5, Type: journal.Change}}}, 11},
	} {
		step.write.Shard = shard7
		if err := s.Write([]journal.LogWrite{step.write}, true); err != nil {
			t.Fatal(err)
		}
		if g := openStore(t, fs.CrashClone(vfs.CrashCloneCfg{}), nil).Group(shard7); g.Hard.Commit != step.want {
			t.Errorf("after entry %d the commit index on disk is %d, want %d", g.Last, g.Hard.Commit, step.want)
		}
	}
}

// Pending changes do not reach a state that has replaced theirs, and a recovery includes them.
func TestReplacingAStateWithPendingChanges(t *testing.T) {
	source := openStore(t, vfs.NewMem(), nil)
	put(t, source, chat(t, 11, 1, 5)...)
	var snapshot bytes.Buffer
	p, err := source.Snapshot(shard7)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := p.WriteTo(&snapshot); errors.Join(err, p.Close()) != nil {
		t.Fatal(err)
	}
	tests := []struct {
		name    string
		replace func(*journal.Store) error
		want    string // applied index, and the number of events of conversation 1
	}{
		{"install", func(s *journal.Store) error { return s.Install(shard7, 1, journal.HardState{Term: 5}, &snapshot) }, "15 0"},
		{"leave", func(s *journal.Store) error { return errors.Join(s.Leave(shard7), s.Join(shard7, 2)) }, "0 0"},
		{"recover", func(s *journal.Store) error {
			return s.Recover(journal.Recovery{Groups: []journal.RecoveredGroup{{Shard: shard7, Replica: 2, Term: 9, Conf: []byte("2")}}})
		}, "11 1"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			fs := vfs.NewMem()
			s := openStore(t, fs, nil)
			put(t, s, entry(t, 11, 5, 0))
			if err := errors.Join(tt.replace(s), s.Close()); err != nil {
				t.Fatal(err)
			}
			s = openStore(t, fs, nil)
			events, err := s.Events(shard7, conv(1), 1, 0)
			if got := fmt.Sprint(s.Group(shard7).Applied, len(events)); err != nil || got != tt.want {
				t.Errorf("got %s, want %s: %v", got, tt.want, err)
			}
		})
	}
}

// When the cache of Apply is full, it keeps the versions of entities whose events are pending.
func TestVersionsOfManyEntities(t *testing.T) {
	s := openStore(t, vfs.NewMem(), nil)
	index := uint64(10)
	apply := func(n, version uint64) {
		index++
		b := message(5, version)
		b.Entity.ID = id.ID{byte(n >> 16), byte(n >> 8), byte(n)}
		c := journal.Committed{Shard: shard7, Entry: journal.LogEntry{Index: index, Term: 5, Payload: []byte{0}}, Batch: b}
		if out, err := s.Apply([]journal.Committed{c}); err != nil || out[0] != journal.Applied {
			t.Fatalf("version %d of entity %d: %v, %v", version, n, out, err)
		}
	}
	const cached, group = 1 << 16, 400
	for n := range uint64(cached) {
		apply(n, 0)
	}
	for first := uint64(cached); first < cached+10*group; first += group {
		for n := range uint64(2 * group) {
			apply(first+n%group, n/group)
		}
	}
}

// A synced round makes the earlier rounds durable, even if it has nothing to write itself.
func TestASyncedRoundWithoutKeysSyncs(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openStore(t, fs, nil)
	if err := errors.Join(
		s.Write([]journal.LogWrite{{Shard: shard7, Entries: []journal.LogEntry{entry(t, 11, 5, 0)}}}, false),
		s.Write([]journal.LogWrite{{Shard: shard7, Hard: &journal.HardState{Term: 5, Commit: 11}}}, true),
	); err != nil {
		t.Fatal(err)
	}
	if g := openStore(t, fs.CrashClone(vfs.CrashCloneCfg{}), nil).Group(shard7); g.Last != 11 {
		t.Errorf("the log ends at %d, want 11", g.Last)
	}
}
