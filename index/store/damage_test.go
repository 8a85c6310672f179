package store_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/index/store"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// withFlippedBit returns a disk with a store that has one wrong bit in the middle of its table.
func withFlippedBit(t *testing.T) *vfs.MemFS {
	fs := vfs.NewCrashableMem()
	s := open(t, fs, "1")
	random := rand.New(rand.NewPCG(1, 1))
	write(t, s, func(b *store.Batch) {
		for n := range 5000 {
			b.Set(fmt.Appendf(nil, "a%05d", n), fmt.Append(nil, random.Uint64()))
		}
	})
	check(t, s.Close())
	check(t, open(t, fs, "1").Close()) // this writes the table
	names, err := fs.List("index")
	check(t, err)
	for _, name := range names {
		if !strings.HasSuffix(name, ".sst") {
			continue
		}
		f, err := fs.OpenReadWrite(fs.PathJoin("index", name), vfs.WriteCategoryUnspecified)
		check(t, err)
		table, err := io.ReadAll(f)
		check(t, err)
		table[len(table)/2] ^= 1
		_, err = f.WriteAt(table, 0)
		check(t, err)
		check(t, f.Close())
	}
	return fs
}

func TestAFlippedBitEmptiesTheStore(t *testing.T) {
	for name, find := range map[string]func(*testing.T, *store.Store){
		"found by a scan": func(t *testing.T, s *store.Store) {
			for _, err := range s.Prefix([]byte("a")) {
				if err != nil {
					return
				}
			}
			t.Fatal("the scan has no error")
		},
		"found by a compaction": func(t *testing.T, s *store.Store) {
			for range 4 { // each batch is flushed to a table that overlaps the damaged one
				write(t, s, func(b *store.Batch) {
					b.Set([]byte("a0"), make([]byte, 3<<20))
					b.Set([]byte("a9"), nil)
				})
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			fs := withFlippedBit(t)
			s := open(t, fs, "1")
			find(t, s)
			<-s.Damaged()
			crashed := fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 100, RNG: rand.New(rand.NewPCG(1, 1))})
			check(t, s.Close())
			for after, disk := range map[string]vfs.FS{"a stop": fs, "a crash": crashed} {
				s := open(t, disk, "1")
				if left := keys(t, s, "a"); left != "" {
					t.Errorf("after %s the store has %d bytes", after, len(left))
				}
				check(t, s.Close())
			}
		})
	}
}
