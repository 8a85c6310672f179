package journal

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/id"
)

// DefaultReserve is the free disk space that is reserved for everything except new commands: 512 MB.
const DefaultReserve = 512 << 20

// Default sizes of Pebble's memtable, of which it keeps two, and of its block cache.
const (
	DefaultMemTable = 32 << 20
	DefaultCache    = 32 << 20
)

// Options configures a Store. Only Dir has no default.
type Options struct {
	Dir        string                // data folder; created if it does not exist
	FS         vfs.FS                // nil: the file system of the machine
	Now        func() time.Time      // nil: the wall clock
	Rand       io.Reader             // random bytes for the node id, the cluster id and key, and the names of temporary files; nil: crypto/rand
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published

	// Cluster is the id of the cluster to which this node belongs. A folder of another cluster is refused. Zero: the cluster of the
	// folder, or a random id for a new folder. Key is the cluster's key, which its members send to new nodes. With a key, a new
	// folder joins the cluster and holds no shards. Without a key, it creates a cluster and holds all of them. Node is the id of a
	// new folder, if a joining node has already used one; zero: a random id. Lineage is sent by the members of the cluster together
	// with the key; an existing folder has its own.
	Cluster id.ID
	Key     [32]byte
	Node    id.ID
	Lineage Lineage

	// Shards is the number of shards of the cluster, from id.MinShards to id.MaxShards. A folder with another number is refused.
	// 0: the number of the folder, or id.DefaultShards for a new one.
	Shards uint16

	// Newest is the newest cluster version that the program supports. A folder that MarkVersion has marked with a newer one is
	// refused. 0: only folders without such a mark can be opened.
	Newest int

	// ForRecovery opens a blocked folder too. The caller must not run its groups before Store.Recover.
	ForRecovery bool

	ReserveBytes int64                 // commands get ErrDiskFull below this free space, uploads below twice as much; 0: DefaultReserve, negative: off
	FreeBytes    func() (int64, error) // free space on the disk of Dir; nil: determined by FS (unlimited for an in-memory FS)

	MemTableBytes int // size of Pebble's memtable; 0: DefaultMemTable
	CacheBytes    int // size of Pebble's block cache; 0: DefaultCache
	OpenFiles     int // files that Pebble keeps open; 0: OpenFiles

	RetainBytes int64 // applied entries stay in memory for ReadRun until they are released, up to this size; 0: none stay

	NoCompactions bool // no automatic compactions, no timed writes of the state, and ingestion in the foreground, for simulations that have to be reproducible

	// Fatal ends the process. After a failed fsync, a wrong checksum or a broken database, no request may be answered. Fatal should
	// not return. If it does, all later calls of the store return ErrStopped. nil: panics.
	Fatal  func(error)
	Faults Faults // deliberate faults for tests; the zero value has none
}

// Faults are deliberate faults that tests must detect.
type Faults struct {
	AckBeforeSync  bool // Applied is reported although the entry was never synced
	NoVersionFence bool // a batch that was decided on another version is applied
	NoEpochFence   bool // a batch that was decided in another term is applied

	SnapshotWithoutKeys bool // a snapshot omits client keys and received effects, so that repeated ones are applied twice

	NoCommitClamp bool // the commit index on disk is used unchanged, although the state may be ahead of it
	CutTooEarly   bool // the log is truncated completely, even if it is not applied
	// Bend changes an event while it is applied on this replica, with a correct checksum, so that only a comparison of the replicas
	// can detect the change. nil: no change.
	Bend func(shard uint16, seq uint64, data []byte) []byte

	BeforeCommit func() // called by the writer before each commit, to extend the time between decision and commit
}

// EnsureDefaults sets the defaults. It is called by OpenStore.
func (o *Options) EnsureDefaults() {
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	o.ReserveBytes = cmp.Or(o.ReserveBytes, DefaultReserve)
	o.MemTableBytes = cmp.Or(o.MemTableBytes, DefaultMemTable)
	o.CacheBytes = cmp.Or(o.CacheBytes, DefaultCache)
	if o.Fatal == nil {
		o.Fatal = func(err error) { panic(err) }
	}
}

// Validate returns all errors of the options and changes nothing.
func (o *Options) Validate() error {
	var errs []error
	if o.Dir == "" {
		errs = append(errs, errors.New("journal: Dir: a data folder is needed"))
	}
	if o.MemTableBytes < 0 || o.MemTableBytes > 1<<30 {
		errs = append(errs, fmt.Errorf("journal: MemTableBytes: %d is not between 0 and 1 GB", o.MemTableBytes))
	}
	if o.CacheBytes < 0 {
		errs = append(errs, fmt.Errorf("journal: CacheBytes: %d is negative", o.CacheBytes))
	}
	if o.Shards != 0 && (o.Shards < id.MinShards || o.Shards > id.MaxShards) {
		errs = append(errs, fmt.Errorf("journal: Shards: %d is not between %d and %d", o.Shards, id.MinShards, id.MaxShards))
	}
	if o.Key != [32]byte{} && o.Cluster.IsZero() {
		errs = append(errs, errors.New("journal: Key: to join, the cluster's id is needed too"))
	}
	return errors.Join(errs...)
}
