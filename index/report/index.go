// Package report is the index behind the reports: what each event of a conversation or an agent adds to the figures, by time.
package report

import (
	"context"
	"encoding/binary"
	"fmt"
	"log/slog"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/report"
	"parley/index/store"
)

// Options configures an Index. Dir, Config and Now have no default.
type Options struct {
	Dir    string                // a folder of its own, created when missing
	FS     vfs.FS                // nil: the machine's own
	Log    string                // names the log that the index is derived from: an index of another log is rebuilt
	Config func() *centre.Config // decides which queues an agent sees
	Logger *slog.Logger          // nil: discarded

	// Now returns the time up to which the present activity of an agent counts, and before which periods have summaries.
	Now func() time.Time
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
const format = 7

// resetBatch is the number of conversations that are written together when a shard is read again.
const resetBatch = 1000

// The keys of the store: one of these bytes and the shard, followed by what is named here.
const (
	keyProgress    = 2 // conversation
	keyMeasurement = 3 // kind, time, conversation or article, seq
	keyLabels      = 4 // conversation: its present labels, if it has any
	keyWorkload    = 5 // agent: report.Workload, with the newest part of the timeline
	keyTimeline    = 6 // agent, time: the block of the timeline that ends then
)

// timeKey returns the key before which all measurements of a kind are older than at.
func timeKey(shard uint16, kind report.Kind, at int64) []byte {
	return binary.BigEndian.AppendUint64(store.Key(keyMeasurement, shard, byte(kind)), uint64(max(at, 0)))
}

// Index measures the conversations of all shards that this node holds. It implements feed.Index, whose methods are called by one
// goroutine; Report is safe for concurrent use.
type Index struct {
	opts      Options
	store     *store.Sharded
	summaries summaries
	edges     [id.MaxShards]edges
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
	s, err := store.OpenSharded(store.Options{Dir: o.Dir, FS: o.FS, Logger: o.Logger, Cache: 8 << 20, Stamp: fmt.Sprintf("reports %d of %s", format, o.Log)}, o.CatchUp)
	if err != nil {
		return nil, err
	}
	return &Index{opts: o, store: s}, nil
}

// Close waits for reports and closes the store. The feed must have ended.
func (x *Index) Close() error { return x.store.Close() }

// Name implements feed.Index.
func (x *Index) Name() string { return Name }

// Kinds implements feed.Index.
func (x *Index) Kinds() []id.Kind { return []id.Kind{id.Conversation, id.Articles, id.Agent} }

// Cursor implements feed.Index.
func (x *Index) Cursor(shard uint16) (uint64, error) { return x.store.Cursor(shard) }

// Reset implements feed.Index. While there is no feed, only what is new is read of each conversation and agent.
func (x *Index) Reset(shard uint16, at feed.Pinned) error {
	if x.opts.ClusterVersion() >= feed.Version {
		if err := x.Drop(shard); err != nil {
			return err
		}
	}
	w, n := x.writer(shard), 0
	for e, err := range at.Entities(id.Conversation) {
		if err != nil {
			return err
		}
		p, err := w.find(e.ID)
		if err != nil {
			return err
		}
		events, err := at.Events(e, p.Seq+1, 0)
		if err != nil {
			return err
		}
		if len(events) == 0 {
			continue
		}
		if err := w.apply(e.ID, events); err != nil {
			return err
		}
		if n++; n%resetBatch == 0 {
			if err := w.commit(0); err != nil {
				return err
			}
			w = x.writer(shard)
		}
	}
	for e, err := range at.Entities(id.Articles) {
		if err != nil {
			return err
		}
		events, err := at.Events(e, 1, 0)
		if err != nil {
			return err
		}
		w.withoutConversation(events)
	}
	if err := x.resetAgents(shard, at); err != nil {
		return err
	}
	return w.commit(at.Index())
}

// Apply implements feed.Index.
func (x *Index) Apply(shard uint16, upTo uint64, changes []feed.Change) error {
	w := x.writer(shard)
	for _, c := range changes {
		var err error
		switch c.Entity.Kind {
		case id.Articles:
			w.withoutConversation(c.Events)
		case id.Agent:
			err = w.worked(c.Entity.ID, c.Events)
		default:
			err = w.apply(c.Entity.ID, c.Events)
		}
		if err != nil {
			return err
		}
	}
	return w.commit(upTo)
}

// Drop implements feed.Index.
func (x *Index) Drop(shard uint16) error {
	defer x.summaries.clear()
	defer x.edges[shard].clear()
	return x.store.Drop(shard, keyTimeline)
}
