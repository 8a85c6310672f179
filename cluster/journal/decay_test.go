package journal_test

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/internal/testlevel"
)

// A damaged bit anywhere in the database has one of three effects: the store does not open, a read reports the damage and
// closes the store, or all data is correct. Log entries, state, snapshots and scrubs never return changed data.
func TestDecayIsNeverServed(t *testing.T) {
	fs := vfs.NewMem()
	s := openStore(t, fs, nil)
	var entries []journal.LogEntry
	for n := range uint64(12) {
		entries = append(entries, entry(t, 11+n, 5, n))
	}
	put(t, s, entries[:8]...)
	if err := s.Write([]journal.LogWrite{{Shard: shard7, Entries: entries[8:]}}, true); err != nil {
		t.Fatal(err)
	}
	want := stream(t, s)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	names, err := fs.List(journaltest.Dir + "/db")
	if err != nil {
		t.Fatal(err)
	}
	step, found, fine := int64(211), 0, 0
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
			switch err := serves(damaged, entries, want); {
			case err == nil:
				fine++
			case errors.Is(err, journal.ErrCorrupt):
				found++
			default:
				t.Errorf("%s, byte %d: %v", n, at, err)
			}
		}
	}
	if found == 0 {
		t.Error("no flip did harm: this test proves nothing")
	}
	t.Logf("%d flips found, %d harmless", found, fine)
}

// serves opens a store and reads all of its data.
func serves(fs vfs.FS, entries []journal.LogEntry, want []byte) (err error) {
	o := journaltest.Options(fs)
	var told error
	o.Fatal = func(err error) { told = err } // the read that found the damage also returns it
	s, err := journal.OpenStore(o)
	if err != nil {
		return errors.Join(journal.ErrCorrupt, err) // refused, with any message
	}
	defer func() {
		if told != nil {
			err = errors.Join(journal.ErrCorrupt, err) // the store has ended
		}
		s.Close()
	}()
	got, err := s.Entries(shard7, 11, 11+uint64(len(entries)), 0)
	if err != nil {
		return err
	}
	for i, e := range got {
		if e.Term != entries[i].Term || !bytes.Equal(e.Payload, entries[i].Payload) {
			return fmt.Errorf("entry %d was served changed", e.Index)
		}
		if term, err := s.Term(shard7, e.Index); err != nil || term != e.Term {
			return fmt.Errorf("term %d: %w", term, err)
		}
	}
	snap, err := s.Snapshot(shard7)
	if err != nil {
		return err
	}
	defer snap.Close()
	var b bytes.Buffer
	if _, err := snap.WriteTo(&b); err != nil {
		return err
	}
	if !bytes.Equal(b.Bytes(), want) {
		return errors.New("a snapshot was served changed")
	}
	_, _, err = s.Scrub(shard7)
	return err
}

// A log entry whose bytes were changed before they were stored is detected, although its table is undamaged.
func TestChangedEntryIsNeverServed(t *testing.T) {
	places := []int{0, 1, 9, 10, 14, 20}
	if testlevel.Race {
		places = []int{1, 20}
	}
	for _, at := range places {
		fs := vfs.NewMem()
		s := openStore(t, fs, nil)
		if err := s.Write([]journal.LogWrite{{Shard: shard7, Entries: []journal.LogEntry{entry(t, 11, 5, 0), entry(t, 12, 5, 1)}}}, true); err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		key := []byte("L\x00\x07\x00\x00\x00\x00\x00\x00\x00\x0b")
		edit(t, fs, func(db *pebble.DB) error {
			v, closer, err := db.Get(key)
			if err != nil {
				return err
			}
			v = bytes.Clone(v)
			v[at] ^= 1
			return errors.Join(closer.Close(), db.Set(key, v, pebble.Sync))
		})
		var told error
		s = openStore(t, fs, func(o *journal.Options) { o.Fatal = func(err error) { told = err } })
		if _, err := s.Entries(shard7, 11, 13, 0); !errors.Is(err, journal.ErrCorrupt) || !errors.Is(told, journal.ErrCorrupt) {
			t.Errorf("byte %d: %v, told %v", at, err, told)
		}
	}
}
