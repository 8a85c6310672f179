package keystore

import (
	"errors"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// PrivateFS creates files that only their owner may read. The folder of a backup is closed to others, but files that are
// copied out of it, such as keys, keep their mode.
type PrivateFS struct{ vfs.FS }

// Create creates a file that only its owner may read.
func (o PrivateFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := o.FS.Create(name, category)
	if err != nil {
		return nil, err
	}
	if err := os.Chmod(name, 0o600); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
