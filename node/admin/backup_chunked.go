package admin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"parley/cluster/backup"
	"parley/node/keystore"
)

// ChunkedOptions configures CreateChunkedBackup.
type ChunkedOptions struct {
	BackupOptions
	Rand        io.Reader
	Recipients  backup.Recipients
	Incremental bool
	Keep        int  // as in backup.Retention
	Automatic   bool // nobody has asked for the backup, so Keep removes only other backups of that kind
	Scheduled   bool // as in SaveErasures

	// Due is asked while the destination is locked, with the backups that the cluster knows. nil: a backup is always made.
	Due func(known []BackupRecord) bool

	// Anchor returns where a stored log continues the backup, or nil. It is called before the moment of the backup. nil: there is no log.
	Anchor func() *backup.Anchor
}

// ErrNotDue is returned when ChunkedOptions.Due has returned false.
var ErrNotDue = errors.New("no backup is due")

// chunkedRun is one call of CreateChunkedBackup.
type chunkedRun struct {
	backupDownload
	opts       ChunkedOptions
	lock       *backup.Lock
	registered bool // the cluster has a register of backups, from cluster version 3 on
}

// CreateChunkedBackup backs up the cluster of the node as chunks, and then prunes the destination. After an error it removes what it
// has written, if it can. After an interruption that stays, and the next backup uses or removes it.
//
// Errors: ErrNotDue, backup.ErrLocked, backup.ErrNoRecipients, and those of the node and the destination.
func (c Client) CreateChunkedBackup(ctx context.Context, o ChunkedOptions) (made CreatedBackup, err error) {
	r := &chunkedRun{backupDownload: backupDownload{c, o.BackupOptions}, opts: o}
	if r.hasNothingToDo(ctx) {
		return made, ErrNotDue
	}
	if err := o.Recipients.Check(ctx, o.To); err != nil {
		return made, err
	}
	keysDir, gossip, err := keystore.FindGossip(o.Config)
	if err != nil {
		return made, err
	}
	if r.lock, err = backup.Acquire(ctx, o.To, o.Now, o.Rand); err != nil {
		return made, err
	}
	defer r.lock.Release()
	known, err := r.recordFinished(ctx)
	if err != nil {
		return made, err
	}
	if o.Due != nil && !o.Due(known) {
		return made, ErrNotDue
	}
	made, cluster, err := r.write(ctx, keysDir, gossip, known)
	retention := backup.Retention{Cluster: cluster, Forget: func(name string) error { return r.forget(ctx, name) }}
	if errors.Is(err, backup.ErrNoRoom) && o.Automatic && r.makeRoom(ctx, retention, known) {
		made, _, err = r.write(ctx, keysDir, gossip, known)
	}
	if err != nil {
		if cluster != "" && ctx.Err() == nil {
			_, _ = r.lock.Prune(ctx, retention) // otherwise the next backup does it
		}
		return CreatedBackup{}, err
	}
	if _, err := r.recordFinished(ctx); err != nil {
		made.RecordErr = err
	}
	var unknown []string
	if r.registered {
		retention.Known = func(name string) bool {
			remembered := slices.ContainsFunc(known, func(b BackupRecord) bool { return b.Name == name })
			if !remembered {
				unknown = append(unknown, name)
			}
			return remembered
		}
	}
	retention.Keep, retention.Newest, retention.OnlyAutomatic = o.Keep, made.Name, o.Automatic
	if retention.Logs, made.PruneErr = r.logRegister(ctx, o.To); made.PruneErr == nil {
		made.Removed, made.PruneErr = r.lock.Prune(ctx, retention)
	}
	made.Warning = errors.Join(made.Warning, versioningWarning(ctx, o.To))
	if len(unknown) > 0 && o.Keep > 0 {
		made.Warning = errors.Join(made.Warning, fmt.Errorf("%s and older backups stay, because this cluster does not remember them. If it has lost its data, restore one of them; otherwise remove them", unknown[0]))
	}
	return made, nil
}

// makeRoom removes all automatic backups but the newest, because the data on the same disk needs the space more. It
// reports whether a finished backup was removed.
func (r *chunkedRun) makeRoom(ctx context.Context, retention backup.Retention, known []BackupRecord) bool {
	retention.Keep, retention.OnlyAutomatic = 1, true
	retention.Known = func(name string) bool {
		return slices.ContainsFunc(known, func(b BackupRecord) bool { return b.Name == name })
	}
	removed, err := r.lock.Prune(ctx, retention)
	return err == nil && slices.ContainsFunc(removed, retention.Known)
}

// hasNothingToDo reports whether the cluster's list shows that no backup is due or unfinished. Each new leader of
// shard 0 asks, and it must not lock for that: the lock of a node that is killed holds up backups for ten minutes.
func (r *chunkedRun) hasNothingToDo(ctx context.Context) bool {
	if r.opts.Due == nil {
		return false
	}
	known, err := r.Backups(ctx)
	unfinished := func(b BackupRecord) bool { return !b.Finished() && b.In(r.To) }
	return err == nil && !r.opts.Due(known) && !slices.ContainsFunc(known, unfinished)
}

// write writes the backup. It returns the cluster as soon as there may be something to remove.
func (r *chunkedRun) write(ctx context.Context, keysDir string, gossip []byte, known []BackupRecord) (made CreatedBackup, cluster string, err error) {
	w, err := r.lock.NewWriter(ctx, backup.ChunkOptions{Secret: gossip, Recipients: r.opts.Recipients, Incremental: r.opts.Incremental})
	if err != nil {
		return made, "", err
	}
	defer w.Close()
	taken, err := r.To.Folders(ctx, "")
	if err != nil {
		return made, "", err
	}
	for _, b := range known {
		taken = append(taken, strings.TrimSuffix(b.Name, unfinishedSuffix))
	}
	var anchor *backup.Anchor
	if r.opts.Anchor != nil {
		anchor = r.opts.Anchor()
	}
	began := r.Now().Truncate(time.Second)
	token, at, err := r.begin(ctx, gossip)
	if err != nil {
		return made, "", err
	}
	defer r.end(ctx, token)
	named := began
	for slices.Contains(taken, backup.Name(named, at.Cluster)) { // the register tells backups apart by their names alone
		named = named.Add(time.Second)
	}
	made.Name = backup.Name(named, at.Cluster)
	err = w.Begin(named, at.Cluster)
	if err == nil && r.opts.Automatic {
		err = w.MarkAutomatic()
	}
	if err == nil && anchor != nil {
		anchor.At = at.At
		err = w.Anchor(*anchor)
	}
	if r.registered = !at.At.IsZero(); err == nil && r.registered {
		unfinished := newRecord(r.To, made.Name, at.At)
		unfinished.Name += unfinishedSuffix
		err = r.record(ctx, unfinished)
	}
	if err == nil {
		err = r.fill(ctx, w, token, keysDir, at.manifest(began))
	}
	if err == nil && r.registered {
		made.RecordErr = r.SaveErasures(ctx, r.To, r.opts.Scheduled)
	}
	made.Missing, made.Warning = w.MissingAttachments(), w.Warning()
	return made, at.Cluster, err
}

// recordFinished records the backups of the destination as finished that have got their manifest, also those of a process that ended
// before it could do so. It returns the backups that the cluster knows then.
func (r *chunkedRun) recordFinished(ctx context.Context) ([]BackupRecord, error) {
	known, err := r.Backups(ctx)
	for i, b := range known {
		if b.Finished() || !b.In(r.To) {
			continue
		}
		finished := b
		finished.Name = strings.TrimSuffix(b.Name, unfinishedSuffix)
		if _, err := backup.ReadIn(ctx, r.To, finished.Name); errors.Is(err, backup.ErrPart) || errors.Is(err, backup.ErrForeign) || errors.Is(err, backup.ErrDamaged) {
			continue
		} else if err != nil {
			return nil, err
		}
		if err := r.record(ctx, finished); err != nil {
			return nil, err
		}
		if err := r.Forget(ctx, b.Name); err != nil {
			return nil, err
		}
		known[i] = finished
	}
	return known, err
}

// forget reports a pruned backup as destroyed, unless the cluster knows it in another place, from which it was copied here.
func (r *chunkedRun) forget(ctx context.Context, name string) error {
	known, err := r.Backups(ctx)
	for _, b := range known {
		if strings.TrimSuffix(b.Name, unfinishedSuffix) == name && b.In(r.To) {
			err = errors.Join(err, r.Forget(ctx, b.Name))
		}
	}
	if err != nil {
		return fmt.Errorf("report %s as destroyed: %w", name, err)
	}
	return nil
}
