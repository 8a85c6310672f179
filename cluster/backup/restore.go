package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/filestore"
	"parley/cluster/journal"
	"parley/cluster/rebalancer"
	"parley/engine/id"
	"parley/engine/msg/era"
	"parley/internal/objectstore"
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

	// Attachments is the bucket that gets the attachments; nil: the data folder. It needs a backup of a cluster that has
	// journal.ObjectsSince, and is not used for others.
	Attachments *objectstore.Bucket
}

// Restored is the new node.
type Restored struct {
	Cluster, Node id.ID
	Manifest      *Manifest
	Store         string // location of the attachments; empty: they are in the data folder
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
	made := &Restored{Cluster: t.Cluster, Manifest: m}
	err = t.build(ctx, next, v, made)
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
		if made.Store != "" {
			err = fmt.Errorf("%w. Remove what this restore has written to %s", err, made.Store)
		}
		return nil, errors.Join(err, t.FS.RemoveAll(next))
	}
	return made, nil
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

// build writes all shards and attachments to a folder, and completes made.
func (t *Target) build(ctx context.Context, dir string, v *Verified, made *Restored) error {
	s, err := journal.OpenStore(journal.Options{
		Dir: dir, FS: t.FS, Now: t.Now, Rand: t.Rand, Logger: t.Logger, Cluster: t.Cluster, Key: v.Key, Shards: uint16(len(v.Shards)), ReserveBytes: -1,
		Fatal: func(error) {}, // every call returns the error too
	})
	if err != nil {
		return err
	}
	store := sync.OnceValue(func() *filestore.Store { // the version is known when shard 0 is installed
		if t.Attachments == nil || rebalancer.VersionIn(s.Load) < journal.ObjectsSince {
			return nil
		}
		store := filestore.New(filestore.Options{Bucket: t.Attachments, Cluster: t.Cluster, Node: s.NodeID(), Now: t.Now, Rand: t.Rand, Logger: slog.New(slog.DiscardHandler)})
		made.Store = store.String()
		return store
	})
	for shard := range s.Shards() {
		err = v.install(s, shard, func(f journal.FileRef, r io.Reader) error {
			if store() == nil {
				return s.KeepFile(shard, f, r)
			}
			return restoreObject(ctx, s, store(), shard, f, r)
		})
		if err != nil {
			break
		}
	}
	if err == nil {
		err = forgetNodes(s)
	}
	if err == nil {
		err = s.MarkVersion(rebalancer.VersionIn(s.Load))
	}
	made.Node = s.NodeID()
	return errors.Join(err, s.Close())
}

// keepFile stores an attachment of a backup.
type keepFile func(journal.FileRef, io.Reader) error

// restoreObject puts an attachment into the object store of the new cluster.
func restoreObject(ctx context.Context, s *journal.Store, store *filestore.Store, shard uint16, f journal.FileRef, r io.Reader) error {
	data, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	if sha256.Sum256(data) != f.Hash {
		return journal.ErrBadFile
	}
	o, err := store.New(ctx, f, int64(len(data)))
	if err != nil {
		return err
	}
	if err := store.Put(ctx, o, bytes.NewReader(data)); err != nil {
		return err
	}
	return s.RestoreObject(shard, o)
}

// forgetNodes deletes the records of the old cluster's nodes: the new one would wait for them.
func forgetNodes(s *journal.Store) error {
	rows, err := rebalancer.WithoutNodes(s.Load)
	if err != nil {
		return err
	}
	return s.Recover(journal.Recovery{Lineage: s.Lineage(), Rows: rows})
}

func (v *verifier) installShard(s *journal.Store, shard uint16, keep keepFile) error {
	if err := v.readAgain(shardPath(shard), func(r io.Reader) error { return s.RestoreShard(shard, r) }); err != nil {
		return err
	}
	for _, f := range v.Named[shard] {
		if err := v.readAgain(filePath(shard, f.Conv, f.Hash), func(r io.Reader) error { return keep(f, r) }); err != nil {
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
