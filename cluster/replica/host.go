package replica

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"parley/cluster/journal"
	"parley/engine/id"
)

// Host runs the groups of the shards that this node holds. It embeds the store for reads. Its methods are safe for concurrent
// use.
type Host struct {
	*journal.Store
	opts    Options
	metrics *metrics

	shards      [id.MaxShards]shardState
	workers     []*worker
	appliers    []*applier
	runnable    chan *stage
	clock       clock
	writer      writer
	maintenance maintenance
	snapshots   snapshots
	fetcher     attachmentFetcher
	transfers   transfers
	scrubber    scrubber
	eraser      eraser
	budget      budget
	logFork     sync.Once
	block       sync.Once // several workers find an older folder at the same time

	started  atomic.Bool
	closing  atomic.Bool // no new proposals are accepted
	stopping atomic.Bool // no more steps begin
	dead     atomic.Pointer[error]
	frozen   atomic.Pointer[freeze] // nil if proposals are not held back

	cancel   context.CancelFunc
	steppers sync.WaitGroup // the goroutines that run the stages, and the one that sends ticks
	done     sync.WaitGroup // all other goroutines
}

// shardState is the part of a shard's state that may be used by goroutines other than its worker.
type shardState struct {
	led  atomic.Uint64 // the term in which this node leads; 0 = it does not lead
	open atomic.Uint64 // the term for which Watcher.Lead was called; 0 = none
	want atomic.Pointer[[]id.ID]

	progress atomic.Pointer[Progress] // progress of the replicas while this node leads
	members  atomic.Pointer[decodedMembers]

	leader   atomic.Pointer[leader] // the leader as far as this node knows
	sweeping atomic.Bool            // objects of the shard are being removed
}

// leader is the last known leader of a shard and its term.
type leader struct {
	node id.ID
	term uint64
}

// New returns a host for an open store. The host does nothing before Start is called.
func New(opts Options) (*Host, error) {
	if err := opts.Validate(); err != nil {
		return nil, err
	}
	opts.EnsureDefaults()
	h := &Host{Store: opts.Store, opts: opts, cancel: func() {}}
	h.budget = budget{shardBatches: opts.ShardBatches, shardBytes: opts.ShardBytes, nodeBytes: opts.NodeBytes}
	h.clock = clock{h, make(chan struct{}, 1)}
	h.writer = writer{h: h}
	h.maintenance = maintenance{h: h, jobQueue: newJobQueue[func()]()}
	h.snapshots.init(h)
	h.fetcher = attachmentFetcher{h: h, jobQueue: newJobQueue[*group](), missing: map[uint16]int{}, lost: map[uint16]int{}}
	h.transfers.init()
	h.scrubber.init(h)
	h.eraser = eraser{h: h, jobQueue: newJobQueue[erasure](), openFrom: map[replicaOf]uint64{}}
	for range opts.Workers {
		h.workers, h.appliers = append(h.workers, &worker{h: h}), append(h.appliers, &applier{h: h})
	}
	h.connectStages()
	h.metrics = newMetrics(h)
	return h, nil
}

// worker returns the worker of a shard, which is always the same.
func (h *Host) worker(shard uint16) *worker { return h.workers[int(shard)%len(h.workers)] }

func (h *Host) applier(shard uint16) *applier { return h.appliers[int(shard)%len(h.appliers)] }

// boot creates the groups of all shards in the store.
func (h *Host) boot() error {
	now := h.opts.Now()
	for s := range h.Shards() {
		g := h.Store.Group(s)
		if g.State != journal.Held && g.State != journal.Waiting {
			continue
		}
		w := h.worker(s)
		grp, err := newGroup(h, s, now)
		if err != nil {
			return err
		}
		w.groups[s] = grp
		w.touch(grp)
		w.mailbox.signal()
	}
	return nil
}

// Start starts the groups. Watcher.Lead is called later for each shard that this node leads, when the shard is open.
func (h *Host) Start() error {
	if !h.started.CompareAndSwap(false, true) {
		panic("replica: Start called twice")
	}
	if err := h.boot(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	h.cancel = cancel
	h.steppers.Add(1 + h.stages())
	h.done.Add(4 + maxSnapshots)
	go h.clock.loop(ctx)
	for range h.stages() {
		go h.runStages()
	}
	go h.maintenance.loop()
	go h.fetcher.loop()
	go h.scrubber.loop(ctx)
	go h.eraser.loop(ctx)
	for range maxSnapshots {
		go h.snapshots.loop(ctx)
	}
	return nil
}

func (h *Host) stopped() bool { return h.closing.Load() || h.dead.Load() != nil }

func (h *Host) failed() bool { return h.dead.Load() != nil }

// fatal stops the host. After that it answers no requests.
func (h *Host) fatal(err error) {
	if errors.Is(err, journal.ErrStopped) && h.failed() {
		return
	}
	h.dead.CompareAndSwap(nil, &err)
	h.stopping.Store(true)
	h.opts.Fatal(fmt.Errorf("replica: %w", err))
}

// Term returns the term in which this node leads the shard, or 0 if it does not lead it.
func (h *Host) Term(shard uint16) uint64 {
	if int(shard) >= id.MaxShards {
		return 0
	}
	return h.shards[shard].led.Load()
}

// Leader returns the node that leads a shard as far as the local replica knows, and the term. The ID is zero if the replica knows
// no leader, or if there is no local replica. The result is a hint for routing; only Propose and ReadIndex are certain.
func (h *Host) Leader(shard uint16) (id.ID, uint64) {
	if int(shard) < id.MaxShards {
		if l := h.shards[shard].leader.Load(); l != nil {
			return l.node, l.term
		}
	}
	return id.ID{}, 0
}

// drop ends proposals that never reached the log. They end after the current jobs of the applier. Only the worker calls it.
func (h *Host) drop(shard uint16, props []*proposal) {
	if len(props) > 0 {
		h.applier(shard).put(applyJob{end: &termEnd{shard: shard, dropped: props}})
	}
}
