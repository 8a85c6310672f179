package tables

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/backup"
	"parley/internal/objectstore"
)

// Destination is a folder or a bucket. objectstore.Bucket documents the methods.
type Destination interface {
	fmt.Stringer
	Put(ctx context.Context, key string, data []byte) error
	Get(ctx context.Context, key string) ([]byte, error)
	Remove(ctx context.Context, key string) error
	Walk(ctx context.Context, folder string, visit func(objectstore.Object)) error
}

// GroupFS creates folders that the owner's group can read, because other programs read the tables.
type GroupFS struct{ vfs.FS }

// MkdirAll implements vfs.FS.
func (f GroupFS) MkdirAll(dir string, _ os.FileMode) error { return f.FS.MkdirAll(dir, 0o750) }

// withHiddenParts returns a destination in which the tables' readers skip unfinished files.
func withHiddenParts(d Destination) Destination {
	folder, isFolder := d.(backup.Folder)
	if !isFolder {
		return d
	}
	folder.HideUnfinished = true
	return folder
}

// PathOf returns a destination as receipts show it: a bucket with its prefix, or a host with a folder.
func PathOf(d Destination) string {
	if objectstore.IsLocation(d.String()) {
		return d.String()
	}
	host, _ := os.Hostname()
	folder, err := filepath.Abs(d.String())
	if err != nil {
		folder = d.String()
	}
	return host + ":" + folder
}

// ownFile matches the files that runs write, and those that a killed run has left unfinished. No others are ever
// removed.
var ownFile = regexp.MustCompile(
	`^((conversations|parts|states)/\.?\d+-\d\d-\d\d|agents/\.?agents)\.(parquet|csv)(\.[\d-]+\.part)?$`,
)

// listFiles returns the sizes of the tables' files, by path.
func listFiles(ctx context.Context, d Destination) (map[string]int64, error) {
	sizes := map[string]int64{}
	for _, table := range []string{conversationsTable, partsTable, statesTable, agentsTable} {
		err := d.Walk(ctx, table, func(o objectstore.Object) {
			if ownFile.MatchString(o.Key) {
				sizes[o.Key] = o.Size
			}
		})
		if err != nil {
			return nil, err
		}
	}
	return sizes, nil
}

// ErrOtherCentre is returned for a destination that has the tables of another centre.
var ErrOtherCentre = errors.New("it has the tables of another centre: choose another place, or empty this one")

const ownerPath = "owner.json"

// owner is the first file of a destination, and never changes.
type owner struct {
	Centre      string `json:"centre"`
	Destination string `json:"destination"` // identifies a shared folder, whose path differs between hosts
}

// claim makes sure that a destination belongs to a centre, and returns its id.
func claim(ctx context.Context, o Options, centre string) (string, error) {
	var own owner
	data, err := o.To.Get(ctx, ownerPath)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		own.Centre = centre
		if own.Destination, err = randomID(o.Rand); err != nil {
			return "", err
		}
		return own.Destination, writeJSON(ctx, o.To, ownerPath, own)
	case err != nil:
		return "", err
	case json.Unmarshal(data, &own) != nil || own.Centre != centre:
		return "", fmt.Errorf("%s: %w", o.To, ErrOtherCentre)
	}
	return own.Destination, nil
}

func writeJSON(ctx context.Context, d Destination, path string, v any) error {
	data, err := json.MarshalIndent(v, "", " ")
	if err != nil {
		return err
	}
	return d.Put(ctx, path, append(data, '\n'))
}

// Warning returns a warning for operators if a destination may keep the files that runs have replaced, or else nothing.
func Warning(ctx context.Context, d Destination) string {
	bucket, isBucket := d.(*objectstore.Bucket)
	if !isBucket {
		return ""
	}
	return bucket.RetentionWarning(ctx, "erased data stays in old versions of the tables")
}
