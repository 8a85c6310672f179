package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"parley/internal/objectstore"
)

// Retention says which backups of a destination stay.
type Retention struct {
	Cluster string // backups of other clusters stay, and so do those that were renamed
	Keep    int    // the number of finished backups that stay; 0: all
	Newest  string // the backup that was just made, which stays also if a clock was set back; may be empty

	// OnlyAutomatic restricts the removal to backups of ChunkWriter.MarkAutomatic. Others do not count for Keep.
	OnlyAutomatic bool

	// Known reports whether the cluster remembers a backup; nil: it remembers all. Other finished ones stay, because a cluster that has lost
	// all its data is created again with the same id.
	Known func(name string) bool

	// Forget is called for a backup when none of its data is left that other backups do not need.
	Forget func(name string) error

	Logs *LogRegister // nil: all stored logs stay as they are
}

// Prune removes the oldest backups, the unfinished ones, and the shared chunks and the parts of stored logs that no backup needs. It
// returns the names of the removed backups. A backup loses its manifest first and its file STARTED last, so the next call completes an
// interrupted one.
func (l *Lock) Prune(ctx context.Context, r Retention) (removed []string, err error) {
	all, err := readAll(ctx, l.d)
	if err != nil {
		return nil, err
	}
	logs, err := l.readLogs(ctx, r, all)
	if err != nil {
		return nil, err
	}
	var kept []Entry
	var unwanted []string
	remaining := r.Keep // the number of further backups that stay
	if r.Newest != "" {
		remaining--
	}
	for _, e := range slices.Backward(all) {
		switch {
		case !IsNameOf(e.Name, r.Cluster) || e.Name == r.Newest || e.State == Damaged || e.State == Newer:
			kept = append(kept, e)
		case e.State == Part:
			unwanted = append(unwanted, e.Name)
		case r.OnlyAutomatic && !isAutomatic(ctx, l.d, e.Name):
			kept = append(kept, e)
		case r.Known != nil && !r.Known(e.Name):
			kept = append(kept, e)
		case r.Keep == 0 || remaining > 0 || logs.isBase(e.Name):
			kept = append(kept, e)
			remaining--
		default:
			unwanted = append(unwanted, e.Name)
		}
	}
	for _, name := range unwanted {
		if err := l.empty(ctx, name); err != nil {
			return nil, err
		}
	}
	if err := l.sweep(ctx, kept); err != nil {
		return nil, err
	}
	for _, name := range slices.Backward(unwanted) {
		if err := r.Forget(name); err != nil {
			return removed, err
		}
		if err := l.remove(ctx, name+"/"+startedName); err != nil {
			return removed, err
		}
		removed = append(removed, name)
	}
	return removed, logs.prune(ctx, kept)
}

// automaticName is the file in the folder of a backup that a node has made without being asked.
const automaticName = "AUTOMATIC"

// MarkAutomatic marks the backup that was begun as one that Retention.OnlyAutomatic may remove.
func (w *ChunkWriter) MarkAutomatic() error {
	const text = "A node has made this backup by itself, and removes it later unless this file is removed.\n"
	return w.lock.d.Put(w.ctx, w.name+"/"+automaticName, []byte(text))
}

// isAutomatic reports whether a backup certainly has the mark of MarkAutomatic.
func isAutomatic(ctx context.Context, d Destination, name string) bool {
	_, err := d.Get(ctx, name+"/"+automaticName)
	return err == nil
}

// Automatic returns the names of the backups that have the mark of MarkAutomatic, the oldest first.
func Automatic(ctx context.Context, d Destination) ([]string, error) {
	names, err := d.Folders(ctx, "")
	slices.Sort(names)
	return slices.DeleteFunc(names, func(name string) bool { return !isAutomatic(ctx, d, name) }), err
}

func (l *Lock) remove(ctx context.Context, key string) error {
	if err := l.held(); err != nil {
		return err
	}
	return l.d.Remove(ctx, key)
}

// empty removes everything in the folder of a backup but its file STARTED, which a backup of plain files gets only now.
func (l *Lock) empty(ctx context.Context, name string) error {
	if err := markStarted(ctx, l.d, name); err != nil {
		return err
	}
	if err := l.remove(ctx, name+"/"+manifestName); err != nil {
		return err
	}
	var keys []string
	err := l.d.Walk(ctx, name, func(o objectstore.Object) {
		if o.Key != name+"/"+startedName {
			keys = append(keys, o.Key)
		}
	})
	if err != nil {
		return err
	}
	return each(ctx, len(keys), func(ctx context.Context, i int) error { return l.remove(ctx, keys[i]) })
}

// sweep removes the shared chunks that none of the backups needs. It removes nothing if it cannot tell what one of them needs.
func (l *Lock) sweep(ctx context.Context, kept []Entry) error {
	folder, err := storedChunks(ctx, l.d, chunksName)
	stored, temporary := folder.all, folder.temporary
	if err != nil || len(stored)+len(temporary) == 0 {
		return err
	}
	needed := make([]bool, len(stored))
	for _, e := range kept {
		var list chunkList
		switch {
		case e.State == Part:
		case e.Manifest == nil:
			err = errors.New(e.Why)
		case e.Manifest.Chunked != nil && e.Manifest.Chunked.Incremental:
			list, err = readList(ctx, l.d, e.Name, e.Manifest)
		}
		if err != nil {
			return fmt.Errorf("backup: no shared chunk is removed until %s is readable or removed: %w", e.Name, err)
		}
		for _, c := range list {
			if i, ok := slices.BinarySearchFunc(stored, c, compareChunks); ok {
				needed[i] = true
			}
		}
	}
	unused := stored[:0]
	for i, c := range stored {
		if !needed[i] {
			unused = append(unused, c)
		}
	}
	if err := each(ctx, len(temporary), func(ctx context.Context, i int) error { return l.remove(ctx, temporary[i]) }); err != nil {
		return err
	}
	return each(ctx, len(unused), func(ctx context.Context, i int) error { return l.remove(ctx, unused[i].key(chunksName)) })
}
