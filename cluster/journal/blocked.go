package journal

import (
	"errors"
	"fmt"
	"strings"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// BlockReason is the reason why a node must not start with a data folder. Its value is the name of the file that marks
// the folder. Unlike a condemned folder, a blocked one is never emptied, because other replicas may lack its content.
type BlockReason string

// Reasons to block a folder.
const (
	Outdated   BlockReason = "OUTDATED"   // the folder lacks entries that its node has acknowledged
	Forked     BlockReason = "FORKED"     // the folder has committed entries that the leader of a shard lacks
	RolledBack BlockReason = "ROLLEDBACK" // the cluster lacks entries that its continuous backup has
)

var blockReasons = [...]BlockReason{Outdated, Forked, RolledBack}

// ErrBlocked is returned if a folder is opened after Store.Block.
var ErrBlocked = errors.New("journal: data folder refused")

// Block keeps the folder from being opened again, except for a recovery. text is the cause and the remedy for the
// operator.
func (s *Store) Block(reason BlockReason, text string) error {
	return writeFile(s.fs, s.opts.Dir, string(reason), text+"\n")
}

// CheckBlocked returns ErrBlocked, with the cause and the remedy, if the folder is blocked.
func CheckBlocked(fs vfs.FS, dir string) error {
	for _, reason := range blockReasons {
		if err := reason.Check(fs, dir); err != nil {
			return err
		}
	}
	return nil
}

// Check is CheckBlocked for this reason alone.
func (reason BlockReason) Check(fs vfs.FS, dir string) error {
	text, found, err := readMark(fs, dir, string(reason))
	if err != nil || !found {
		return err
	}
	return fmt.Errorf("%w because of %s: %s", ErrBlocked, fs.PathJoin(dir, string(reason)), strings.TrimSpace(text))
}

// clearMarks removes the marks that no longer hold after a recovery. RolledBack is not among them, because
// a recovery does not bring back what only the backup has.
func (s *Store) clearMarks() error {
	for _, name := range []string{string(Outdated), string(Forked), RemovedName} {
		err := s.fs.Remove(s.fs.PathJoin(s.opts.Dir, name))
		if err != nil && !oserror.IsNotExist(err) {
			return fmt.Errorf("journal: clear the marks of the folder: %w", err)
		}
	}
	return syncDir(s.fs, s.opts.Dir)
}
