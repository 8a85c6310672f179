package journal

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/engine/id"
	"parley/internal/freshfs"
	"parley/internal/pebblepurge"
)

// Store is the storage of one node: the logs, states and attachments of its shards. It does not run the groups: their owner
// writes the log with Write, and changes the state with Apply. Methods are safe for concurrent use unless their comment names the
// goroutine that may call them.
type Store struct {
	opts   Options
	fs     vfs.FS
	purger *pebblepurge.Purger
	lock   io.Closer
	marked int // format in the marker of the folder
	db     database

	cluster    id.ID
	node       id.ID
	clusterKey [32]byte
	lineage    Lineage
	shards     uint16

	groups   [id.MaxShards]group
	round    uint64        // number of the last round of Write
	unsynced atomic.Bool   // a round or a state was written after the last synced round
	sums     sumBuffer     // used by Write
	keys     atomic.Uint64 // number of keys that Write and Apply have passed to Pebble
	flushing atomic.Bool   // a call of flushDue is scheduled
	metas    atomic.Int64  // number of rows in the caches of all groups

	highestNumber HighestNumber
	metrics       *metrics
	stalls        *writeStalls
	disk          diskProbe
	onChange      atomic.Pointer[func(shard uint16)] // set by OnChange
	feedCached    atomic.Int64                       // bytes in the feed caches of all groups
	retainedBytes atomic.Int64                       // size of the retained entries of all shards
	rng           struct {
		sync.Mutex
		io.Reader
	}

	openReaders readerCount
	dead        atomic.Pointer[error] // the error that has ended the store; after it no request is answered
}

// OpenStore locks the data folder. If the folder does not exist or is empty, OpenStore creates it: with Options.Key, it joins
// that cluster and holds no shards; without a key, it creates a cluster and holds all shards, with this node as replica 1 and
// only voter. Operations that were interrupted by a crash are completed. Log entries that are not applied yet are left to the
// owner of the groups. The caller must call Close.
//
// Errors: ErrLocked, ErrForeign, ErrNewer, ErrCorrupt, ErrCondemned, ErrBlocked, each with the remedy.
func OpenStore(opts Options) (*Store, error) {
	if err := opts.Validate(); err != nil {
		return nil, err
	}
	opts.EnsureDefaults()
	s := &Store{opts: opts, fs: freshfs.FS{FS: withDirectWAL(opts.FS, opts.Logger)}}
	s.rng.Reader = opts.Rand
	m, lock, err := claimFolder(s.fs, opts.Dir, max(folderFormat, opts.Newest))
	if err != nil {
		return nil, err
	}
	if err := CheckBlocked(s.fs, opts.Dir); err != nil && !opts.ForRecovery {
		return nil, errors.Join(err, lock.Close())
	}
	s.lock, s.marked = lock, m.format
	s.disk = diskProbe{free: opts.FreeBytes, reserve: opts.ReserveBytes, now: opts.Now}
	if s.disk.free == nil {
		s.disk.free = func() (int64, error) { return freeBytes(s.fs, opts.Dir) }
	}
	if err := s.openDB(m.state); err != nil {
		return nil, errors.Join(err, s.release())
	}
	s.metrics = newMetrics(s)
	return s, nil
}

func (s *Store) openDB(state folderState) error {
	dir := s.fs.PathJoin(s.opts.Dir, dbName)
	if err := checkTail(s.fs, dir); err != nil {
		return err
	}
	options := s.pebbleOptions()
	s.purger = pebblepurge.New(options, dir, tableBytes)
	compactions := &gatedScheduler{CompactionScheduler: options.Experimental.CompactionScheduler}
	options.Experimental.CompactionScheduler = compactions
	options.EventListener.BackgroundError = func(err error) {
		if !compactions.opened.Load() && errors.Is(err, syscall.ENOSPC) { // Open would repeat its flush forever
			s.fatal(fmt.Errorf("journal: the disk of %s is too full to open the database. Free disk space: %w", s.opts.Dir, err))
		}
		options.Logger.Errorf("background error: %s", err)
	}
	s.stalls = watchWriteStalls(options.EventListener, s.opts.Now)
	db, err := pebble.Open(dir, options)
	if err != nil {
		return openError(s.opts.Dir, err)
	}
	compactions.allow()
	s.db = database{db}
	if state != folderReady {
		if err := s.create(); err != nil {
			return err
		}
	}
	if err := s.readNode(); err != nil {
		return err
	}
	if err := s.clearIncoming(); err != nil {
		return err
	}
	return s.openGroups()
}

// openError adds the remedy to an error of Pebble.
func openError(dir string, err error) error {
	if pebble.IsCorruptionError(err) || oserror.IsNotExist(err) {
		return corrupt("the database in %s: %v", dir, err)
	}
	return fmt.Errorf("journal: open the database in %s: %w", dir, err)
}

// pebbleFormats contains the formats of the database's files, oldest first, each with the cluster version from which it is used.
// Pebble never lowers the format, and older versions of parley cannot open a folder with a newer one. So even if the library
// supports a new format, it is used only when the cluster version ensures that older programs will not be used again.
var pebbleFormats = []pebbleFormat{{0, pebble.FormatValueSeparation}}

type pebbleFormat struct {
	since  int
	format pebble.FormatMajorVersion
}

func (s *Store) raisePebbleFormat(version int) error {
	for _, f := range pebbleFormats {
		if version >= f.since && f.format > s.db.FormatMajorVersion() {
			if err := s.db.RatchetFormatMajorVersion(f.format); err != nil {
				return fmt.Errorf("journal: raise the format of the database: %w", err)
			}
		}
	}
	return nil
}

// OpenFiles is the default for the number of files that the database keeps open, not counting a few for its logs.
const OpenFiles = 1000

// pebbleOptions returns the options of the database. It has one large memtable and no minimum interval between syncs. In
// measurements, a 4 MB memtable reduced the rate by a third, and a minimum interval by two thirds; batches form without it.
func (s *Store) pebbleOptions() *pebble.Options {
	o := &pebble.Options{
		FS:                          s.fs,
		Logger:                      pebbleLog{s.opts.Logger, s.fatal},
		FormatMajorVersion:          pebbleFormats[0].format,
		MaxOpenFiles:                cmp.Or(s.opts.OpenFiles, OpenFiles),
		MemTableSize:                uint64(s.opts.MemTableBytes),
		MemTableStopWritesThreshold: 4,
		L0CompactionThreshold:       8,
		L0StopWritesThreshold:       24,
		CacheSize:                   int64(s.opts.CacheBytes + 2*s.opts.MemTableBytes), // Pebble subtracts the memtable and the next one
		DisableAutomaticCompactions: s.opts.NoCompactions,
		EventListener:               &pebble.EventListener{DataCorruption: func(i pebble.DataCorruptionInfo) { s.fatal(corrupt("%v", i)) }},
	}
	if s.opts.NoCompactions {
		o.L0StopWritesThreshold = 1 << 20 // no compaction would end the stall
	}
	// Otherwise Pebble would flush an ingested table on its own goroutine while the caller continues.
	o.Experimental.DisableIngestAsFlushable = func() bool { return s.opts.NoCompactions }
	// The default scheduler wakes every 100 ms to see whether more compactions may run at the same time.
	o.CompactionConcurrencyRange = func() (lower, upper int) { return 1, 1 }
	o.Experimental.CompactionScheduler = pebble.NewConcurrencyLimitSchedulerWithNoPeriodicGrantingForTest()
	for i := range o.Levels {
		o.Levels[i].FilterPolicy = bloom.FilterPolicy(10)
	}
	return o
}

// fatal ends the store. All later calls return ErrStopped.
func (s *Store) fatal(err error) { s.opts.Fatal(s.stop(err)) }

// stop makes all later calls return ErrStopped, and returns err. It is for callers that hold a lock, and call fatal after releasing it.
func (s *Store) stop(err error) error {
	s.dead.CompareAndSwap(nil, &err)
	return err
}

// failed returns the error of a write. Any error but ErrStopped ends the store.
func (s *Store) failed(err error) error {
	if err != nil && !errors.Is(err, ErrStopped) {
		s.fatal(err)
	}
	return err
}

// check returns the error of a reader. An error that indicates damage ends the process.
func (s *Store) check(err error) error {
	if err == nil {
		return nil
	}
	if pebble.IsCorruptionError(err) {
		err = corrupt("%v", err)
	}
	if errors.Is(err, ErrCorrupt) {
		s.fatal(err)
	}
	return err
}

// Close waits for readers and closes the folder. All writers must have ended. A second call returns ErrStopped.
func (s *Store) Close() error {
	if !s.openReaders.end() {
		return ErrStopped
	}
	return s.release()
}

func (s *Store) release() error {
	var errs []error
	if s.db.DB != nil && s.dead.Load() == nil {
		errs = append(errs, s.flushAll())
	}
	dead := s.dead.Load()
	switch {
	case s.db.DB == nil:
	case dead == nil:
		// In the last block of a write-ahead log, damage cannot be distinguished from an interrupted write; in a table it can.
		errs = append(errs, s.db.Flush(), s.db.Close())
	case errors.Is(*dead, ErrCorrupt):
		// If it remained open, Pebble would try to compact a damaged table forever. After a failed sync, Close might not return.
		errs = append(errs, s.db.Close())
	}
	s.metrics.unregister()
	errs = append(errs, s.lock.Close())
	return errors.Join(errs...)
}

// read keeps the database open for one reader. The reader must call the returned function when it has finished.
func (s *Store) read() (func(), error) {
	if s.dead.Load() != nil || !s.openReaders.enter() {
		return nil, ErrStopped
	}
	return s.openReaders.readers.Done, nil
}

// readerCount counts readers, so that Close can wait for them. A read-write lock is not possible, because a reader may start
// another read while Close is waiting.
type readerCount struct {
	readers sync.WaitGroup
	mu      struct {
		sync.Mutex
		closed bool
	}
}

func (l *readerCount) enter() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.mu.closed {
		return false
	}
	l.readers.Add(1)
	return true
}

// end waits for the readers. It returns false if it was already called.
func (l *readerCount) end() bool {
	l.mu.Lock()
	was := l.mu.closed
	l.mu.closed = true
	l.mu.Unlock()
	l.readers.Wait()
	return !was
}

// ClusterKey returns the secret from which identifiers are derived. It is the same on all nodes of the cluster.
func (s *Store) ClusterKey() [32]byte { return s.clusterKey }

// ClusterID returns the id of the cluster to which the folder belongs.
func (s *Store) ClusterID() id.ID { return s.cluster }

// Shards returns the number of shards of the cluster, including shard 0.
func (s *Store) Shards() uint16 { return s.shards }

// NodeID returns the id of the node, a random id that was generated when the folder was created.
func (s *Store) NodeID() id.ID { return s.node }

// Lineage describes how often the cluster was recovered from the data of one node. See the type Lineage.
func (s *Store) Lineage() Lineage { return s.lineage }
