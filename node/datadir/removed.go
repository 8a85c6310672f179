package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"parley/cluster/journal"
)

// MarkRemoved records that the cluster has refused the node of a data folder as replaced or decommissioned.
func MarkRemoved(dir string, refusal error) error {
	return os.WriteFile(filepath.Join(dir, journal.RemovedName), fmt.Appendln(nil, refusal), 0o644)
}

// UnmarkRemoved removes that record, if the folder has one.
func UnmarkRemoved(dir string) error {
	if err := os.Remove(filepath.Join(dir, journal.RemovedName)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Removed reports whether a data folder has the record of MarkRemoved.
func Removed(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, journal.RemovedName))
	return err == nil
}
