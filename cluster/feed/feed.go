package feed

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"regexp"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/cpushare"
)

// Log is the log of this node. It is implemented by replica.Host.
type Log interface {
	Feed(shard uint16) journal.Feed
	Changes(shard uint16, behind uint64, limit int, kinds ...id.Kind) ([]journal.FeedEntry, uint64, error)
	ReleaseChanges(shard uint16, upTo uint64)
	View(shard uint16) (*journal.View, error)
	Events(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)
	OnChange(func(shard uint16))
	FeedKeptUntil(shard uint16) (time.Time, error)

	Term(shard uint16) uint64
	Propose(journal.Proposal) error
}

// Options configures a Feed. Log and Now have no default.
type Options struct {
	Log        Log
	Now        func() time.Time
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published

	// ClusterVersion returns the version that all nodes have agreed on; nil: the version of this build. The feed is available from
	// version 3.
	ClusterVersion func() uint32
	// Lag returns the number of entries that are missing on the replica that is furthest behind, for a shard that this node leads;
	// nil: none.
	Lag func(shard uint16) uint64
	// HasReaders reports whether all shards keep their changes for ReadersFor, also without a call of Keep; nil: they do not.
	HasReaders func() bool
	// RebuildFirst names an index. After Start, the others rebuild nothing until its rebuilds have ended; empty: none waits.
	RebuildFirst string
}

// Version is the cluster version from which shards have a feed.
const Version = 3

// Errors of AddIndex.
var (
	ErrNameTaken = errors.New("feed: another consumer has that name")
	ErrName      = errors.New("feed: a consumer's name is 1 to 32 lower-case letters, digits and hyphens")
)

var validName = regexp.MustCompile(`^[a-z][a-z0-9-]{0,31}$`)

// Feed runs the consumers of one node.
type Feed struct {
	opts    Options
	indexes []*indexRunner
	trimmer trimmer
	cancel  context.CancelFunc
	done    sync.WaitGroup

	keptUntil [id.MaxShards]atomic.Int64    // at most Log.FeedKeptUntil, in unix ms
	next      atomic.Pointer[chan struct{}] // of NextChange; nil while nobody waits
}

// needsNothing is the position of an index in a shard that it has not started to follow.
const needsNothing = math.MaxUint64

// New returns a feed without consumers. It follows the log from Start on.
func New(o Options) (*Feed, error) {
	if o.Log == nil || o.Now == nil {
		return nil, errors.New("feed: Log and Now are needed")
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.ClusterVersion == nil {
		o.ClusterVersion = func() uint32 { return Version }
	}
	if o.Lag == nil {
		o.Lag = func(uint16) uint64 { return 0 }
	}
	f := &Feed{opts: o}
	f.trimmer = trimmer{f: f, shards: newShardSet(), history: map[uint16][]uint64{}}
	return f, nil
}

// AddIndex adds an index. It must be called before Start. Errors: ErrNameTaken, ErrName.
func (f *Feed) AddIndex(i Index) error {
	if err := f.mayAdd(i.Name()); err != nil {
		return err
	}
	f.indexes = append(f.indexes, newIndexRunner(f, i))
	return nil
}

func (f *Feed) mayAdd(name string) error {
	if !validName.MatchString(name) {
		return fmt.Errorf("%w: %q", ErrName, name)
	}
	if slices.ContainsFunc(f.indexes, func(r *indexRunner) bool { return r.name() == name }) {
		return fmt.Errorf("%w: %s", ErrNameTaken, name)
	}
	return nil
}

// Start runs the consumers that were added. It must be called after the log has started.
func (f *Feed) Start() {
	if r := f.opts.Registerer; r != nil {
		r.MustRegister(collector{f})
	}
	ctx, cancel := context.WithCancel(context.Background())
	f.cancel = cancel
	f.opts.Log.OnChange(f.changed)
	for shard := range uint16(id.MaxShards) { // before the runners start, so that their first round has all shards
		f.changed(shard)
	}
	for _, r := range f.indexes {
		f.done.Go(func() { r.loop(ctx) })
	}
	f.done.Go(func() { f.trimmer.loop(ctx) })
}

// CatchUp waits until an index includes everything that this node had applied before the call, or until ctx ends. It does not
// wait for a shard whose last step has failed or that has no feed, nor for the rebuild of a shard that another node leads.
// It returns the shards of which the index still lacks changes.
// A query gives up its turn only if it has to wait.
func (f *Feed) CatchUp(ctx context.Context, index string) (behind []uint16) {
	for _, r := range f.indexes {
		if r.name() != index || r.upToDate() {
			continue
		}
		var changed [id.MaxShards]uint64
		for shard := range changed {
			changed[shard] = f.opts.Log.Feed(uint16(shard)).Changed
		}
		for _, shard := range r.behind(&changed) {
			r.shards.add(shard) // the log shows a change a moment before it reports it
		}
		cpushare.Wait(ctx, func() { r.catchUp(ctx) })
		behind = r.behind(&changed)
	}
	return behind
}

// Restart asks an index for its cursors again, after the index was emptied. The shards that it does not have any more are read from the log.
func (f *Feed) Restart(index string) {
	for _, r := range f.indexes {
		if r.name() == index {
			r.restarted.Store(true)
			for shard := range uint16(id.MaxShards) {
				r.shards.add(shard)
			}
		}
	}
}

// Close stops the consumers and waits for them. It must be called before the log is closed.
func (f *Feed) Close() {
	if f.cancel != nil {
		f.cancel()
		f.done.Wait()
		if r := f.opts.Registerer; r != nil {
			r.Unregister(collector{f})
		}
	}
}

// changed is called while the log is applied, so it only records the shard.
func (f *Feed) changed(shard uint16) {
	for _, r := range f.indexes {
		r.shards.add(shard)
	}
	if f.opts.Log.Feed(shard).Floor == 0 {
		f.trimmer.shards.add(shard)
	}
	f.wakeReaders()
}

// release lets the log drop the changes of a shard from memory that all indexes have processed. It does not wait for an index that
// fails.
func (f *Feed) release(shard uint16) {
	upTo := uint64(needsNothing)
	for _, r := range f.indexes {
		if at, failing := r.position(shard); !failing {
			upTo = min(upTo, at)
		}
	}
	f.opts.Log.ReleaseChanges(shard, upTo)
}

// shardSet is a set of shards for which there is work to do. add needs no lock, and wakes at most one goroutine.
type shardSet struct {
	bits [id.MaxShards / 64]atomic.Uint64
	wake chan struct{}
}

func newShardSet() *shardSet { return &shardSet{wake: make(chan struct{}, 1)} }

func (s *shardSet) add(shard uint16) {
	bit := uint64(1) << (shard % 64)
	if s.bits[shard/64].Or(bit)&bit != 0 {
		return // the shard is already in the set, so the goroutine was already woken
	}
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

func (s *shardSet) empty() bool { return s.bits[0].Load()|s.bits[1].Load() == 0 }

// take returns all shards in the set and empties it.
func (s *shardSet) take() (all []uint16) {
	for i := range s.bits {
		for bits, n := s.bits[i].Swap(0), uint16(0); bits != 0; bits, n = bits>>1, n+1 {
			if bits&1 != 0 {
				all = append(all, uint16(i*64)+n)
			}
		}
	}
	return all
}

// guarded converts a panic of a consumer to an error, so that it does not end the process.
func guarded(do func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v\n%s", r, debug.Stack())
		}
	}()
	return do()
}
