package replica

import (
	"cmp"
	"errors"
	"log/slog"
	"runtime"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Ticks of a group. An election starts 0.5 to 1 s after the last message of the leader.
const (
	TickEvery     = 50 * time.Millisecond
	heartbeatTick = 2
	electionTick  = 10
)

// Limits for data in transit.
const (
	maxMessage  = 1 << 20 // bytes of entries in one message of a group, and of one buffer to another node
	maxApplying = 8 << 20 // bytes of entries that wait to be applied
	maxInflight = 256     // unanswered messages with entries to one follower
)

// holdFor is how long proposals wait during a transfer of the leadership.
const holdFor = 500 * time.Millisecond

// maxWorkers is the maximum number of workers. More would only wait for the single writer.
const maxWorkers = 8

// Options configures a Host. Store and Now have no default.
type Options struct {
	Store      *journal.Store
	Transport  Transport // nil: this is the only node, and messages to other nodes are lost
	Now        func() time.Time
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are not published
	Watcher    journal.Watcher       // each function may be nil
	Workers    int                   // workers, among which the groups are divided; 0: one for two CPUs, at most 8

	// Limits for the proposals that are not applied yet. If they are exceeded, Propose returns ErrBusy.
	ShardBatches int // batches of one shard; 0: 4,096
	ShardBytes   int // bytes of one shard; 0: 4 MiB
	NodeBytes    int // bytes of all shards together; 0: 64 MiB

	// HasFiles reports whether a node has all attachments that the shard's rows reference. The leader calls it twice a second before
	// a learner becomes a voter. It must not block. nil: the learner's own report is used.
	HasFiles func(shard uint16, node id.ID) bool

	// Indexed reports whether the indexes of a node have caught up with a shard. Such a replica is preferred as a leader, and is
	// not removed before those that take its place are indexed. It must not block. nil: all are.
	Indexed func(shard uint16, node id.ID) bool

	// Running reports whether another node is known to run. A damaged data folder is condemned only if the nodes that
	// run have a majority of each of its shards. It must not block. nil: no node is known to run.
	Running func(node id.ID) bool

	// Holders returns nodes that probably hold a shard of which this node has no replica, most likely ones first. The shard's
	// attachments are stored and read there. nil: the nodes set with Want.
	Holders func(shard uint16) []id.ID

	// Objects is the store for new attachments; nil: they are kept on the replicas. It needs ClusterVersion.
	Objects        ObjectStore
	ClusterVersion func() uint32

	// ScrubEvery is the interval between comparisons of a shard's replicas, which is slightly different for each shard. 0: a day,
	// negative: never.
	ScrubEvery time.Duration

	// wakeIn calls f after d; nil: time.AfterFunc. The simulation does not need wake-ups.
	wakeIn func(d time.Duration, f func())
	// keepEntries limits logs more strictly than the store does; 0: no additional limit. It is used by tests.
	keepEntries int

	SnapshotRate int // bytes per second for one outgoing snapshot or attachment; 0: 32 MB/s, negative: unlimited

	// Fatal ends the process, because no request may be answered after a failed write. If it returns, the host remains stopped. nil:
	// panics.
	Fatal  func(error)
	Faults Faults // deliberate faults for tests
}

// Faults are deliberate faults that the simulation must detect. journal.Faults contains those of the store.
type Faults struct {
	VoteNotSynced bool // a term or vote is written without a sync
	SyncEach      bool // one commit per group instead of one for all groups, to measure the difference
	StaleRead     bool // any node answers a read immediately
}

// EnsureDefaults sets the defaults. It is called by New.
func (o *Options) EnsureDefaults() {
	if o.Indexed == nil {
		o.Indexed = func(uint16, id.ID) bool { return true }
	}
	if o.Running == nil {
		o.Running = func(id.ID) bool { return false }
	}
	if o.Transport == nil {
		o.Transport = noTransport{}
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Watcher.Lead == nil {
		o.Watcher.Lead = func(journal.Leadership) {}
	}
	if o.Watcher.Applied == nil {
		o.Watcher.Applied = func(uint16, journal.Entry) {}
	}
	o.Workers = cmp.Or(o.Workers, min((runtime.GOMAXPROCS(0)+1)/2, maxWorkers))
	o.ShardBatches = cmp.Or(o.ShardBatches, 4096)
	o.ShardBytes = cmp.Or(o.ShardBytes, 4<<20)
	o.NodeBytes = cmp.Or(o.NodeBytes, 64<<20)
	o.SnapshotRate = cmp.Or(o.SnapshotRate, 32<<20)
	o.ScrubEvery = cmp.Or(o.ScrubEvery, 24*time.Hour)
	if o.wakeIn == nil {
		o.wakeIn = func(d time.Duration, f func()) { time.AfterFunc(d, f) }
	}
	if o.Fatal == nil {
		o.Fatal = func(err error) { panic(err) }
	}
}

// Validate returns all errors of the options and changes nothing.
func (o *Options) Validate() error {
	var errs []error
	if o.Store == nil {
		errs = append(errs, errors.New("replica: Store: a journal store is needed"))
	}
	if o.Now == nil {
		errs = append(errs, errors.New("replica: Now: a clock is needed"))
	}
	if o.Workers < 0 || o.Workers > 64 {
		errs = append(errs, errors.New("replica: Workers: must be between 0 and 64"))
	}
	if o.ShardBatches < 0 || o.ShardBytes < 0 || o.NodeBytes < 0 {
		errs = append(errs, errors.New("replica: ShardBatches, ShardBytes, NodeBytes: negative"))
	}
	return errors.Join(errs...)
}
