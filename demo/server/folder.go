package server

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/journal"
	"parley/demo"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/cfg"
)

// ErrNotDemo is returned for data that a demo has not created. A demo would overwrite its settings, add an administrator, and print
// sign-in links.
var ErrNotDemo = errors.New("it was not created by parley demo, and the demo would change its settings and add an administrator. Give a new folder with --data, or run this centre with parley serve")

// CheckFolder refuses a data folder unless it is new or that of an earlier demo with one node. It does not change the data. empty reports that
// nothing is configured yet.
//
// Errors: ErrNotDemo, and those of journal.OpenStore.
func CheckFolder(dir string, now func() time.Time) (empty bool, err error) {
	for _, name := range []string{journal.KeysName, journal.NodesName} { // only parley serve and parley restore write these
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			return false, notDemo(dir)
		}
	}
	o, err := originOf(dir, now)
	if err == nil && o != originNew && o != originDemo {
		return false, notDemo(dir)
	}
	return o == originNew, err
}

// CheckClusterFolder is CheckFolder for the folder of a demo with three nodes, which has a folder for each,
// and for each added one.
func CheckClusterFolder(dir string, now func() time.Time) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("data folder: %w", err)
	}
	found := map[origin]bool{}
	for _, e := range entries {
		switch {
		case e.Name() == "lost+found", !e.IsDir() && e.Name() != "PARLEY": // such as a file with the demo's output
		case slices.Contains(NodeNames, e.Name()), slices.Contains(addedNames, e.Name()):
			o, err := originOf(filepath.Join(dir, e.Name()), now)
			if err != nil {
				return err
			}
			found[o] = true
		default:
			return fmt.Errorf("%s contains %s, so it is not the folder of a demo with three nodes. Give a new folder with --data", dir, e.Name())
		}
	}
	if found[originOther] || found[originUnknown] && !found[originDemo] {
		return notDemo(dir)
	}
	return nil
}

// removeFolder deletes the data of a node that has left the demo's cluster.
func removeFolder(dir string) error { return os.RemoveAll(dir) }

func notDemo(dir string) error { return fmt.Errorf("%s is refused: %w", dir, ErrNotDemo) }

// origin says who has begun the centre in a data folder.
type origin int

const (
	originNew     origin = iota // nothing is configured yet
	originDemo                  // a demo
	originOther                 // somebody else
	originUnknown               // the node has no replica of the configuration
)

// originOf reads the first change of the configuration, which stays whatever was changed later. So it also recognises the demos of all
// releases, and needs no mark in the folder.
func originOf(dir string, now func() time.Time) (o origin, err error) {
	if made, err := journal.Exists(vfs.Default, dir); err != nil || !made {
		return originNew, err
	}
	store, err := journal.OpenStore(journal.Options{Dir: dir, Now: now, Logger: slog.New(slog.DiscardHandler), Newest: entity.Version, ReserveBytes: -1})
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	if store.Group(0).State != journal.Held {
		return originUnknown, nil
	}
	events, err := store.Events(0, demo.Org, 1, 1)
	if err != nil || len(events) == 0 {
		return originNew, err
	}
	first, err := event.Decode(events[0].Data, func() event.Message { return &cfg.Event{} })
	if err == nil && demo.Began(&first) {
		return originDemo, nil
	}
	return originOther, err
}
