package journal_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/journal/journaltest"
	"parley/engine/id"
)

func TestAFolderKeepsItsNumberOfShards(t *testing.T) {
	for _, tt := range []struct {
		name   string
		given  uint16
		newest int
		want   uint16
	}{
		{"the default", 0, 0, id.DefaultShards},
		{"the fewest", id.MinShards, 0, id.MinShards},
		{"the most", id.MaxShards, 0, id.MaxShards},
		{"cluster version 3", 0, 3, id.MaxShards},
	} {
		t.Run(tt.name, func(t *testing.T) {
			o := journaltest.Options(vfs.NewMem())
			o.Newest = tt.newest
			for _, o.Shards = range []uint16{tt.given, 0, tt.want} {
				s, err := journal.OpenStore(o)
				if err != nil {
					t.Fatal(err)
				}
				if s.Shards() != tt.want || s.Group(tt.want-1).State != journal.Held || s.Group(tt.want).State == journal.Held {
					t.Errorf("opened with %d: %d shards, want exactly %d that are held", o.Shards, s.Shards(), tt.want)
				}
				if err := s.Close(); err != nil {
					t.Fatal(err)
				}
			}
			o.Shards = 7
			if _, err := journal.OpenStore(o); !errors.Is(err, journal.ErrForeign) || !strings.Contains(err.Error(), fmt.Sprintf("with %d shards, not 7", tt.want)) {
				t.Errorf("opened with another number: %v", err)
			}
		})
	}
	for _, n := range []uint16{id.MinShards - 1, id.MaxShards + 1} {
		if err := (&journal.Options{Dir: "x", Shards: n}).Validate(); err == nil {
			t.Errorf("%d shards are accepted", n)
		}
	}
}

func TestAnInterruptedCreationDoesNotDecideTheIdentity(t *testing.T) {
	fs := vfs.NewMem()
	journaltest.OpenOn(t, fs, nil).Close()
	write(t, fs, "/parley/PARLEY", "parley data folder\nformat 2\nstate creating\n")
	o := journaltest.Options(fs)
	o.Cluster, o.Node, o.Key = id.ID{1}, id.ID{2}, [32]byte{3}
	s, err := journal.OpenStore(o)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if s.NodeID() != o.Node || s.ClusterKey() != o.Key || s.Group(0).State == journal.Held {
		t.Errorf("the joining node is %s, and its shard 0 is %v", s.NodeID(), s.Group(0).State)
	}
}
