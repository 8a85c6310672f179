package store

import (
	"errors"
	"log/slog"
	"sync"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// damagedName is the name of the file that marks the folder of a store in which damage was found. Open reads only a few
// blocks, so it would not find the damage again.
const damagedName = "DAMAGED"

// damage records that Pebble has read a block with a wrong checksum, for a caller or for a compaction.
type damage struct {
	fs    vfs.FS
	dir   string
	log   *slog.Logger
	once  sync.Once
	found chan struct{} // closed when damage was found
}

// record replaces Pebble's own handler, which ends the process.
func (d *damage) record(info pebble.DataCorruptionInfo) {
	d.once.Do(func() {
		d.log.Error("an index is damaged", "file", info.Path, "err", info.Details.Error())
		if err := d.mark(); err != nil {
			d.log.Warn("the folder of the damaged index is not marked", "dir", d.dir, "err", err)
		}
		close(d.found)
	})
}

func (d *damage) mark() error {
	f, err := d.fs.Create(d.fs.PathJoin(d.dir, damagedName), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	if err := f.Close(); err != nil {
		return err
	}
	dir, err := d.fs.OpenDir(d.dir)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

func (d *damage) marked() bool {
	_, err := d.fs.Stat(d.fs.PathJoin(d.dir, damagedName))
	return err == nil
}

// discard removes the folder of a closed store if damage was found. This works on a full disk too, where no mark can be
// written.
func (d *damage) discard() error {
	select {
	case <-d.found:
		return d.fs.RemoveAll(d.dir)
	default:
		return nil
	}
}

// Damaged returns a channel that is closed when damage is found. Reads of the damaged part fail from then on, and the
// store is empty when it is opened again.
func (s *Store) Damaged() <-chan struct{} { return s.damage.found }
