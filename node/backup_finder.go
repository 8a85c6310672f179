package node

import (
	"cmp"
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/node/admin"
)

// searchWithin bounds one search in backup.to.
const searchWithin = 10 * time.Second

// backupLocation returns the place that backup.to names, or the folder of the local backups if there are any, or "".
func (n *Node) backupLocation() string {
	if n.hasLocalBackups() {
		return n.conf.LocalBackups()
	}
	return n.conf.Backup.Destination()
}

// backupFinder searches for backups. A call to a network file system may never return, so the finder does not
// wait for a search that is late, and begins no other before that one has ended.
type backupFinder struct {
	node      *Node
	searching atomic.Bool
}

// find runs a search in a location, which may be empty, and returns the name that it has found.
func (f *backupFinder) find(
	ctx context.Context, location string, search func(context.Context, backup.Destination) (string, error),
) (string, error) {
	n := f.node
	if location == "" {
		return "", nil
	}
	silent := fmt.Errorf("%s does not answer within %s", location, searchWithin)
	if f.searching.Swap(true) {
		return "", silent
	}
	ctx, cancel := context.WithTimeout(ctx, searchWithin)
	defer cancel()
	var name string
	done := make(chan error, 1)
	go func() {
		d, err := admin.OpenDestination(location, n.conf.S3, n.opts.Network, cmp.Or(n.opts.FS, vfs.Default))
		if err == nil {
			name, err = search(ctx, d)
			d.Close()
		}
		f.searching.Store(false)
		done <- err
	}()
	select {
	case err := <-done:
		return name, err
	case <-ctx.Done():
		return "", silent
	}
}
