package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"parley/cluster/journal"
)

// emptyFolder reports whether a data folder is missing, or contains only a node's keys and the addresses of other nodes.
func emptyFolder(dir string) (bool, error) {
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

// temporaryFolder creates a folder that the demo may delete.
func temporaryFolder() (dir string, remove func() error, err error) {
	if dir, err = os.MkdirTemp("", "parley-demo-"); err != nil {
		return "", nil, fmt.Errorf("data folder: %w", err)
	}
	return dir, func() error { return os.RemoveAll(dir) }, nil
}
