package journal

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Contents of the data folder: PARLEY identifies its format, LOCK is locked by the process that uses it, db is the database, and
// files contains attachments.
const (
	markerName = "PARLEY"
	lockName   = "LOCK"
	dbName     = "db"
	filesName  = "files"
	inName     = "incoming" // snapshots that are being received
)

// folderFormat is the format number of the whole folder. A program can open its own format and older ones. If the cluster version
// is higher than this number, the marker contains the cluster version instead, so the next format gets the number of the cluster
// version that introduces it.
const folderFormat = 2

// shardsFormat is the format of a database whose cluster has fewer than id.MaxShards shards. A program that supports only older
// formats would look for entities in the wrong shards, and refuses it.
const shardsFormat = 4

// folderState records whether the first batch of the database is known to be on disk. Without it, a lost database could not be
// distinguished from a new one.
type folderState string

const (
	folderNew   folderState = "creating"
	folderReady folderState = "ready"
)

// marker is the contents of the file PARLEY.
type marker struct {
	format int
	state  folderState
}

func markerText(format int, s folderState) string {
	return fmt.Sprintf("parley data folder\nformat %d\nstate %s\n", format, s)
}

// MarkVersion writes the cluster's version into the marker of the folder. After that, programs that do not support the version
// refuse the folder before they open the database, so the database may use the format of that version. A version that is lower
// than the current one has no effect. MarkVersion must not be called concurrently.
func (s *Store) MarkVersion(version int) error {
	if version > s.marked {
		if err := writeFile(s.fs, s.opts.Dir, markerName, markerText(version, folderReady)); err != nil {
			return fmt.Errorf("journal: %w", err)
		}
		s.marked = version
	}
	return s.raisePebbleFormat(version)
}

// claimFolder creates the folder, or checks that it belongs to parley, and locks it. It returns the content of the marker. A
// folder with a format above newest is refused.
//
// Errors: ErrForeign, ErrNewer, ErrLocked, ErrCondemned, each with the remedy.
func claimFolder(fs vfs.FS, dir string, newest int) (marker, io.Closer, error) {
	marked, err := prepare(fs, dir)
	if err != nil {
		return marker{}, nil, err
	}
	lock, err := fs.Lock(fs.PathJoin(dir, lockName))
	if err != nil {
		return marker{}, nil, fmt.Errorf("%w: %s (%v). Stop the other parley first, or give this one another folder", ErrLocked, dir, err)
	}
	m, err := readOrMakeMarker(fs, dir, marked, newest)
	if err != nil {
		lock.Close()
		return marker{}, nil, err
	}
	return m, lock, nil
}

// Prepare creates a data folder without a log, or checks that an existing folder belongs to parley.
//
// Errors: ErrForeign, ErrCondemned and ErrBlocked, each with the remedy, and those of the file system.
func Prepare(fs vfs.FS, dir string) error {
	if _, err := prepare(fs, dir); err != nil {
		return err
	}
	return CheckBlocked(fs, dir)
}

// prepare is Prepare without the check for a blocked folder, and reports whether the folder has a marker.
func prepare(fs vfs.FS, dir string) (marked bool, err error) {
	if err := makeDir(fs, dir); err != nil {
		return false, err
	}
	names, err := fs.List(dir)
	if err != nil {
		return false, fmt.Errorf("%w: %s cannot be read (%v). Give a folder that belongs to this user", ErrForeign, dir, err)
	}
	if err := checkCondemned(fs, dir); err != nil {
		return false, err
	}
	marked = slices.Contains(names, markerName)
	if !marked && slices.ContainsFunc(names, func(name string) bool { return !IsLeftover(name) }) {
		return false, fmt.Errorf("%w: %s contains other files, but no %s. "+
			"Give an empty folder, or one that parley has created", ErrForeign, dir, markerName)
	}
	return marked, nil
}

// IsLeftover reports whether a data folder with a file of this name can still count as empty. Such files come from the
// file system, from a node that waits for its centre, or from a creation that was interrupted before the marker was
// written. Keys and the addresses of other nodes are kept when a condemned folder is emptied.
func IsLeftover(name string) bool {
	switch name {
	case lockName, markerName + ".tmp", "lost+found", KeysName, NodesName, NodesName + ".tmp", OperatorName, RemovedName:
		return true
	}
	return false
}

// Names that the program may use in the data folder in addition to the log: a folder of keys, a file with the addresses of the
// other nodes, a folder of indexes, which are derived from the log and deleted with it, and the file by which operators reach
// the running node, which is deleted with it too.
const (
	IndexName    = "index"
	KeysName     = "keys"
	NodesName    = "NODES"
	OperatorName = "OPERATOR"
)

// RemovedName is the file that tells parley doctor that the cluster has removed the node of a folder. It does not keep
// the folder from being opened, because one peer with a wrong view must not end a node for good.
const RemovedName = "REMOVED"

// Exists reports whether a data folder contains the log of a node whose creation was completed. It does not check anything else.
func Exists(fs vfs.FS, dir string) (bool, error) {
	f, err := fs.Open(fs.PathJoin(dir, markerName))
	if oserror.IsNotExist(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("open marker of %s: %w", dir, err)
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, 4096))
	if err != nil {
		return false, fmt.Errorf("read marker of %s: %w", dir, err)
	}
	return !strings.Contains(string(text), "\nstate "+string(folderNew)), nil
}

func readOrMakeMarker(fs vfs.FS, dir string, marked bool, newest int) (marker, error) {
	if !marked {
		return marker{folderFormat, folderNew}, writeFile(fs, dir, markerName, markerText(folderFormat, folderNew))
	}
	f, err := fs.Open(fs.PathJoin(dir, markerName))
	if err != nil {
		return marker{}, fmt.Errorf("open marker of %s: %w", dir, err)
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, 4096))
	if err != nil {
		return marker{}, fmt.Errorf("read marker of %s: %w", dir, err)
	}
	return parseMarker(dir, string(text), newest)
}

func parseMarker(dir, text string, newest int) (marker, error) {
	lines := strings.Split(text, "\n")
	if len(lines) < 3 || lines[0] != "parley data folder" {
		return marker{}, fmt.Errorf("%w: the file %s in %s was not written by parley. Give an empty folder, or one that parley has created", ErrForeign, markerName, dir)
	}
	n, err := strconv.Atoi(strings.TrimPrefix(lines[1], "format "))
	if err != nil {
		return marker{}, fmt.Errorf("%w: the file %s in %s has no format number. Restore the folder from a backup", ErrForeign, markerName, dir)
	}
	if n > newest {
		return marker{}, fmt.Errorf("%w: %s has format %d, but this program knows only %d. Run the newer parley that wrote it, or restore a backup of the older version", ErrNewer, dir, n, newest)
	}
	return marker{n, folderState(strings.TrimPrefix(lines[2], "state "))}, nil
}
