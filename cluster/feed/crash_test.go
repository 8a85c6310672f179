package feed

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/event"
	"parley/engine/id"
)

// follower is the log of a node that leads no shard. The test applies its entries.
type follower struct{ *journal.Store }

func (follower) Term(uint16) uint64             { return 0 }
func (follower) Propose(journal.Proposal) error { return journal.ErrNotLeader }

// A crash may lose state that an index has already read. The index waits until the entries are applied again, and gets none of them twice.
func TestIndexThatIsAheadAfterACrashContinues(t *testing.T) {
	w := newWords(t)
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t, fs: vfs.NewCrashableMem(), versions: map[id.Ref]uint64{}}
		r.version.Store(Version)
		r.open(with(w))
		r.write(shard7, conv(1), "a")
		r.write(shard7, conv(1), "b")
		disk := r.fs.CrashClone(vfs.CrashCloneCfg{})
		r.settle()
		r.close()
		w.done()

		s, err := journal.OpenStore(journaltest.Options(disk))
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		g := s.Group(shard7)
		if cursor, _ := w.Cursor(shard7); cursor <= g.Applied {
			t.Fatalf("the cursor %d is not ahead of the state at %d", cursor, g.Applied)
		}
		if r.f, err = New(Options{Log: follower{s}, Now: time.Now}); err != nil {
			t.Fatal(err)
		}
		with(w)(r)
		r.f.Start()
		defer r.f.Close()
		data, _ := (&event.Envelope{Seq: 3, Key: []byte("c")}).MarshalVT()
		payload, _ := journal.EncodeBatch(&journal.Batch{Entity: conv(1), Epoch: g.Hard.Term, Version: 2, Events: []journal.Event{{Seq: 3, Data: data}}})
		next := journal.LogEntry{Index: g.Last + 1, Term: g.Hard.Term, Payload: payload}
		if err := s.Write([]journal.LogWrite{{Shard: shard7, Entries: []journal.LogEntry{next}}}, true); err != nil {
			t.Fatal(err)
		}
		entries, err := s.Entries(shard7, g.Applied+1, next.Index+1, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range entries {
			r.settle()
			if _, err := s.Apply([]journal.Committed{{Shard: shard7, Entry: e}}); err != nil {
				t.Fatal(err)
			}
		}
		r.settle()
		r.want("texts", w.of(shard7), "a", "b", "c")
		r.want("resets", w.done())
	})
}
