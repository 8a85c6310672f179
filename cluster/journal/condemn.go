package journal

import (
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// condemnedName is the name of the file that marks a folder whose content was found to be wrong in a comparison with the other
// replicas.
const condemnedName = "CONDEMNED"

// ErrCondemned is returned if a folder that was condemned is opened. Its content must not be used, and other nodes have all of
// it. ClearCondemned empties the folder.
var ErrCondemned = errors.New("journal: data folder marked as damaged")

// Condemn marks the folder, so that it cannot be opened again. The caller must have checked that other replicas have all of its
// content.
func (s *Store) Condemn(reason string) error {
	return writeFile(s.fs, s.opts.Dir, condemnedName, reason+"\n")
}

// readMark returns the text of a file that marks the folder.
func readMark(fs vfs.FS, dir, name string) (reason string, found bool, _ error) {
	f, err := fs.Open(fs.PathJoin(dir, name))
	if oserror.IsNotExist(err) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("journal: open %s: %w", name, err)
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, 4096))
	if err != nil {
		return "", false, fmt.Errorf("journal: read %s: %w", name, err)
	}
	return string(text), true, nil
}

// checkCondemned returns ErrCondemned if the folder is condemned.
func checkCondemned(fs vfs.FS, dir string) error {
	reason, found, err := readMark(fs, dir, condemnedName)
	if !found {
		return err
	}
	return fmt.Errorf("%w: %s: %sIts peers have all of its data: start it as a new node with an empty folder, and it copies the data from them", ErrCondemned, dir, reason)
}

// ClearCondemned empties a condemned folder, so that a new node can be created in it. Other folders are not changed. The mark is
// removed last, so that after a crash the folder is still condemned.
//
// Errors: ErrLocked, and those of the file system.
func ClearCondemned(fs vfs.FS, dir string) error {
	if err := checkCondemned(fs, dir); !errors.Is(err, ErrCondemned) {
		return err
	}
	lock, err := fs.Lock(fs.PathJoin(dir, lockName))
	if err != nil {
		return fmt.Errorf("%w: %s (%v)", ErrLocked, dir, err)
	}
	err = clearFolder(fs, dir)
	return errors.Join(err, lock.Close())
}

func clearFolder(fs vfs.FS, dir string) error {
	for _, name := range [...]string{dbName, filesName, inName, IndexName, OperatorName, RemovedName, markerName} {
		if err := fs.RemoveAll(fs.PathJoin(dir, name)); err != nil && !oserror.IsNotExist(err) {
			return fmt.Errorf("journal: renew %s: %w", dir, err)
		}
	}
	if err := syncDir(fs, dir); err != nil {
		return err
	}
	if err := fs.Remove(fs.PathJoin(dir, condemnedName)); err != nil {
		return fmt.Errorf("journal: renew %s: %w", dir, err)
	}
	return syncDir(fs, dir)
}
