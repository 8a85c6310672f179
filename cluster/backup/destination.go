package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"strings"
	"sync/atomic"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/internal/objectstore"
)

// Destination is a place that holds backups: a Folder, or an objectstore.Bucket, which documents the methods. Keys have slashes.
type Destination interface {
	fmt.Stringer
	Put(ctx context.Context, key string, data []byte) error
	Get(ctx context.Context, key string) ([]byte, error)
	Remove(ctx context.Context, key string) error
	Walk(ctx context.Context, folder string, visit func(objectstore.Object)) error
	Folders(ctx context.Context, folder string) ([]string, error)
	Close()
}

// Location returns the place of a key, as an operator would write it.
func Location(d Destination, key string) string {
	if f, ok := d.(Folder); ok {
		return f.path(key)
	}
	return d.String() + "/" + key
}

// Folder is a folder as a Destination. It is created with its first file.
type Folder struct {
	FS  vfs.FS
	Dir string
	// HideUnfinished lets the names of unfinished files begin with a dot. Programs that read a whole
	// folder, such as Spark, then skip what a killed writer has left.
	HideUnfinished bool
	// KeepFree is the disk space in bytes that the chunks of incremental backups must leave free. It does not apply
	// to the few small files, without which a failed backup could not be removed.
	KeepFree uint64
}

// ErrNoRoom is returned for a chunk that would leave less than Folder.KeepFree on the disk.
var ErrNoRoom = errors.New("the disk has no room for the backup")

func (f Folder) String() string { return f.Dir }

// Close does nothing.
func (Folder) Close() {}

func (f Folder) path(key string) string {
	return f.FS.PathJoin(append([]string{f.Dir}, strings.Split(key, "/")...)...)
}

// temporaries numbers the temporary files of this process.
var temporaries atomic.Uint64

// Put writes and syncs a file under a name that ends in .part, and then renames it.
func (f Folder) Put(ctx context.Context, key string, data []byte) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	name := f.path(key)
	if err := f.makeDir(f.FS.PathDir(name)); err != nil {
		return err
	}
	if err := f.checkRoom(key, len(data)); err != nil {
		return err
	}
	part := fmt.Sprintf("%s.%d-%d%s", name, os.Getpid(), temporaries.Add(1), partSuffix)
	if f.HideUnfinished {
		part = f.FS.PathJoin(f.FS.PathDir(part), "."+f.FS.PathBase(part))
	}
	file, err := f.FS.Create(part, vfs.WriteCategoryUnspecified)
	if err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	_, err = (&copyingFile{w: file}).Write(data)
	if err = errors.Join(err, file.Sync(), file.Close()); err == nil {
		err = f.FS.Rename(part, name)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("backup: write %s: %w", name, err), f.FS.Remove(part))
	}
	return syncDir(f.FS, f.FS.PathDir(name))
}

// checkRoom returns ErrNoRoom if a file is a shared chunk that does not fit.
func (f Folder) checkRoom(key string, size int) error {
	if f.KeepFree == 0 || !strings.HasPrefix(key, chunksName+"/") {
		return nil
	}
	usage, err := f.FS.GetDiskUsage(f.Dir)
	if err != nil {
		return fmt.Errorf("backup: free space of %s: %w", f.Dir, err)
	}
	if usage.AvailBytes < f.KeepFree+uint64(size) {
		return fmt.Errorf("%w, which must leave %d MiB free in %s", ErrNoRoom, f.KeepFree>>20, f.Dir)
	}
	return nil
}

// makeDir creates a folder and its parents, and syncs their names.
func (f Folder) makeDir(dir string) error {
	parent := f.FS.PathDir(dir)
	if _, err := f.FS.Stat(dir); !oserror.IsNotExist(err) || parent == dir {
		return nil // another error is returned when the folder is used
	}
	if err := f.makeDir(parent); err != nil {
		return err
	}
	if err := f.FS.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return syncDir(f.FS, parent)
}

// Get returns the content of a file.
func (f Folder) Get(ctx context.Context, key string) ([]byte, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return readSmall(f.FS, f.path(key), maxObject)
}

// Remove removes a file, if it exists, and the folders that it leaves empty. The folder of locks stays, because others may be
// about to write there.
func (f Folder) Remove(ctx context.Context, key string) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := f.FS.Remove(f.path(key)); err != nil && !oserror.IsNotExist(err) {
		return fmt.Errorf("backup: %w", err)
	}
	dir := path.Dir(key)
	for dir != "." && dir != locksName && f.FS.Remove(f.path(dir)) == nil {
		dir = path.Dir(dir)
	}
	if err := syncDir(f.FS, f.path(dir)); !oserror.IsNotExist(err) { // a concurrent call may have removed the folder
		return err
	}
	return nil
}

// Walk calls visit for every file below a folder.
func (f Folder) Walk(ctx context.Context, folder string, visit func(objectstore.Object)) error {
	names, err := f.FS.List(f.path(folder))
	if err != nil && !oserror.IsNotExist(err) {
		return fmt.Errorf("backup: %w", err)
	}
	for _, n := range names {
		key := folder + "/" + n
		switch info, err := f.FS.Stat(f.path(key)); {
		case oserror.IsNotExist(err):
		case err != nil:
			return fmt.Errorf("backup: %w", err)
		case info.IsDir():
			if err := f.Walk(ctx, key, visit); err != nil {
				return err
			}
		default:
			visit(objectstore.Object{Key: key, Size: info.Size(), Modified: info.ModTime()})
		}
	}
	return ctx.Err()
}

// Folders returns the names of the folders in a folder, or at the top if that is empty.
func (f Folder) Folders(_ context.Context, folder string) (folders []string, err error) {
	if folder != "" {
		f.Dir = f.path(folder)
	}
	names, err := f.FS.List(f.Dir)
	if err != nil {
		return nil, fmt.Errorf("backup: list %s: %w", f.Dir, err)
	}
	for _, n := range names {
		switch info, err := f.FS.Stat(f.path(n)); {
		case oserror.IsNotExist(err):
		case err != nil:
			return nil, fmt.Errorf("backup: list %s: %w", f.Dir, err)
		case info.IsDir():
			folders = append(folders, n)
		}
	}
	return folders, nil
}
