// Package report is the index behind the reports: what each event of a conversation or an agent adds to the figures, by time.
package report

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	"parley/index/store"
)

// Options configures an Index. Dir, Config, Now and Events have no default.
type Options struct {
	Dir    string                // a folder of its own, created when missing
	FS     vfs.FS                // nil: the machine's own
	Log    string                // names the log that the index is derived from: an index of another log is rebuilt
	Config func() *centre.Config // decides which queues an agent sees, and which attributes are kept
	Logger *slog.Logger          // nil: discarded

	// Now returns the time up to which the present activity of an agent counts.
	Now func() time.Time
	// Events reads at most limit events of an entity from the journal. Only merges need it.
	Events func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)
	// CatchUp waits until the index has what this node has applied, or until ctx ends, and returns the shards that still lack something:
	// Feed.CatchUp. nil: queries read the index as it is.
	CatchUp func(ctx context.Context) (behind []uint16)
	// ClusterVersion is the version that all nodes have agreed on; nil: this build's. Before feed.Version a shard that changes is
	// reset again and again.
	ClusterVersion func() uint32
}

// Name is the index's name in the feed.
const Name = "reports"

// format numbers the keys and values of the store, and the rules by which events are measured. An index of another format is rebuilt.
const format = 12

// fileBlockBytes is how much the store reads at once. With its default, each read costs a scan more than its bytes do.
const fileBlockBytes = 24 << 10

// resetBatch is the number of events that are written together when a shard is read again.
const resetBatch = 50_000

// The keys of the store: one of these bytes and the shard, followed by what is named here.
const (
	keyProgress    = 2  // conversation: see progress
	keyBlock       = 3  // kind, day, number: a tail, or the head of a sealed block
	keyTags        = 4  // number of the page: the present tags of its conversations
	keyWorkload    = 5  // agent: report.Workload, with the newest part of the timeline
	keyTimeline    = 6  // agent, time: the block of the timeline that ends then
	keyContact     = 7  // contact: report.ContactHistory
	keyOrdinal     = 8  // ordinal: the id of the conversation
	keyLastOrdinal = 9  // the highest ordinal
	keyColumn      = 10 // kind, column, day, number: a column of a sealed block
	keyDictionary  = 11 // dimension, code: the value. It is of all shards, and is never dropped
)

func numberedKey(kind byte, shard uint16, n uint32) []byte {
	return binary.BigEndian.AppendUint32(store.Key(kind, shard), n)
}

// Index measures the conversations of all shards that this node holds. It implements feed.Index, whose methods are called by one
// goroutine; Report is safe for concurrent use.
type Index struct {
	opts       Options
	store      *store.Sharded
	dictionary dictionary
	purger     *store.Purger

	// recent has the cache of each shard. It is nil while blocks of the shard are written, and after an error.
	recent [id.MaxShards]atomic.Pointer[recentBlocks]

	// Only the feed's goroutine uses these.
	rows rowCache
	tail [2 * tailFacts]report.Fact // memory for dayWriter
}

var _ feed.Index = (*Index)(nil)

// Open opens the index, or creates it. Errors: those of the file system.
func Open(o Options) (*Index, error) {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.ClusterVersion == nil {
		o.ClusterVersion = func() uint32 { return feed.Version }
	}
	stamp := fmt.Sprintf("reports %d of %s", format, o.Log)
	options := store.Options{Dir: o.Dir, FS: o.FS, Logger: o.Logger, BlockBytes: fileBlockBytes, Stamp: stamp}
	s, err := store.OpenSharded(options, o.CatchUp)
	if err != nil {
		return nil, err
	}
	x := &Index{opts: o, store: s}
	if err := x.dictionary.read(s); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	x.purger = s.StartPurger(o.Now, o.Logger.With("index", Name))
	return x, nil
}

// Close waits for reports and closes the store. The feed must have ended.
func (x *Index) Close() error {
	x.purger.Stop()
	return x.store.Close()
}

// Damaged is store.Store.Damaged.
func (x *Index) Damaged() <-chan struct{} { return x.store.Damaged() }

// Name implements feed.Index.
func (x *Index) Name() string { return Name }

// Kinds implements feed.Index.
func (x *Index) Kinds() []id.Kind {
	return []id.Kind{id.Conversation, id.Articles, id.Agent, id.Contact}
}

// Cursor implements feed.Index.
func (x *Index) Cursor(shard uint16) (uint64, error) { return x.store.Cursor(shard) }

// Reset implements feed.Index. While there is no feed, only what is new is read of each entity.
func (x *Index) Reset(shard uint16, at feed.Pinned) error {
	if x.opts.ClusterVersion() >= feed.Version {
		if err := x.Drop(shard); err != nil {
			return err
		}
	}
	w, batched := x.writer(shard, at.Events), 0
	for _, kind := range x.Kinds() {
		for e, err := range at.Entities(kind) {
			if err != nil {
				return err
			}
			n, err := w.catchUp(e, at)
			if err != nil {
				return err
			}
			batched += n + 1
			if batched < resetBatch {
				continue
			}
			if err := w.commit(0); err != nil {
				return err
			}
			w, batched = x.writer(shard, at.Events), 0
		}
	}
	return w.commit(at.Index())
}

// Apply implements feed.Index.
func (x *Index) Apply(shard uint16, upTo uint64, changes []feed.Change) error {
	w := x.writer(shard, func(e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error) {
		return x.opts.Events(shard, e, fromSeq, limit)
	})
	for _, c := range changes {
		if err := w.follow(c.Entity, c.Events); err != nil {
			return err
		}
	}
	return w.commit(upTo)
}

// Drop implements feed.Index.
func (x *Index) Drop(shard uint16) error {
	defer x.purger.Schedule()
	x.recent[shard].Store(nil)
	x.rows.clear()
	b := x.store.Batch()
	x.eraseShard(b, shard)
	return x.store.CommitDrop(b, shard, keyColumn)
}
