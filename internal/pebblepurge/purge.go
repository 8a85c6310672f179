// Package pebblepurge removes deleted and overwritten values of some keys from the files of a Pebble database, at a cost that does not
// grow with the database.
//
// A compaction of a few keys takes every table that overlaps them down to the next level, together with all that those tables overlap
// there. A table from a flush has keys from everywhere, so this rewrites most of the database. A Purger therefore has Pebble end its
// tables at the borders of the keys. Only these small tables go further down, and each costs one table of each level. The borders
// affect the cost alone: what is removed follows from Pebble's compaction.
package pebblepurge

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/internal/backoff"
)

// Span contains the keys from Start on and before End.
type Span struct{ Start, End []byte }

// Purger purges one database. Its methods are safe for concurrent use.
type Purger struct {
	fs         vfs.FS
	dir        string
	tableBytes int64

	running chan struct{}            // has an element during a purge
	borders atomic.Pointer[[][]byte] // sorted keys before which tables end; nil outside of a purge
	lowest  atomic.Bool              // a compaction is writing to the lowest level, where small tables would stay for good
}

// New prepares the options of the database in dir, and limits its tables to about tableBytes. The file system must be a freshfs.FS, and
// only one compaction may run at a time.
func New(o *pebble.Options, dir string, tableBytes int64) *Purger {
	p := &Purger{fs: o.FS, dir: dir, tableBytes: tableBytes, running: make(chan struct{}, 1)}
	for level := range o.TargetFileSizes {
		o.TargetFileSizes[level] = min(2<<20<<level, tableBytes) // Pebble's own sizes double without a limit
	}
	o.Experimental.SpanPolicyFunc = p.policy
	if o.EventListener == nil {
		o.EventListener = &pebble.EventListener{}
	}
	o.EventListener.CompactionBegin = func(c pebble.CompactionInfo) { p.lowest.Store(c.Output.Level == len(o.Levels)-1) }
	o.EventListener.CompactionEnd = func(pebble.CompactionInfo) { p.lowest.Store(false) }
	return p
}

// policy returns the key before which a table that begins with first must end, or nil.
func (p *Purger) policy(first []byte) (_ pebble.SpanPolicy, end []byte, _ error) {
	if borders := p.borders.Load(); borders != nil && !p.lowest.Load() {
		next, found := slices.BinarySearchFunc(*borders, first, bytes.Compare)
		if found {
			next++
		}
		if next < len(*borders) {
			end = (*borders)[next]
		}
	}
	return pebble.SpanPolicy{}, end, nil
}

// Purge returns when no file contains a value of the spans that was deleted, overwritten or excised before the call. It waits for open
// iterators, because they keep files. The database must have no snapshots and no range keys. After an error it has to be called again.
func (p *Purger) Purge(ctx context.Context, db *pebble.DB, spans []Span) error {
	select {
	case p.running <- struct{}{}:
		defer func() { <-p.running }()
	case <-ctx.Done():
		return ctx.Err()
	}
	logs, err := p.files(".log")
	if err != nil {
		return err
	}
	defer p.borders.Store(nil)
	if err := p.compact(ctx, db, spans); err != nil {
		return err
	}
	if err := rewriteVirtual(ctx, db); err != nil {
		return err
	}
	for _, name := range logs { // the flush has made them obsolete, but Pebble keeps some for reuse
		if err := p.fs.Remove(p.fs.PathJoin(p.dir, name)); err != nil && !oserror.IsNotExist(err) {
			return err
		}
	}
	if err := p.awaitTables(ctx, db); err != nil {
		return err
	}
	dir, err := p.fs.OpenDir(p.dir)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

// compact sets the borders, flushes the database, and compacts the spans that have old values.
func (p *Purger) compact(ctx context.Context, db *pebble.DB, all []Span) error {
	spans, err := p.needed(ctx, db, all)
	if err != nil {
		return err
	}
	borders, err := baseBorders(db)
	if err != nil {
		return err
	}
	for _, s := range spans {
		borders = append(borders, s.Start, s.End)
	}
	slices.SortFunc(borders, bytes.Compare)
	borders = slices.CompactFunc(borders, bytes.Equal)
	p.borders.Store(&borders)
	if err := db.Flush(); err != nil {
		return err
	}
	for _, s := range spans {
		// The flush, or the compaction of another span, may have removed them.
		old, err := hasOldValues(ctx, db, s)
		if err == nil && old {
			err = db.Compact(ctx, s.Start, s.End, false)
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// needed returns the spans that have old values, in order. It joins those that are close enough to share a table.
func (p *Purger) needed(ctx context.Context, db *pebble.DB, all []Span) (spans []Span, err error) {
	for _, s := range slices.SortedFunc(slices.Values(all), func(a, b Span) int { return bytes.Compare(a.Start, b.Start) }) {
		old, err := hasOldValues(ctx, db, s)
		if err != nil {
			return nil, err
		}
		if !old {
			continue
		}
		if n := len(spans) - 1; n >= 0 {
			var between uint64
			if bytes.Compare(spans[n].End, s.Start) < 0 {
				if between, err = db.EstimateDiskUsage(spans[n].End, s.Start); err != nil {
					return nil, err
				}
			}
			if between < uint64(p.tableBytes/2) {
				spans[n].End = slices.MaxFunc([][]byte{spans[n].End, s.End}, bytes.Compare)
				continue
			}
		}
		spans = append(spans, s)
	}
	return spans, nil
}

// hasOldValues reports whether a key of the span has several versions, or may be below the deletion of a range.
func hasOldValues(ctx context.Context, db *pebble.DB, s Span) (bool, error) {
	stats, err := db.ScanStatistics(ctx, s.Start, s.End, pebble.ScanStatisticsOptions{})
	return stats.Accumulated.KindsCount != stats.Accumulated.LatestKindsCount, errors.Join(err, ctx.Err())
}

// maxBaseBorders bounds the number of tables that one flush writes.
const maxBaseBorders = 128

// baseBorders returns where the tables begin that are next below level 0. If the tables of a flush end there, the next purge does not
// have to compact all of them.
func baseBorders(db *pebble.DB) (borders [][]byte, err error) {
	levels, err := db.SSTables()
	if err != nil {
		return nil, err
	}
	for _, tables := range levels[1:] {
		for i := 0; i < len(tables); i += 1 + len(tables)/maxBaseBorders {
			borders = append(borders, tables[i].Smallest.UserKey)
		}
		if len(borders) > 0 {
			break
		}
	}
	return borders, nil
}

// rewriteVirtual rewrites virtual tables, which are parts of a file. An excise does not change the rest of that file. A compaction skips
// a table of the lowest level if no newer data overlaps it, so a deletion of range keys is written first.
func rewriteVirtual(ctx context.Context, db *pebble.DB) error {
	levels, err := db.SSTables()
	if err != nil {
		return err
	}
	for _, tables := range levels {
		for i := range tables {
			if !tables[i].Virtual {
				continue
			}
			first, last := tables[i].Smallest.UserKey, append(slices.Clone(tables[i].Largest.UserKey), 0)
			if err := db.RangeKeyDelete(first, last, pebble.NoSync); err != nil {
				return err
			}
			if err := db.Flush(); err != nil {
				return err
			}
			if err := db.Compact(ctx, first, last, false); err != nil {
				return err
			}
		}
	}
	return nil
}

// awaitTables waits until Pebble has deleted the files of obsolete tables in the background. A file that is not in use may also be a new
// table that is being written. It polls, because Pebble's events do not tell when a table comes into use.
func (p *Purger) awaitTables(ctx context.Context, db *pebble.DB) error {
	unused, err := p.files(".sst")
	if err != nil {
		return err
	}
	for retries := 0; ; retries++ {
		levels, err := db.SSTables()
		if err != nil {
			return err
		}
		for _, tables := range levels {
			for i := range tables {
				delete(unused, uint64(tables[i].BackingSSTNum))
			}
		}
		for n, name := range unused {
			if _, err := p.fs.Stat(p.fs.PathJoin(p.dir, name)); oserror.IsNotExist(err) {
				delete(unused, n)
			}
		}
		if len(unused) == 0 {
			return nil
		}
		if !backoff.Sleep(ctx, backoff.Delay(time.Millisecond, time.Second, retries)) {
			return ctx.Err()
		}
	}
}

// files returns the names of the database's files with an extension, by their numbers.
func (p *Purger) files(ext string) (map[uint64]string, error) {
	names, err := p.fs.List(p.dir)
	out := map[uint64]string{}
	for _, name := range names {
		if base, ok := strings.CutSuffix(name, ext); ok {
			if n, err := strconv.ParseUint(base, 10, 64); err == nil {
				out[n] = name
			}
		}
	}
	return out, err
}
