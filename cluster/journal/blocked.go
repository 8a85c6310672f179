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
	Outdated BlockReason = "OUTDATED" // the folder, or its cluster, lacks entries that were acknowledged
	Forked   BlockReason = "FORKED"   // the folder has committed entries that the leader of a shard lacks
)

var blockReasons = [...]BlockReason{Outdated, Forked}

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
		text, found, err := readMark(fs, dir, string(reason))
		if err != nil {
			return err
		}
		if found {
			return fmt.Errorf("%w because of %s: %s", ErrBlocked, fs.PathJoin(dir, string(reason)), strings.TrimSpace(text))
		}
	}
	return nil
}

// unblock removes the files that Block has written.
func (s *Store) unblock() error {
	for _, reason := range blockReasons {
		err := s.fs.Remove(s.fs.PathJoin(s.opts.Dir, string(reason)))
		if err != nil && !oserror.IsNotExist(err) {
			return fmt.Errorf("journal: unblock the folder: %w", err)
		}
	}
	return syncDir(s.fs, s.opts.Dir)
}
