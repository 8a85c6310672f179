package journal

import (
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Pebble takes the memory of its memtables from the block cache. When they have grown to their full size, blocks must still be cached.
func TestMemtablesLeaveTheCache(t *testing.T) {
	s, err := OpenStore(Options{Dir: "data", FS: vfs.NewMem(), MemTableBytes: 1 << 20, CacheBytes: 1 << 20, ReserveBytes: -1, NoCompactions: true})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	key := func(n int) []byte { return nodeKey(fmt.Sprint("test", n)) }
	for n := range 400 {
		if err := s.db.Set(key(n), make([]byte, 10<<10), pebble.NoSync); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.db.Flush(); err != nil {
		t.Fatal(err)
	}
	misses := func() int64 {
		before := s.db.Metrics().BlockCache.Misses
		_, closer, err := s.db.Get(key(7))
		if err != nil {
			t.Fatal(err)
		}
		closer.Close()
		return s.db.Metrics().BlockCache.Misses - before
	}
	if first, second := misses(), misses(); first == 0 || second >= first {
		t.Errorf("%d blocks were read from files for a key, and %d for the same key again", first, second)
	}
}
