package datadir

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"parley/cluster/journal"
)

// Operator says how the node that runs on a data folder is reached. Only the node's user can read it, so the key proves access to the folder.
type Operator struct {
	Ops string `json:"ops"` // address of the operations port
	Key string `json:"key"` // new at each start

	// These settings may come from the command line of the node, which parley doctor cannot see.
	Name string `json:"name,omitempty"`
	Keys string `json:"keys,omitempty"` // an absolute path
}

// WriteOperator replaces the file of a data folder.
func WriteOperator(dir string, o Operator) error {
	if err := RemoveOperator(dir); err != nil { // an existing file would keep its mode
		return err
	}
	data, _ := json.Marshal(o) // cannot fail for strings
	return os.WriteFile(filepath.Join(dir, journal.OperatorName), data, 0o600)
}

// RemoveOperator removes the file of a data folder, if it has one.
func RemoveOperator(dir string) error {
	if err := os.Remove(filepath.Join(dir, journal.OperatorName)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// ErrNoNode is returned for a data folder on which no node runs.
var ErrNoNode = errors.New("no node runs")

// ReadOperator reads the file of a data folder. Its errors include the remedy.
func ReadOperator(dir string) (o Operator, err error) {
	data, err := os.ReadFile(filepath.Join(dir, journal.OperatorName))
	if err == nil {
		err = json.Unmarshal(data, &o)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return o, fmt.Errorf("%w on %s: start it, or give the data folder of a running node with --data or --config",
			ErrNoNode, dir)
	case errors.Is(err, fs.ErrPermission):
		return o, fmt.Errorf("%s cannot be read: run the command as the user that runs the node", dir)
	case err != nil:
		return o, fmt.Errorf("data folder %s: %w", dir, err)
	}
	return o, nil
}
