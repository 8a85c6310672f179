package journal

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// ErrStillLogged is returned if the log still contains entries that are to be purged. The log has to be truncated first with
// LogWrite.Cut.
var ErrStillLogged = errors.New("journal: the log still holds what is to be purged")

// maxRotations is the maximum number of rotations of the write-ahead log. Pebble keeps at most five old files for reuse.
const maxRotations = 64

// Purge removes everything from this node's files that was erased, deleted or overwritten in the shard up to an index. After
// that, no table, write-ahead log or received snapshot contains any of this data. All entries up to the index must be applied and
// truncated. Purge rewrites the whole shard, which is expensive, but it can run at the same time as all other methods. If it was
// interrupted, it has to be called again. Attachments are removed by RemoveFile.
//
// Purge waits for open snapshots and readers, because they keep files. It has no influence on how the disk treats freed blocks.
//
// Errors: ErrNotHeld, ErrUnavailable (not applied yet), ErrStillLogged, ErrStopped, and those of ctx.
func (s *Store) Purge(ctx context.Context, shard uint16, upTo uint64) error {
	g, err := s.held(shard)
	if err != nil {
		return err
	}
	g.mu.Lock()
	cut, applied := g.mu.log.cut.index, g.mu.state.index
	g.mu.Unlock()
	switch {
	case applied < upTo:
		return ErrUnavailable
	case cut < upTo:
		return ErrStillLogged
	}
	done, err := s.read()
	if err != nil {
		return err
	}
	defer done()
	if err := s.purge(ctx, shard); err != nil {
		return s.check(fmt.Errorf("journal: purge shard %d: %w", shard, err))
	}
	return s.notePurge(shard, upTo)
}

// purge rewrites all data of some shards.
func (s *Store) purge(ctx context.Context, shards ...uint16) error {
	logs, err := s.dbFiles(".log")
	if err != nil {
		return err
	}
	if err := s.db.Flush(); err != nil {
		return err
	}
	for _, shard := range shards {
		for _, span := range [...]byte{rangeLog, rangeState} {
			if err := s.db.Compact(ctx, shardKey(span, shard), after(shardKey(span, shard)), false); err != nil {
				return err
			}
		}
	}
	if err := s.rewriteVirtual(ctx); err != nil {
		return err
	}
	if err := s.dropTables(ctx); err != nil {
		return err
	}
	return s.dropLogs(ctx, logs)
}

// rewriteVirtual rewrites virtual tables, which are parts of a file. An excise does not change the rest of that file. A
// compaction skips a table of the lowest level if no newer data overlaps it, so a deletion of range keys, which the journal does
// not use, is written first.
func (s *Store) rewriteVirtual(ctx context.Context) error {
	levels, err := s.db.SSTables()
	if err != nil {
		return err
	}
	for _, tables := range levels {
		for i := range tables {
			if !tables[i].Virtual {
				continue
			}
			first, last := tables[i].Smallest.UserKey, append(append([]byte(nil), tables[i].Largest.UserKey...), 0)
			if err := s.db.RangeKeyDelete(first, last, pebble.NoSync); err != nil {
				return err
			}
			if err := s.db.Flush(); err != nil {
				return err
			}
			if err := s.db.Compact(ctx, first, last, false); err != nil {
				return err
			}
		}
	}
	return nil
}

// dropTables waits until the files of obsolete tables are deleted. A file that is not in use may also be a new table that is
// being written; it is removed from the list when it comes into use.
func (s *Store) dropTables(ctx context.Context) error {
	files, err := s.dbFiles(".sst")
	if err != nil {
		return err
	}
	return s.awaitGone(ctx, ".sst", files, func() error {
		levels, err := s.db.SSTables()
		for _, tables := range levels {
			for i := range tables {
				delete(files, uint64(tables[i].BackingSSTNum))
			}
		}
		return err
	})
}

// dropLogs rotates the write-ahead log until the old files are deleted. Pebble keeps some of them for reuse, and freshfs removes
// them instead of reusing them.
func (s *Store) dropLogs(ctx context.Context, old map[uint64]bool) error {
	for range maxRotations {
		left, err := s.dbFiles(".log")
		if err != nil {
			return err
		}
		for n := range left {
			if !old[n] {
				delete(left, n)
			}
		}
		if len(left) == 0 {
			return nil
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := s.db.Flush(); err != nil {
			return err
		}
	}
	return s.awaitGone(ctx, ".log", old, func() error { return nil })
}

// dbFiles returns the numbers of the database's files with an extension.
func (s *Store) dbFiles(ext string) (map[uint64]bool, error) {
	names, err := s.fs.List(s.fs.PathJoin(s.opts.Dir, dbName))
	if err != nil {
		return nil, err
	}
	out := map[uint64]bool{}
	for _, name := range names {
		if base, ok := strings.CutSuffix(name, ext); ok {
			if n, err := strconv.ParseUint(base, 10, 64); err == nil {
				out[n] = true
			}
		}
	}
	return out, nil
}

// awaitGone waits until Pebble has deleted the files in the background. excuse removes those files from the list that need not be
// deleted. It polls, because Pebble's events do not tell when a table comes into use: that of a compaction is sent before.
func (s *Store) awaitGone(ctx context.Context, ext string, files map[uint64]bool, excuse func() error) error {
	for pause := time.Millisecond; ; pause = min(2*pause, time.Second) {
		if err := excuse(); err != nil {
			return err
		}
		there, err := s.dbFiles(ext)
		if err != nil {
			return err
		}
		for n := range files {
			if !there[n] {
				delete(files, n)
			}
		}
		if len(files) == 0 {
			return nil
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func purgedKey(shard uint16) []byte {
	return append(nodeKey("purged"), byte(shard>>8), byte(shard))
}

// notePurge records that this node has purged the shard up to an index.
func (s *Store) notePurge(shard uint16, upTo uint64) error {
	known, err := s.Purged(shard)
	if err != nil || known >= upTo {
		return err
	}
	if err := s.db.Set(purgedKey(shard), words(upTo), pebble.Sync); err != nil {
		return fmt.Errorf("journal: note the purge of shard %d: %w", shard, err)
	}
	if s.dead.Load() != nil {
		return ErrStopped
	}
	return nil
}

// Purged returns the index up to which this node's files contain no data that was erased in the shard, or 0 if the shard was
// never purged. A snapshot that was installed later is not older than that index.
func (s *Store) Purged(shard uint16) (index uint64, err error) {
	done, err := s.read()
	if err != nil {
		return 0, err
	}
	defer done()
	v, closer, err := s.db.Get(purgedKey(shard))
	if errors.Is(err, pebble.ErrNotFound) {
		return 0, nil
	}
	if err != nil {
		return 0, s.check(fmt.Errorf("journal: purge of shard %d: %w", shard, err))
	}
	defer closer.Close()
	return index, s.check(readWords(fmt.Sprintf("purge of shard %d", shard), v, &index))
}
