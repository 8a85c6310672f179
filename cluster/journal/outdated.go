package journal

import (
	"errors"
	"fmt"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// outdatedName is the name of the file that marks a folder whose log lacks entries that its node has acknowledged.
const outdatedName = "OUTDATED"

// ErrOutdated is returned if a folder is opened after MarkOutdated.
var ErrOutdated = errors.New("journal: data folder marked as outdated")

// MarkOutdated keeps the folder from being opened again. Unlike a condemned folder, it is never emptied, because other
// replicas may lack its content. text is the reason and the remedy for the operator.
func (s *Store) MarkOutdated(text string) error {
	return writeFile(s.fs, s.opts.Dir, outdatedName, text+"\n")
}

// CheckOutdated returns ErrOutdated if the folder has the mark.
func CheckOutdated(fs vfs.FS, dir string) error {
	text, found, err := readMark(fs, dir, outdatedName)
	if !found {
		return err
	}
	return fmt.Errorf("%w by %s: %s", ErrOutdated, fs.PathJoin(dir, outdatedName), strings.TrimSpace(text))
}
