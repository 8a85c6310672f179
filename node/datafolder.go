package node

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/internal/pace"
)

// folderPoll is how often a node checks that its data folder is still there.
const folderPoll = 15 * time.Second

const folderRemoved = "the data folder was removed or moved while the node runs, so it loses its data when it stops. " +
	"Make a backup now if that works. Restart such nodes one at a time, each when the cluster can lose a node"

// watchDataFolder warns until ctx ends if the data folder disappears. The log goes on writing to its open files
// then. The node keeps serving, because these files may be the only copy.
func (n *Node) watchDataFolder(ctx context.Context) {
	var removed atomic.Bool
	n.checks.Note("folder", func() string {
		if removed.Load() {
			return folderRemoved
		}
		return ""
	})
	for pace.Wait(ctx.Done(), n.opts.Now(), folderPoll) {
		exists, err := journal.Exists(vfs.Default, n.conf.Data)
		gone := err == nil && !exists
		wasGone := removed.Swap(gone)
		if gone && !wasGone {
			n.log.Error(folderRemoved)
		}
	}
}
