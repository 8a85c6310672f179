package tables

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"time"

	"parley/gateway/protocol"
	"parley/internal/zone"
)

const manifestPath = "manifest.json"

// layout numbers the columns and the rules by which they are filled. The files of another layout are written again.
const layout = 2

// manifest describes the result of a complete run.
type manifest struct {
	Layout   int             `json:"layout"`
	AsOf     time.Time       `json:"as_of"`
	Zone     string          `json:"zone"`
	Format   string          `json:"format"`
	Personal bool            `json:"personal"`
	Files    map[string]file `json:"files"` // by path

	// The next run continues from these.
	Cursor     string                    `json:"cursor"`
	Attributes []protocol.TableAttribute `json:"attributes"`
	Names      map[string]string         `json:"names"`
}

type file struct {
	Rows   int    `json:"rows"`
	Bytes  int    `json:"bytes"`
	SHA256 string `json:"sha256"`
}

// readManifest returns nil if the destination has no manifest. A file of that name that parley has not written is an
// error, unless the destination was claimed before.
func readManifest(ctx context.Context, d Destination) (*manifest, error) {
	data, err := d.Get(ctx, manifestPath)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	m := &manifest{}
	if json.Unmarshal(data, m) == nil && m.Layout != 0 {
		return m, nil
	}
	_, err = d.Get(ctx, ownerPath)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s has a %s of another program: choose another place", d, manifestPath)
	}
	return nil, err
}

// fits reports whether the files have the form that the options ask for.
func (m *manifest) fits(o Options) bool {
	return m.Layout == layout && m.Format == o.Format && m.Personal == o.Personal
}

// check returns errStale if the files cannot be continued.
func (m *manifest) check(o Options, sizes map[string]int64) error {
	if !m.fits(o) {
		return fmt.Errorf("%w: they have another format or other columns", errStale)
	}
	for path := range m.Files {
		if _, present := sizes[path]; !present {
			return fmt.Errorf("%w: %s is missing", errStale, path)
		}
	}
	return nil
}

// statesSince returns the start of the first day whose states may have changed. The hour is for states that were on
// their way, and for clocks that differ.
func (m *manifest) statesSince() time.Time {
	return startOfDay(m.AsOf.Add(-time.Hour).In(zone.OrUTC(m.Zone)), 0)
}

// outdatedBy reports whether rows that have not changed may need another name or another column.
func (m *manifest) outdatedBy(c *protocol.TableCentre) bool {
	for object, name := range m.Names {
		if c.Names[object] != name {
			return true
		}
	}
	return !slices.Equal(m.Attributes, c.Attributes)
}
