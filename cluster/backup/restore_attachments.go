package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"
	"log/slog"

	"parley/cluster/filestore"
	"parley/cluster/journal"
	"parley/cluster/rebalancer"
)

// copyAttachments stores the attachments that the restored state references, and completes made. It runs after the replay, so that an
// attachment which the log has erased is never written.
func (t *Target) copyAttachments(ctx context.Context, s *journal.Store, v *Verified, log *logReader, made *Restored) error {
	inBackup, inLog, total := make([][]journal.FileRef, s.Shards()), make([][]journal.FileRef, s.Shards()), 0
	gone := setOf(v.Gone)
	for shard := range s.Shards() {
		referenced, err := s.NamedFiles(shard)
		if err != nil {
			return err
		}
		backedUp := setOf(v.Named[shard])
		for _, f := range referenced {
			switch {
			case backedUp[f]:
				inBackup[shard] = append(inBackup[shard], f)
			case len(log.files[f]) > 0:
				inLog[shard] = append(inLog[shard], f)
			case !gone[filePath(shard, f.Conv, f.Hash)]:
				made.Missing = append(made.Missing, filePath(shard, f.Conv, f.Hash))
			}
		}
		total += len(inBackup[shard]) + len(inLog[shard])
	}
	var store *filestore.Store
	if t.Attachments != nil && total > 0 && rebalancer.VersionIn(s.Load) >= journal.ObjectsSince {
		store = filestore.New(filestore.Options{Bucket: t.Attachments, Cluster: t.Cluster, Node: s.NodeID(), Now: t.Now, Rand: t.Rand, Logger: slog.New(slog.DiscardHandler)})
		made.Store = store.String()
	}
	copied := t.Progress.stage("attachments", int64(total), 1)
	for shard := range s.Shards() {
		keep := func(f journal.FileRef, r io.Reader) error {
			defer copied(1)
			if store == nil {
				return s.KeepFile(shard, f, r)
			}
			return restoreObject(ctx, s, store, shard, f, r)
		}
		if err := log.copyFiles(ctx, inLog[shard], keep); err != nil {
			return err
		}
		if err := v.copyFiles(ctx, shard, inBackup[shard], keep); err != nil {
			return err
		}
	}
	return nil
}

func setOf[T comparable](all []T) map[T]bool {
	set := make(map[T]bool, len(all))
	for _, v := range all {
		set[v] = true
	}
	return set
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
