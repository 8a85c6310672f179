package node

import (
	"cmp"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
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
)

// keepLocally makes the options those of the local backups.
func (n *Node) keepLocally(o *admin.ChunkedOptions, fs vfs.FS) {
	keepFree := max(localBackupsLeave, 2*uint64(n.conf.Limits.DiskReserve))
	o.To = backup.Folder{FS: fs, Dir: n.conf.LocalBackups(), KeepFree: keepFree}
	o.Automatic, o.Incremental, o.Keep = true, true, localBackupsKept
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
