// Package datadir examines and creates data folders, and stores the addresses of the other nodes in them.
package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"parley/cluster/journal"
)

// Empty reports whether a data folder is missing, or has only files that journal.IsLeftover accepts.
func Empty(dir string) (bool, error) {
	entries, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return true, nil
	case err != nil:
		return false, fmt.Errorf("data folder: %w", err)
	}
	for _, e := range entries {
		if !journal.IsLeftover(e.Name()) {
			return false, nil
		}
	}
	return true, nil
}

// Temporary creates a folder for a demo or a benchmark, and returns a function that deletes it.
func Temporary() (dir string, remove func() error, err error) {
	if dir, err = os.MkdirTemp("", "parley-demo-"); err != nil {
		return "", nil, fmt.Errorf("data folder: %w", err)
	}
	return dir, func() error { return os.RemoveAll(dir) }, nil
}
