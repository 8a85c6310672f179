package backup

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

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
	Erasures []*era.Erasure // the node repeats those whose data it may have before it serves
	Resume   bool           // as in Note
	Now      func() time.Time
	Rand     io.Reader
	Logger   *slog.Logger // nil: discarded
	Progress Progress

	// Attachments is the bucket that gets the attachments; nil: the data folder. It needs a backup of a cluster that has
	// journal.ObjectsSince, and is not used for others.
	Attachments *objectstore.Bucket
}

// Restored is the new node.
type Restored struct {
	Cluster, Node id.ID
	Manifest      *Manifest
	Store         string    // location of the attachments; empty: they are in the data folder
	Backup        string    // name of the backup
	At            time.Time // the moment whose state the node has
	Segments      int       // of the log that were replayed
	Erasures      int       // that the node repeats
	Missing       []string  // paths of the attachments that messages reference, and that no node had
	Warnings      []string  // for the operator, such as a damaged backup that was passed over

	Revocations []Revocation // that the node repeats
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
	return b.restore(ctx, t, &logReader{at: b.Began}, func(t Target, dir string) (laterState, error) {
		return b.laterThanBackup(ctx, t, dir)
	})
}

// restore restores the backup and replays a log, which may have no segments.
func (b *Backup) restore(ctx context.Context, t Target, log *logReader, readLater laterReader) (*Restored, error) {
	if t.Cluster.IsZero() {
		if _, err := io.ReadFull(t.Rand, t.Cluster[:]); err != nil {
			return nil, fmt.Errorf("backup: random bytes: %w", err)
		}
	}
	m := b.Manifest
	if m.Cluster == t.Cluster.String() {
		return nil, fmt.Errorf("%w, %s: a restored cluster needs its own keys, so that the nodes of the two clusters never mix. Create new ones with parley cluster init-keys", ErrSameCluster, m.Cluster)
	}
	v, err := b.Verify(ctx, t.Progress.kilobytes("verify, KB", m.Size()))
	if err != nil {
		return nil, err
	}
	next := t.FS.PathJoin(t.Dir, restoringName)
	made := &Restored{Cluster: t.Cluster, Manifest: m, Backup: b.name, Segments: len(log.segments)}
	newest, err := readLater(t, next)
	if err != nil {
		made.warnOfRevocations(err)
	}
	err = t.build(ctx, next, v, log, newest, made)
	made.At = log.at
	state := Manifest{Began: log.at, Ended: laterOf(log.at, m.Ended)}
	if later := state.ErasuresSince(slices.Clone(t.Erasures)); err == nil && len(later) > 0 {
		made.Erasures = len(later)
		_, err = AddErasures(ctx, Folder{FS: t.FS, Dir: next}, later)
	}
	if err == nil && len(made.Revocations) > 0 {
		err = writeRevocations(ctx, Folder{FS: t.FS, Dir: next}, made.Revocations)
	}
	if err == nil {
		err = writeNote(t.FS, next, Note{BackupAt: made.At, Resume: t.Resume})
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
		case "lost+found", journal.OperatorName: // a node that waits for its centre writes the second
		case restoringName:
			return fmt.Errorf("%w: a restore into %s was interrupted. Empty the folder and start again", ErrNotEmpty, t.Dir)
		default:
			return fmt.Errorf("%w: %s contains %s. Give a new folder. To replace a node, move its old folder away first", ErrNotEmpty, t.Dir, n)
		}
	}
	return nil
}

func (t *Target) openStore(dir string, key [32]byte, shards int) (*journal.Store, error) {
	return journal.OpenStore(journal.Options{
		Dir: dir, FS: t.FS, Now: t.Now, Rand: t.Rand, Logger: t.Logger,
		Cluster: t.Cluster, Key: key, Shards: uint16(shards), ReserveBytes: -1,
		Fatal: func(error) {}, // every call returns the error too
	})
}

// build writes all shards and attachments to a folder, and completes made.
func (t *Target) build(
	ctx context.Context, dir string, v *Verified, log *logReader, later laterState, made *Restored,
) error {
	s, err := t.openStore(dir, v.Key, len(v.Shards))
	if err != nil {
		return err
	}
	read := t.Progress.kilobytes("restore, KB", v.Size())
	err = each(ctx, len(v.Shards), func(ctx context.Context, shard int) error { return v.install(ctx, s, uint16(shard), read) })
	if err == nil {
		read(v.Size()) // the rest are attachments, which have their own stage
		err = log.replay(ctx, s, t.Progress)
	}
	if err == nil {
		made.findRevocations(s, later)
		err = t.copyAttachments(ctx, s, v, log, made)
	}
	if err == nil {
		err = t.beginCluster(s)
	}
	if err == nil {
		err = s.MarkVersion(rebalancer.VersionIn(s.Load))
	}
	made.Node = s.NodeID()
	return errors.Join(err, s.Close())
}

// beginCluster deletes the records of the old cluster's nodes, because the new cluster would wait for them. It also
// draws a lineage, so that two restores with the same keys neither merge nor continue each other's log.
func (t *Target) beginCluster(s *journal.Store) error {
	rows, err := rebalancer.WithoutNodes(s.Load)
	if err != nil {
		return err
	}
	var mark [8]byte
	if _, err := io.ReadFull(t.Rand, mark[:]); err != nil {
		return fmt.Errorf("backup: random bytes: %w", err)
	}
	return s.Recover(journal.Recovery{Lineage: journal.Lineage{Mark: binary.BigEndian.Uint64(mark[:])}, Rows: rows})
}

func (v *verifier) installShard(_ context.Context, s *journal.Store, shard uint16, read func(int64)) error {
	return v.readAgain(shardPath(shard), func(r io.Reader) error { return s.RestoreShard(shard, io.TeeReader(r, progress(read))) })
}

func (v *verifier) copyAttachments(ctx context.Context, shard uint16, files []journal.FileRef, keep keepFile) error {
	return each(ctx, len(files), func(_ context.Context, i int) error {
		f := files[i]
		return v.readAgain(filePath(shard, f.Conv, f.Hash), func(r io.Reader) error { return keep(f, r) })
	})
}

func (v *verifier) readAgain(path string, use func(io.Reader) error) error {
	f, err := v.folder.FS.Open(v.folder.path(path))
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	defer f.Close()
	return use(f)
}

// move moves the finished files to their place, the one that makes it a node's folder last.
func (t *Target) move(from string) error {
	for _, n := range append([]string{ErasuresName, RevocationsName, noteName}, journal.FolderNames()...) {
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
