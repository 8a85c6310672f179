package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/cluster/rebalancer"
	"parley/engine/id"
	"parley/engine/msg/era"
)

// restoringName is the folder within a data folder in which a restore is prepared, so that an interrupted one leaves nothing
// that a node would open.
const restoringName = "restoring"

// Errors of restoring. Their text includes the remedy.
var (
	ErrNotEmpty    = errors.New("backup: the folder is not empty")
	ErrSameCluster = errors.New("backup: the keys belong to the cluster of the backup")
)

// Target is where a backup is restored to.
type Target struct {
	FS       vfs.FS
	Dir      string         // data folder: missing or empty
	Cluster  id.ID          // of the new cluster; zero: random
	Erasures []*era.Erasure // the node repeats them before it serves
	Resume   bool           // as in Note
	Now      func() time.Time
	Rand     io.Reader
	Logger   *slog.Logger // nil: discarded
	Read     func(int64)  // called with the number of bytes read since the last call; each byte of the backup is read twice. nil: nothing is called
}

// Restored is the new node.
type Restored struct {
	Cluster, Node id.ID
	Manifest      *Manifest
}

// Restore creates the data folder of the only node of a new cluster with the contents of the backup. It has its own cluster
// id and node id, and is the only replica of every shard. The whole backup is verified before anything is written, and a
// node can open the folder only when everything is on disk.
//
// Errors: ErrNotEmpty, ErrSameCluster, those of Verify, and those of the file system.
func (b *Backup) Restore(ctx context.Context, t Target) (*Restored, error) {
	if err := t.empty(); err != nil {
		return nil, err
	}
	if t.Cluster.IsZero() {
		if _, err := io.ReadFull(t.Rand, t.Cluster[:]); err != nil {
			return nil, fmt.Errorf("backup: random bytes: %w", err)
		}
	}
	m := b.Manifest
	if m.Cluster == t.Cluster.String() {
		return nil, fmt.Errorf("%w, %s: a restored cluster needs its own keys, so that the nodes of the two clusters never mix. Create new ones with parley cluster init-keys", ErrSameCluster, m.Cluster)
	}
	v, err := b.Verify(ctx, t.Read)
	if err != nil {
		return nil, err
	}
	next := t.FS.PathJoin(t.Dir, restoringName)
	node, err := t.build(next, v)
	if err == nil && len(t.Erasures) > 0 {
		_, err = AddErasures(ctx, Folder{t.FS, next}, t.Erasures)
	}
	if err == nil {
		err = writeNote(t.FS, next, Note{BackupAt: m.Began, Resume: t.Resume})
	}
	if err == nil {
		err = t.move(next)
	}
	if err != nil {
		return nil, errors.Join(err, t.FS.RemoveAll(next))
	}
	return &Restored{t.Cluster, node, m}, nil
}

// empty returns an error for a folder with any contents.
func (t *Target) empty() error {
	names, err := t.FS.List(t.Dir)
	if oserror.IsNotExist(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	for _, n := range names {
		switch n {
		case "lost+found":
		case restoringName:
			return fmt.Errorf("%w: a restore into %s was interrupted. Empty the folder and start again", ErrNotEmpty, t.Dir)
		default:
			return fmt.Errorf("%w: %s contains %s. Give a new folder. To replace a node, move its old folder away first", ErrNotEmpty, t.Dir, n)
		}
	}
	return nil
}

// build writes all shards and attachments to a folder.
func (t *Target) build(dir string, v *Verified) (node id.ID, err error) {
	s, err := journal.OpenStore(journal.Options{
		Dir: dir, FS: t.FS, Now: t.Now, Rand: t.Rand, Logger: t.Logger, Cluster: t.Cluster, Key: v.Key, Shards: uint16(len(v.Shards)), ReserveBytes: -1,
		Fatal: func(error) {}, // every call returns the error too
	})
	if err != nil {
		return node, err
	}
	for shard := range s.Shards() {
		if err = v.install(s, shard); err != nil {
			break
		}
	}
	if err == nil {
		err = forgetNodes(s)
	}
	if err == nil {
		err = s.MarkVersion(rebalancer.VersionIn(s.Load))
	}
	node = s.NodeID()
	return node, errors.Join(err, s.Close())
}

// forgetNodes deletes the records of the old cluster's nodes: the new one would wait for them.
func forgetNodes(s *journal.Store) error {
	rows, err := rebalancer.WithoutNodes(s.Load)
	if err != nil {
		return err
	}
	return s.Recover(journal.Recovery{Lineage: s.Lineage(), Rows: rows})
}

func (v *verifier) installShard(s *journal.Store, shard uint16) error {
	if err := v.readAgain(shardPath(shard), func(r io.Reader) error { return s.RestoreShard(shard, r) }); err != nil {
		return err
	}
	for _, f := range v.Named[shard] {
		if err := v.readAgain(filePath(shard, f.Conv, f.Hash), func(r io.Reader) error { return s.KeepFile(shard, f, r) }); err != nil {
			return err
		}
	}
	return nil
}

func (v *verifier) readAgain(path string, use func(io.Reader) error) error {
	f, err := v.folder.FS.Open(v.folder.path(path))
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	defer f.Close()
	return use(io.TeeReader(f, progress(v.read)))
}

// move moves the finished files to their place, the one that makes it a node's folder last.
func (t *Target) move(from string) error {
	for _, n := range append([]string{ErasuresName, noteName}, journal.FolderNames()...) {
		old := t.FS.PathJoin(from, n)
		if _, err := t.FS.Stat(old); oserror.IsNotExist(err) {
			continue
		}
		if err := syncDir(t.FS, t.Dir); err != nil {
			return err
		}
		if err := t.FS.Rename(old, t.FS.PathJoin(t.Dir, n)); err != nil {
			return fmt.Errorf("backup: %w", err)
		}
	}
	if err := t.FS.RemoveAll(from); err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	if err := syncDir(t.FS, t.Dir); err != nil {
		return err
	}
	return syncDir(t.FS, t.FS.PathDir(t.Dir))
}
