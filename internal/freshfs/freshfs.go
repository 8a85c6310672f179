// Package freshfs keeps databases from overwriting old files.
package freshfs

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// FS never overwrites an old file. A reused write-ahead log would still contain the bytes of erased messages after its new end.
type FS struct{ vfs.FS }

// ReuseForWrite creates a new file and removes the old one, instead of reusing it.
func (f FS) ReuseForWrite(oldname, newname string, c vfs.DiskWriteCategory) (vfs.File, error) {
	file, err := f.Create(newname, c)
	if err != nil {
		return nil, err
	}
	if err := f.Remove(oldname); err != nil && !errors.Is(err, fs.ErrNotExist) { // a purge may have removed it
		return nil, fmt.Errorf("remove %s: %w", oldname, err)
	}
	return file, nil
}

// Unwrap returns the underlying file system, for Pebble.
func (f FS) Unwrap() vfs.FS { return f.FS }
