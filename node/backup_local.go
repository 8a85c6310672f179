package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/engine/msg/era"
	"parley/internal/backoff"
	"parley/node/admin"
)

// While backup.to is empty, a single node makes local backups in a folder beside its data. See DESIGN.md.
const (
	// localBackupsKept is the number of local backups that stay.
	localBackupsKept = 7
	// localBackupsAfter is how long a node runs before it makes a local backup. The first node of a new cluster and
	// the node of a short trial then leave no copy behind.
	localBackupsAfter = 15 * time.Minute
	// localBackupsLeave is the least disk space that local backups leave free. ParleyDiskAlmostFull fires below it.
	localBackupsLeave = 5 << 30
	// noRoomRetry is the pause after a backup that did not fit, because each attempt may write gigabytes.
	noRoomRetry = time.Hour
	// oldBackupsLook is how often a node looks for local backups that it will not remove.
	oldBackupsLook = time.Minute
)

// keepLocally makes the options those of the local backups.
func (n *Node) keepLocally(o *admin.ChunkedOptions, disk vfs.FS) {
	o.To = backup.Folder{FS: disk, Dir: n.conf.LocalBackups()}
	o.Automatic, o.Incremental, o.Keep = true, true, localBackupsKept
}

// roomForData returns the disk space that a local backup must leave free. It lets the database double, because
// backups give up their space only when the next one is due.
func (n *Node) roomForData() uint64 {
	return max(localBackupsLeave, 2*uint64(n.conf.Limits.DiskReserve)) + n.replicas.Store.Stats().LogBytes
}

// backsUpLocally reports whether backup.to is empty, and this is the only node of its cluster.
func (n *Node) backsUpLocally() bool {
	if n.conf.Backup.To != "" || n.peers == nil {
		return false
	}
	members, err := n.replicas.Members(0)
	return err == nil && len(members) == 1
}

// localBackupsDue reports whether the node makes local backups, and has run long enough to begin.
func (n *Node) localBackupsDue() bool {
	return n.probes.Uptime() >= localBackupsAfter && n.backsUpLocally()
}

// hasLocalBackups reports whether backup.to is empty, and the folder of the local backups exists.
func (n *Node) hasLocalBackups() bool {
	if n.conf.Backup.To != "" {
		return false
	}
	_, err := cmp.Or(n.opts.FS, vfs.Default).Stat(n.conf.LocalBackups())
	return err == nil
}

// watchOldBackups warns of local backups that no schedule removes, until ctx ends. They keep data that is erased later.
func (n *Node) watchOldBackups(ctx context.Context) {
	var warning atomic.Pointer[string]
	warning.Store(new(""))
	n.checks.Note("old-backups", func() string { return *warning.Load() })
	for {
		if found, err := n.oldBackupsWarning(ctx); err == nil { // otherwise the last result stays
			warning.Store(&found)
		}
		if *warning.Load() != "" {
			n.withdrawEmptyErasures()
		}
		if !backoff.Sleep(ctx, oldBackupsLook) {
			return
		}
	}
}

// maintainsLocalBackups reports whether the schedule of this node writes into the folder of the local backups.
func (n *Node) maintainsLocalBackups() bool {
	return n.backsUpLocally() || n.conf.Backup.To == n.conf.LocalBackups()
}

// withdrawEmptyErasures removes an empty list of erasures from the local backups once no schedule updates it.
// A restore would take it as evidence that nothing was erased.
func (n *Node) withdrawEmptyErasures() {
	disk := cmp.Or(n.opts.FS, vfs.Default)
	name := disk.PathJoin(n.conf.LocalBackups(), backup.ErasuresName)
	if list, err := disk.Stat(name); err == nil && list.Size() == 0 && !n.maintainsLocalBackups() {
		_ = disk.Remove(name) // the next look tries again
	}
}

// oldBackupsWarning names the local backups that no schedule removes, or returns "". These are all of them once the
// node has a destination or other nodes, and after a restore those that the restored centre does not know.
func (n *Node) oldBackupsWarning(ctx context.Context) (string, error) {
	folder := backup.Folder{FS: cmp.Or(n.opts.FS, vfs.Default), Dir: n.conf.LocalBackups()}
	names, err := backup.Automatic(ctx, folder)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil || len(names) == 0 {
		return "", err
	}
	if n.maintainsLocalBackups() {
		head, err := n.registerHead(ctx)
		if err != nil {
			return "", err
		}
		names = slices.DeleteFunc(names, func(name string) bool {
			known := func(b *era.Backup) bool { return strings.TrimSuffix(b.Name, ".part") == name }
			return slices.ContainsFunc(head.GetBackups(), known)
		})
	}
	if len(names) == 0 {
		return "", nil
	}
	return fmt.Sprintf("%s has automatic backups that are no longer removed, and keep erased data. "+
		"Remove them once you have newer backups: %s", folder.Dir, strings.Join(names, ", ")), nil
}
