// Package store stores what an index derives from the log: sorted keys on disk that can be rebuilt at any time.
package store

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"slices"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/internal/freshfs"
	"parley/internal/pebblepurge"
)

// Options configures a Store. Only Dir has no default.
type Options struct {
	Dir    string       // its own folder, created when it is missing
	FS     vfs.FS       // nil: the machine's own
	Logger *slog.Logger // nil: discarded
	Cache  int64        // bytes of memory for the parts of its files that were read last; 0: 16 MiB
	// BlockBytes is how much is read from a file at once; 0: 4 KiB. More makes long scans cheaper and single keys dearer.
	BlockBytes int
	// Stamp identifies the format of keys and values, and the log they come from. A store with another stamp is emptied.
	Stamp string
}

// Store is one index on disk. Methods are safe for concurrent use.
type Store struct {
	db     *pebble.DB
	damage *damage

	purger *pebblepurge.Purger
	marks  atomic.Uint64 // number of the last mark; see purge.go
}

// stampKey sorts before the keys of all indexes, which begin with a byte above 0.
var stampKey = []byte{0}

// Open opens the store. A store that is damaged or has another stamp is removed and started again, because everything in it
// can be derived from the log.
func Open(o Options) (*Store, error) {
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	s, err := open(o)
	if err == nil {
		return s, nil
	}
	o.Logger.Info("an index is rebuilt", "dir", o.Dir, "reason", err)
	if err := o.FS.RemoveAll(o.Dir); err != nil {
		return nil, fmt.Errorf("index store: remove %s: %w", o.Dir, err)
	}
	return open(o)
}

const (
	memTableBytes = 4 << 20
	tableBytes    = 8 << 20 // an erasure rewrites one table of each level
	cacheBytes    = 16 << 20
)

func open(o Options) (*Store, error) {
	d := &damage{fs: o.FS, dir: o.Dir, log: o.Logger, found: make(chan struct{})}
	if d.marked() {
		return nil, errors.New("damage was found in it")
	}
	options := &pebble.Options{
		FS: freshfs.FS{FS: o.FS}, MaxOpenFiles: 100, FormatMajorVersion: pebble.FormatNewest, Logger: quiet{o.Logger},
		MemTableSize: memTableBytes, CacheSize: cmp.Or(o.Cache, cacheBytes) + 2*memTableBytes, // Pebble subtracts the memtable and the next one
	}
	options.EventListener = &pebble.EventListener{DataCorruption: d.record}
	options.Levels[0].BlockSize = o.BlockBytes
	options.Levels[0].FilterPolicy = bloom.FilterPolicy(10)                    // also of the levels below; each new conversation is looked up and not found
	options.Levels[len(options.Levels)-1].FilterPolicy = pebble.NoFilterPolicy // Get does not read those of the last level
	// The default scheduler wakes every 100 ms to see whether more compactions may run at the same time.
	options.CompactionConcurrencyRange = func() (lower, upper int) { return 1, 1 }
	options.Experimental.CompactionScheduler = pebble.NewConcurrencyLimitSchedulerWithNoPeriodicGrantingForTest()
	purger := pebblepurge.New(options, o.Dir, tableBytes)
	db, err := pebble.Open(o.Dir, options)
	if err != nil {
		return nil, fmt.Errorf("index store: open %s: %w", o.Dir, err)
	}
	s := &Store{db: db, damage: d, purger: purger}
	stamp, err := s.Get(stampKey)
	switch {
	case err != nil:
	case stamp == nil:
		err = db.Set(stampKey, []byte(o.Stamp), pebble.Sync)
	case string(stamp) != o.Stamp:
		err = errors.New("it belongs to another log or has another format")
	}
	if err == nil {
		err = s.readMarks()
	}
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return s, nil
}

// Get returns a copy of the value, nil for a key that does not exist.
func (s *Store) Get(key []byte) ([]byte, error) {
	v, closer, err := s.db.Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return append([]byte{}, v...), closer.Close()
}

// Entry is a key with its value. Both are valid until the next one is read.
type Entry struct{ Key, Value []byte }

// Prefix iterates over the keys with the prefix, in ascending order. An error ends the iteration.
func (s *Store) Prefix(prefix []byte) iter.Seq2[Entry, error] { return s.Range(prefix, after(prefix)) }

// Range iterates over the keys from one on and before another, in ascending order. An error ends the iteration.
func (s *Store) Range(from, before []byte) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		it, err := s.db.NewIter(&pebble.IterOptions{LowerBound: from, UpperBound: before})
		if err != nil {
			yield(Entry{}, err)
			return
		}
		defer func() { _ = it.Close() }() // its error was returned already
		for ok := it.First(); ok; ok = it.Next() {
			if !yield(Entry{it.Key(), it.Value()}, nil) {
				return
			}
		}
		if err := it.Error(); err != nil {
			yield(Entry{}, err)
		}
	}
}

// after returns the first key after those with the prefix. No prefix consists of 0xff bytes only.
func after(prefix []byte) []byte {
	end := slices.Clone(prefix)
	for n := len(end) - 1; n >= 0; n-- {
		if end[n]++; end[n] != 0 {
			return end[:n+1]
		}
	}
	return nil
}

// Batch collects changes that are made together or not at all.
type Batch struct {
	store *Store
	batch *pebble.Batch
	err   error
}

// Batch begins a batch. It ends with Commit or Discard.
func (s *Store) Batch() *Batch { return &Batch{store: s, batch: s.db.NewBatch()} }

// Set writes a key.
func (b *Batch) Set(key, value []byte) { b.err = errors.Join(b.err, b.batch.Set(key, value, nil)) }

// Delete removes a key.
func (b *Batch) Delete(key []byte) { b.err = errors.Join(b.err, b.batch.Delete(key, nil)) }

// DeletePrefix removes all keys with the prefix.
func (b *Batch) DeletePrefix(prefix []byte) {
	b.err = errors.Join(b.err, b.batch.DeleteRange(prefix, after(prefix), nil))
}

// Fail makes the commit return an error and write nothing. A nil error changes nothing.
func (b *Batch) Fail(err error) { b.err = errors.Join(b.err, err) }

// Commit returns once the changes are on disk.
func (b *Batch) Commit() error { return b.commit(pebble.Sync) }

// CommitSoon does not wait for the disk. After a crash the latest batches may be missing, each of them completely and none before an
// earlier one. It is for an index whose cursor is in the same batch as the changes, because the feed repeats what is missing.
func (b *Batch) CommitSoon() error { return b.commit(pebble.NoSync) }

func (b *Batch) commit(o *pebble.WriteOptions) error {
	if b.err != nil {
		return errors.Join(b.err, b.batch.Close())
	}
	return errors.Join(b.batch.Commit(o), b.batch.Close())
}

// Close closes the store. Nothing may use it after that.
func (s *Store) Close() error { return errors.Join(s.db.Close(), s.damage.discard()) }

// quiet keeps Pebble's messages about its own work out of the log of the node.
type quiet struct{ log *slog.Logger }

func (q quiet) Infof(string, ...any) {}
func (q quiet) Errorf(format string, a ...any) {
	q.log.Warn("index store", "err", fmt.Sprintf(format, a...))
}
func (q quiet) Fatalf(format string, a ...any) { panic("index store: " + fmt.Sprintf(format, a...)) }
