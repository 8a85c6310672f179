// Package audit is the index behind the audit log: what the events of the configuration, of agents, of bans, of set-aside e-mail and of shared
// content add to it, and the removals of conversations and customers, by time.
package audit

import (
	"context"
	"fmt"
	"log/slog"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/index/store"
)

// Options configures an Index. Dir, Shards and Events have no default.
type Options struct {
	Dir    string       // a folder of its own, created when missing
	FS     vfs.FS       // nil: the machine's own
	Log    string       // names the log that the index is derived from: an index of another log is rebuilt
	Logger *slog.Logger // nil: discarded

	// Shards returns the number of shards of the cluster.
	Shards func() uint16
	// Events reads events from the log of this node.
	Events func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)
	// CatchUp waits until the index has what this node has applied, or until ctx ends, and returns the shards that still lack something:
	// Feed.CatchUp. nil: queries read the index as it is.
	CatchUp func(ctx context.Context) (behind []uint16)
	// ClusterVersion is the version that all nodes have agreed on; nil: this build's. Before feed.Version a shard that changes is
	// reset again and again.
	ClusterVersion func() uint32
}

// Name is the index's name in the feed.
const Name = "audit"

// format numbers the keys and values of the store, and the rules by which entries are made. An index of another format is rebuilt.
const format = 8

// resetBatch is the number of entities that are written together when a shard is read again.
const resetBatch = 1000

// The keys of the store: one of these bytes and the shard, followed by what is named here.
const (
	keySeq     = 2 // entity: seq of its last event that was read; conversations and contacts have one only while there is no feed
	keyEntry   = 3 // audit.EntryKind, audit.Entry.Position
	keyObject  = 4 // kind and id of an object of the configuration: the object, with hashes in place of secrets
	keyState   = 5 // agent, audit.Entry.Position without the agent: audit.State
	keyName    = 6 // article, category, shared view or shared canned response: its last name
	keyDisplay = 7 // hash of a link for wall displays: agt.TokenOpened
	keyBan     = 8 // ban: its contact
	keyHistory = 9 // length and name of one of audit.Entry.Histories, audit.Entry.Position: the entry with its version

	keyArticle  = 10 // article: its last entry, with the whole article
	keyCategory = 11 // category: art.Category
)

// Index has the audit log of all shards that this node holds. It implements feed.Index, whose methods are called by one goroutine;
// Audit is safe for concurrent use.
type Index struct {
	opts  Options
	store *store.Sharded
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
	s, err := store.OpenSharded(store.Options{Dir: o.Dir, FS: o.FS, Logger: o.Logger, Cache: 4 << 20, Stamp: fmt.Sprintf("audit %d of %s", format, o.Log)}, o.CatchUp)
	if err != nil {
		return nil, err
	}
	return &Index{opts: o, store: s}, nil
}

// Close waits for queries and closes the store. The feed must have ended.
func (x *Index) Close() error { return x.store.Close() }

// Damaged is store.Store.Damaged.
func (x *Index) Damaged() <-chan struct{} { return x.store.Damaged() }

// Name implements feed.Index.
func (x *Index) Name() string { return Name }

// Kinds implements feed.Index.
func (x *Index) Kinds() []id.Kind {
	return []id.Kind{id.Org, id.Agent, id.Articles, id.Answers, id.Bans, id.SetAside, id.Conversation, id.Contact}
}

// Cursor implements feed.Index.
func (x *Index) Cursor(shard uint16) (uint64, error) { return x.store.Cursor(shard) }

// Reset implements feed.Index. While there is no feed, only what is new is read of each entity.
func (x *Index) Reset(shard uint16, at feed.Pinned) error {
	hasFeed := x.opts.ClusterVersion() >= feed.Version
	if hasFeed {
		if err := x.Drop(shard); err != nil {
			return err
		}
	}
	w, n := x.writer(shard, at.Events), 0
	for _, kind := range x.Kinds() {
		for e, err := range at.Entities(kind) {
			if err != nil {
				return err
			}
			if private(e) {
				continue
			}
			seq, err := w.read(e)
			if err != nil {
				return err
			}
			events, err := at.Events(e, seq+1, 0)
			if err != nil {
				return err
			}
			if len(events) == 0 {
				continue
			}
			if err := w.apply(e, events); err != nil {
				return err
			}
			if !hasFeed {
				w.seqs[e] = events[len(events)-1].Seq
			}
			if n++; n%resetBatch == 0 {
				if err := w.commit(0); err != nil {
					return err
				}
				w = x.writer(shard, at.Events)
			}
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
		if err := w.apply(c.Entity, c.Events); err != nil {
			return err
		}
	}
	return w.commit(upTo)
}

// Drop implements feed.Index.
func (x *Index) Drop(shard uint16) error { return x.store.Drop(shard, keyCategory) }
