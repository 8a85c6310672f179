package pebblepurge_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/internal/freshfs"
	"parley/internal/pebblepurge"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// files returns the content of the database's files by their names.
func files(t *testing.T, fs vfs.FS) map[string][]byte {
	names, err := fs.List("db")
	must(t, err)
	all := map[string][]byte{}
	for _, name := range names {
		if f, err := fs.Open(fs.PathJoin("db", name)); err == nil { // otherwise it was removed meanwhile
			all[name], err = io.ReadAll(f)
			must(t, errors.Join(err, f.Close()))
		}
	}
	return all
}

type quiet struct{ pebble.Logger }

func (quiet) Infof(string, ...any) {}

// Keys are overwritten at random, so that their old values are in all levels, the memtable and the write-ahead log. A purge removes
// all old values of a key and no other value, and leaves most files as they are.
func TestPurge(t *testing.T) {
	const keys, rounds = 40_000, 30
	fs := vfs.NewMem()
	o := &pebble.Options{FS: freshfs.FS{FS: fs}, MemTableSize: 256 << 10, LBaseMaxBytes: 256 << 10, Logger: quiet{pebble.DefaultLogger}}
	p := pebblepurge.New(o, "db", 32<<10)
	db, err := pebble.Open("db", o)
	must(t, err)
	defer db.Close()
	random := rand.NewChaCha8([32]byte{})
	dice, values := rand.New(random), make([][][]byte, keys)
	key := func(n int) []byte { return binary.BigEndian.AppendUint32(nil, uint32(n)) }
	set := func(n int) {
		value := make([]byte, 100)
		_, _ = random.Read(value)
		values[n] = append(values[n], value)
		must(t, db.Set(key(n), value, pebble.NoSync))
	}
	for n := range keys {
		set(n)
	}
	var erased [rounds]int
	for i := range erased {
		erased[i] = dice.IntN(keys)
	}
	var written, total int
	for round, n := range erased {
		for range 100 {
			set(dice.IntN(keys))
		}
		set(erased[round+dice.IntN(rounds-round)])
		set(n)
		switch round % 3 {
		case 1:
			must(t, db.Delete(key(n), pebble.Sync))
		case 2:
			must(t, db.DeleteRange(key(n), key(n+1), pebble.Sync))
		}
		old := values[n]
		if values[n] = nil; round%3 == 0 {
			set(n)
		}
		before := files(t, fs)
		must(t, p.Purge(t.Context(), db, []pebblepurge.Span{{Start: key(n), End: key(n + 1)}}))
		for name, data := range files(t, fs) {
			for i, value := range old {
				if bytes.Contains(data, value) {
					t.Errorf("round %d: %s has value %d of %d", round, name, i, len(old))
				}
			}
			if total += len(data); before[name] == nil {
				written += len(data)
			}
		}
	}
	if written > total/8 {
		t.Errorf("purges have written %d of %d bytes anew", written, total)
	}
	t.Logf("%d of %d bytes", written, total)
	for n, all := range values {
		got, closer, err := db.Get(key(n))
		if len(all) == 0 && errors.Is(err, pebble.ErrNotFound) {
			continue
		}
		must(t, err)
		if len(all) == 0 || !bytes.Equal(got, all[len(all)-1]) {
			t.Errorf("key %d has a wrong value", n)
		}
		must(t, closer.Close())
	}
}
