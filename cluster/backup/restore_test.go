package backup_test

import (
	"io"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/engine/id"
)

// A backup is restored into a folder, which opens as the only node of another cluster.
// Only a backup with id.MaxShards has a format that programs without a choice of the number can read.
func TestARestoredClusterHasTheShardsOfItsBackup(t *testing.T) {
	for shards, format := range map[uint16]int{19: 3, id.MaxShards: 1} {
		fs := vfs.NewMem()
		w, m := write(t, fs, originWith(t, shards))
		must(t, w.Finish(m))
		r, err := restore(t, fs, w.Dir(), target(fs))
		must(t, err)
		s, err := journal.OpenStore(journal.Options{Dir: "data", FS: fs})
		must(t, err)
		if s.Shards() != shards || r.Manifest.Format != format {
			t.Errorf("%d shards from format %d, want %d from format %d", s.Shards(), r.Manifest.Format, shards, format)
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}

func TestRestored(t *testing.T) {
	fs := vfs.NewMem()
	dir, was := whole(t, fs)
	finished := map[string]bool{}
	to := target(fs)
	to.Progress = func(stage string, done, of int) { finished[stage] = done == of }
	r, err := restore(t, fs, dir, to)
	must(t, err)
	if !finished["verify, KB"] || !finished["restore, KB"] || !finished["attachments"] {
		t.Errorf("finished stages: %v", finished)
	}
	s, err := journal.OpenStore(journal.Options{Dir: "data", FS: fs})
	must(t, err)
	defer s.Close()
	if s.ClusterID() == was.ClusterID() || s.NodeID() == was.NodeID() || s.ClusterID() != r.Cluster || s.NodeID() != r.Node || s.ClusterKey() != was.ClusterKey() {
		t.Errorf("restored as node %s of cluster %s, was %s of %s", s.NodeID(), s.ClusterID(), was.NodeID(), was.ClusterID())
	}
	for shard := range was.Shards() {
		x, y := was.Group(shard), s.Group(shard)
		if y.State != journal.Held || y.Replica != 1 || y.Conf != nil || y.Applied != x.Applied || y.Hash != x.Hash {
			t.Errorf("shard %d is %+v, was %+v", shard, y, x)
		}
	}
	l, err := s.Load(shard7, conv, func([]journal.Row) uint64 { return 0 })
	if err != nil || l.Version != 3 || string(l.Events[2].Data) != "message 2" {
		t.Errorf("%+v, %v", l, err)
	}
	f, size, err := s.OpenFile(shard7, conv.ID, hash)
	must(t, err)
	defer f.Close()
	if text, err := io.ReadAll(f); err != nil || string(text) != picture || size != int64(len(picture)) {
		t.Errorf("attachment %q, %v", text, err)
	}
	if names, _ := fs.List("data"); strings.Contains(strings.Join(names, " "), "restoring") {
		t.Errorf("left behind: %v", names)
	}
}
