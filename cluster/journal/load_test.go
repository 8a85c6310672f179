package journal_test

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
)

// restarted returns a store with three events of conv(1), of which it has nothing in memory.
func restarted(t *testing.T) *journal.Store {
	t.Helper()
	disk := vfs.NewMem()
	s := openStore(t, disk, nil)
	put(t, s, entry(t, 11, 5, 0), entry(t, 12, 5, 1), entry(t, 13, 5, 2))
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	return openStore(t, disk, nil)
}

// The version is that of the last event, wherever the head row ends. The next batch is compared with the same version.
func TestLoadFindsTheVersion(t *testing.T) {
	for head, events := range []int{3, 2, 1, 0, 0} {
		s := restarted(t)
		l, err := s.Load(shard7, conv(1), func([]journal.Row) uint64 { return uint64(head) })
		if err != nil || l.Version != 3 || len(l.Events) != events {
			t.Errorf("head %d: version %d with %d events: %v", head, l.Version, len(l.Events), err)
		}
		got := put(t, s, entry(t, 14, 5, 2), entry(t, 15, 5, 3))
		if got[0] != journal.Refused || got[1] != journal.Applied {
			t.Errorf("head %d: outcomes %v", head, got)
		}
	}
}

// Load must not leave an outdated version for the applier.
func TestABatchDuringALoad(t *testing.T) {
	s := restarted(t)
	_, err := s.Load(shard7, conv(1), func([]journal.Row) uint64 {
		put(t, s, entry(t, 14, 5, 3))
		return 0
	})
	if err != nil {
		t.Fatal(err)
	}
	got := put(t, s, entry(t, 15, 5, 3), entry(t, 16, 5, 4))
	if got[0] != journal.Refused || got[1] != journal.Applied {
		t.Errorf("outcomes %v", got)
	}
}
