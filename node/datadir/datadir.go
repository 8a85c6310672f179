// Package datadir examines and creates data folders, and stores the addresses of the other nodes in them.
package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"parley/cluster/journal"
)

// Empty reports whether a data folder is missing, or contains only a node's keys and the addresses of other nodes.
func Empty(dir string) (bool, error) {
	entries, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return true, nil
	case err != nil:
		return false, fmt.Errorf("data folder: %w", err)
	}
	for _, e := range entries {
		if e.Name() != journal.KeysName && e.Name() != journal.NodesName {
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
