package journal_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

// canary is text that tables do not compress.
func canary(rng *rand.Rand) []byte {
	b := make([]byte, 24)
	for i := range b {
		b[i] = byte(rng.IntN(256))
	}
	return b
}

// holders lists the files below dir that contain one of the canaries.
func holders(t *testing.T, fs vfs.FS, dir string, canaries [][]byte) (out []string) {
	t.Helper()
	names, err := fs.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range names {
		path := fs.PathJoin(dir, n)
		st, err := fs.Stat(path)
		if err != nil {
			continue // deleted meanwhile
		}
		if st.IsDir() {
			out = append(out, holders(t, fs, path, canaries)...)
			continue
		}
		f, err := fs.Open(path)
		if err != nil {
			continue
		}
		all, err := io.ReadAll(f)
		if err := errors.Join(err, f.Close()); err != nil {
			t.Fatal(err)
		}
		for i, c := range canaries {
			if bytes.Contains(all, c) {
				out = append(out, fmt.Sprintf("%s holds canary %d", path, i))
			}
		}
	}
	return out
}

// eventsWith returns a batch that stores the text in every part of a conversation.
func eventsWith(h *journaltest.Host, e id.Ref, version uint64, text []byte) *journal.Batch {
	b := event(h, e, version)
	b.Events[0].Data = text
	b.Rows = []journal.Row{{Sub: journal.SubRows, Value: text}, {Sub: journal.SubSessions, Rest: []byte{1}, Value: text}}
	b.Effects = []journal.Effect{{Seq: version + 1, Data: text}}
	b.Keys = []journal.ClientKey{{Sender: id.ID{1}, Key: id.ID{byte(version)}, Answer: text}}
	b.Received = []journal.Received{{Source: conv(9), Seq: version, Answer: text}}
	return b
}

// erased returns a batch that removes all of it.
func erased(h *journaltest.Host, e id.Ref, version uint64) *journal.Batch {
	b := &journal.Batch{Shard: shard7, Entity: e, Epoch: h.Term(shard7), Version: version,
		Rows: []journal.Row{{Sub: journal.SubRows, Delete: true}, {Sub: journal.SubSessions, Rest: []byte{1}, Delete: true}}}
	for v := range version {
		b.Erased = append(b.Erased, journal.Event{Seq: v + 1, Pub: v + 1, Data: []byte("gone")})
		b.Finished = append(b.Finished, journal.EffectRef{Entity: e, Seq: v + 1})
		b.Expire = append(b.Expire, journal.ExpiredKey{Entity: e, Sender: id.ID{1}, Key: id.ID{byte(v)}},
			journal.ExpiredKey{Entity: e, Received: true, Source: conv(9), Seq: v})
	}
	return b
}

// After an erasure and its purge, no file in the data folder contains the erased text, and all other data is still there.
func TestErasedTextIsInNoFile(t *testing.T) {
	fs := vfs.NewMem()
	h := journaltest.OpenOn(t, fs, nil)
	rng := rand.New(rand.NewPCG(1, 1))
	var gone, kept [][]byte
	const count = 20
	for v := range uint64(count) {
		gone, kept = append(gone, canary(rng)), append(kept, canary(rng))
		journaltest.Commit(t, h, eventsWith(h, conv(1), v, gone[v]))
		journaltest.Commit(t, h, eventsWith(h, conv(2), v, kept[v]))
	}
	hash, _, err := h.PutFile(shard7, conv(1).ID, bytes.NewReader(gone[0]), 0)
	if err != nil {
		t.Fatal(err)
	}
	if err := h.Close(); err != nil { // some of it is in tables
		t.Fatal(err)
	}
	h = journaltest.OpenOn(t, fs, nil)
	more := canary(rng)
	journaltest.Commit(t, h, eventsWith(h, conv(1), count, more)) // and some in the write-ahead log
	gone = append(gone, more)
	found := strings.Join(holders(t, fs, journaltest.Dir, gone), "\n")
	for _, kind := range []string{".sst holds canary 3", ".log holds canary 20", "/files/7/"} {
		if !strings.Contains(found, kind) {
			t.Errorf("before the erasure no %s: this test proves nothing\n%s", kind, found)
		}
	}
	r := journaltest.Commit(t, h, erased(h, conv(1), count+1))
	if r.Outcome != journal.Applied {
		t.Fatalf("erasure: %+v", r)
	}
	if err := h.RemoveFile(shard7, conv(1).ID, hash); err != nil {
		t.Fatal(err)
	}
	if err := h.Store.Purge(t.Context(), shard7, r.Index); !errors.Is(err, journal.ErrStillLogged) {
		t.Errorf("purged under a log that is whole: %v", err)
	}
	if err := h.Purge(t.Context(), shard7, r.Index+1); !errors.Is(err, journal.ErrUnavailable) {
		t.Errorf("purged up to what is not there: %v", err)
	}
	if err := h.Purge(t.Context(), shard7, r.Index); err != nil {
		t.Fatal(err)
	}
	if found := holders(t, fs, journaltest.Dir, gone); len(found) > 0 {
		t.Errorf("after the purge:\n%s", strings.Join(found, "\n"))
	}
	if index, err := h.Purged(shard7); err != nil || index != r.Index {
		t.Errorf("receipt says %d: %v", index, err)
	}
	l, err := h.Load(shard7, conv(1), none)
	if err != nil || l.Version != count+1 || len(l.Events) != count+1 || string(l.Events[3].Data) != "gone" || len(l.Rows)+len(l.Effects)+len(l.Keys)+len(l.Received) > 0 {
		t.Errorf("the erased conversation: %+v, %v", l, err)
	}
	pubs, err := h.EventsByPub(shard7, conv(1), 5, 3)
	if err != nil || len(pubs) != 3 || pubs[0].Seq != 5 {
		t.Errorf("its public numbers: %+v, %v", pubs, err)
	}
	if l, err := h.Load(shard7, conv(2), none); err != nil || len(l.Events) != count || !bytes.Equal(l.Events[7].Data, kept[7]) || len(l.Keys) != count {
		t.Errorf("the other conversation: %+v, %v", l, err)
	}
	if r := journaltest.Commit(t, h, event(h, conv(1), count+1)); r.Outcome != journal.Applied {
		t.Errorf("the next batch: %+v", r)
	}
	if err := h.Close(); err != nil {
		t.Fatal(err)
	}
	h = journaltest.OpenOn(t, fs, nil)
	if index, err := h.Purged(shard7); err != nil || index != r.Index {
		t.Errorf("receipt says %d after a restart: %v", index, err)
	}
}

// A replica that is replaced by a snapshot leaves its old rows in files that other shards use. A purge removes them there,
// too.
func TestExcisedTextIsInNoFile(t *testing.T) {
	rng := rand.New(rand.NewPCG(2, 2))
	a, snap := origin(t, nil)
	fs := vfs.NewMem()
	b := openStore(t, fs, nil)
	var gone, kept [][]byte
	for shard := uint16(6); shard < 9; shard++ {
		text := canary(rng)
		payload, err := journal.EncodeBatch(&journal.Batch{Shard: shard, Entity: conv(1), Epoch: 5, Rows: []journal.Row{{Sub: journal.SubRows, Value: text}}})
		if err != nil {
			t.Fatal(err)
		}
		e := journal.LogEntry{Index: 11, Term: 5, Payload: payload}
		if err := b.Write([]journal.LogWrite{{Shard: shard, Entries: []journal.LogEntry{e}}}, true); err != nil {
			t.Fatal(err)
		}
		if _, err := b.Apply([]journal.Committed{{Shard: shard, Entry: e}}); err != nil {
			t.Fatal(err)
		}
		if shard == shard7 {
			gone = append(gone, text)
		} else {
			kept = append(kept, text)
		}
	}
	if err := b.Close(); err != nil {
		t.Fatal(err)
	}
	edit(t, fs, func(db *pebble.DB) error { // all of it in one table of the lowest level
		return db.Compact(t.Context(), []byte{0}, []byte{0xff}, false)
	})
	b = openStore(t, fs, nil)
	if err := b.Install(shard7, 1, journal.HardState{Term: 6}, bytes.NewReader(snap)); err != nil {
		t.Fatal(err)
	}
	if len(holders(t, fs, journaltest.Dir+"/db", gone)) == 0 {
		t.Error("the old files are gone already: this test proves nothing")
	}
	if n, err := journal.VirtualTables(b); err != nil || n == 0 {
		t.Errorf("%d tables are parts of files: %v", n, err)
	}
	if err := journal.RewriteVirtual(t.Context(), b); err != nil {
		t.Error(err)
	}
	if n, err := journal.VirtualTables(b); err != nil || n != 0 {
		t.Errorf("%d tables are parts of files, rewritten: %v", n, err)
	}
	for _, h := range holders(t, fs, journaltest.Dir, gone) {
		if strings.Contains(h, ".sst") {
			t.Errorf("rewritten: %s", h)
		}
	}
	if err := b.Purge(t.Context(), shard7, 50); err != nil {
		t.Fatal(err)
	}
	if found := holders(t, fs, journaltest.Dir, gone); len(found) > 0 {
		t.Errorf("after the purge:\n%s", strings.Join(found, "\n"))
	}
	for i, shard := range []uint16{6, 8} {
		if l, err := b.Load(shard, conv(1), none); err != nil || len(l.Rows) != 1 || !bytes.Equal(l.Rows[0].Value, kept[i]) {
			t.Errorf("shard %d: %+v, %v", shard, l, err)
		}
	}
	_, want, _ := a.Scrub(shard7)
	if _, got, err := b.Scrub(shard7); err != nil || got != want {
		t.Errorf("the range is another: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	pinned, err := b.Snapshot(shard7)
	if err != nil {
		t.Fatal(err)
	}
	cancel()
	if err := b.Purge(ctx, shard7, 50); !errors.Is(err, context.Canceled) {
		t.Errorf("with a call that was given up: %v", err)
	}
	if err := pinned.Close(); err != nil {
		t.Fatal(err)
	}
}

// Pebble has no event for some of the moments at which a table stops being an unused file, as when a snapshot is installed meanwhile.
func TestPurgeEndsWithoutAnEventOfPebble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := vfs.NewMem()
		h := journaltest.OpenOn(t, fs, nil)
		r := journaltest.Commit(t, h, event(h, conv(1), 0))
		unused := fs.PathJoin(journaltest.Dir, "db", "999999.sst")
		f, err := fs.Create(unused, vfs.WriteCategoryUnspecified)
		if err != nil || f.Close() != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		purged := make(chan error, 1)
		go func() { purged <- h.Purge(ctx, shard7, r.Index) }()
		time.Sleep(10 * time.Second)
		if len(purged) > 0 {
			t.Fatalf("the purge has not waited for the file: %v", <-purged)
		}
		if err := errors.Join(fs.Remove(unused), <-purged); err != nil {
			t.Fatal(err)
		}
	})
}

// A batch of the shard has the replaced rows of another entity purged. Before cluster version 4 it does not name the entity.
func TestPurgeBatch(t *testing.T) {
	for version, want := range map[uint32]id.Ref{3: {Kind: id.Shard}, 4: conv(1)} {
		fs := vfs.NewMem()
		h := journaltest.OpenOn(t, fs, nil)
		text := [][]byte{canary(rand.New(rand.NewPCG(3, 3)))}
		for v, value := range [][]byte{text[0], nil} { // each is in a table of its own
			b := event(h, conv(1), uint64(v))
			b.Rows = []journal.Row{{Sub: journal.SubRows, Value: value}}
			journaltest.Commit(t, h, b)
			if err := h.Close(); err != nil {
				t.Fatal(err)
			}
			h = journaltest.OpenOn(t, fs, nil)
		}
		r := journaltest.Commit(t, h, journal.PurgeBatch(shard7, h.Term(shard7), conv(1), version, false))
		if all, err := h.Erasures(shard7); err != nil || len(all) != 1 || all[0].Entity != want {
			t.Errorf("version %d: %+v, %v", version, all, err)
		}
		if err := h.Purge(t.Context(), shard7, r.Index); err != nil {
			t.Fatal(err)
		}
		if found := holders(t, fs, journaltest.Dir, text); len(found) > 0 {
			t.Errorf("version %d: %v", version, found)
		}
	}
}
