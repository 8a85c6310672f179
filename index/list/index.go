// Package list is the index behind the list of all conversations: those that are open in memory, those that are
// resolved or closed on disk.
package list

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/index/store"
)

// Options configures an Index. Dir and Now have no default.
type Options struct {
	Dir    string // a folder of its own, created when missing
	FS     vfs.FS // nil: the machine's own
	Log    string // names the log that the index is derived from: an index of another log is rebuilt
	Cache  int64  // bytes of memory for the parts of its files that were read last; 0: the store's default
	Now    func() time.Time
	Logger *slog.Logger // nil: discarded

	// Instance names the change log. It is not zero, and differs for each start of each node.
	Instance uint64

	// CatchUp waits until the index has what this node has applied, or until ctx ends, and returns the shards that still lack something:
	// Feed.CatchUp. nil: queries read the index as it is.
	CatchUp func(ctx context.Context) (behind []uint16)

	// Events reads at most limit events of an entity from the journal. Only queries that ask for durations need it.
	Events func(shard uint16, e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)

	// Config returns the configuration by which readable conversations are selected. nil: queries name the queues.
	Config func() *centre.Config

	// ClusterVersion is the version that all nodes have agreed on; nil: this build's. Before feed.Version a shard that changes is
	// reset again and again.
	ClusterVersion func() uint32
}

// Name is the index's name in the feed.
const Name = "conversations"

// catchUpWithin is how long a query waits for the index. Then it reads the index as it is, and does not report the shards that are behind
// as covered.
const catchUpWithin = 500 * time.Millisecond

// format numbers the keys and values of the store. An index of another format is rebuilt.
const format = 18

// What is written at the latest when so much has changed, or so much time has passed.
const (
	maxUnsaved = 4096 // conversations
	saveEvery  = 10 * time.Second
)

// Index knows the conversations of all shards that this node holds. It implements feed.Index, whose methods are called
// by one goroutine; Query is safe for concurrent use.
type Index struct {
	opts   Options
	store  *store.Store
	ids    dictionary
	scopes scopes
	shards [id.MaxShards]shard

	open struct {
		sync.RWMutex // held while a query reads
		closed       bool
	}

	changed int // conversations that were changed since saved; the feed's goroutine alone uses these three
	saved   time.Time
	erased  [][]byte // keys with the texts that some of them have lost

	purger  *store.Purger
	changes changeLog
}

var (
	_ feed.Index = (*Index)(nil)
	_ feed.Live  = (*Index)(nil)
)

// Open opens the index, or creates it. Errors: those of the file system.
func Open(o Options) (*Index, error) {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.CatchUp == nil {
		o.CatchUp = func(context.Context) []uint16 { return nil }
	}
	if o.ClusterVersion == nil {
		o.ClusterVersion = func() uint32 { return feed.Version }
	}
	s, err := store.Open(store.Options{Dir: o.Dir, FS: o.FS, Logger: o.Logger, Cache: o.Cache, BlockBytes: 16 << 10, Stamp: fmt.Sprintf("conversations %d of %s", format, o.Log)})
	if err != nil {
		return nil, err
	}
	x := &Index{opts: o, store: s, saved: o.Now()}
	for n := range x.shards {
		x.shards[n].index, x.shards[n].number = x, uint16(n)
	}
	if err := x.ids.load(s); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	x.purger = x.store.StartPurger(o.Now, o.Logger.With("index", Name))
	return x, nil
}

// Close waits for queries, writes what has changed and closes the store. The feed must have ended.
func (x *Index) Close() error {
	x.purger.Stop()
	x.open.Lock()
	defer x.open.Unlock()
	x.open.closed = true
	return errors.Join(x.save(), x.store.Close())
}

// Damaged is store.Store.Damaged.
func (x *Index) Damaged() <-chan struct{} { return x.store.Damaged() }

// Name implements feed.Index.
func (x *Index) Name() string { return Name }

// Kinds implements feed.Index. Of other entities than conversations, the change log records that they have changed.
func (x *Index) Kinds() []id.Kind { return nil }

// Cursor implements feed.Index: it reads the shard from disk, so that what a failed write has left in memory is gone.
func (x *Index) Cursor(shard uint16) (uint64, error) { return x.shards[shard].load() }

// Reset implements feed.Index. While there is no feed, only what is new is read of each conversation: nothing that was written
// can have been erased meanwhile, since that is younger than the feed.
func (x *Index) Reset(shard uint16, at feed.Pinned) error {
	s := &x.shards[shard]
	var known map[id.ID]uint64
	var err error
	if x.opts.ClusterVersion() < feed.Version {
		known, err = s.seqs()
	}
	if err == nil && known == nil {
		err = s.beginRebuild()
	}
	if err != nil {
		return err
	}
	for e, err := range at.Entities(id.Conversation) {
		if err != nil {
			return err
		}
		events, err := at.Events(e, known[e.ID]+1, 0)
		if err != nil {
			return err
		}
		if err := s.apply(e.ID, events); err != nil {
			return err
		}
		if x.changed >= maxUnsaved {
			if err := x.save(); err != nil {
				return err
			}
		}
	}
	s.endRebuild(at.Index())
	x.changes.add(shard, nil)
	return x.saveIfDue()
}

var (
	endingKinds  = feed.EventKinds(&conv.Event{}, "resolved", "closed")
	openingKinds = feed.EventKinds(&conv.Event{}, "reopened", "unmerged")
)

// First implements feed.Live: consoles need the open conversations. It decodes no event, so it may be wrong about a few.
func (x *Index) First(events []journal.Event) bool {
	for _, e := range slices.Backward(events) {
		switch kind := feed.HeaderOf(e).Kind; {
		case slices.Contains(endingKinds, kind):
			return false
		case slices.Contains(openingKinds, kind):
			return true
		}
	}
	return true
}

// Apply implements feed.Index.
func (x *Index) Apply(shard uint16, upTo uint64, changes []feed.Change) error {
	s := &x.shards[shard]
	for _, c := range changes {
		if c.Entity.Kind != id.Conversation {
			s.recordEntity(c)
		} else if err := s.apply(c.Entity.ID, c.Events); err != nil {
			return err
		}
	}
	s.setIndex(upTo)
	return x.saveIfDue()
}

// Drop implements feed.Index. The index does not learn of later erasures in the shard, so its texts leave the files.
func (x *Index) Drop(shard uint16) error {
	return x.shards[shard].drop()
}

func (x *Index) saveIfDue() error {
	if len(x.erased) > 0 || x.changed >= maxUnsaved || x.opts.Now().Sub(x.saved) >= saveEvery {
		return x.save()
	}
	return nil
}

// save writes all that has changed in one step, each shard with the log index that it has reached.
func (x *Index) save() error {
	b := x.store.Batch()
	var growth [id.MaxShards]map[term]size
	for n := range x.shards {
		growth[n] = x.shards[n].save(b)
	}
	numbered := x.ids.save(b)
	for _, k := range x.erased {
		b.Erase(k)
	}
	if err := b.Commit(); err != nil {
		return fmt.Errorf("conversations: write the index: %w", err)
	}
	if len(x.erased) > 0 {
		x.purger.Schedule()
	}
	for n := range x.shards {
		x.shards[n].written(growth[n])
	}
	x.ids.saved = numbered
	x.changes.trim(x.opts.Now())
	x.changed, x.saved, x.erased = 0, x.opts.Now(), nil
	return nil
}

// forget removes a shard from the store.
func (x *Index) forget(shard uint16) error {
	b := x.store.Batch()
	for _, kind := range [...]byte{keyCursor, keyOpen, keyEnded, keyPosting, keySize, keyFormer} {
		b.DeletePrefix(key(kind, shard))
	}
	x.eraseShard(b, shard)
	defer x.purger.Schedule()
	return b.Commit()
}

// broken logs an event that cannot be decoded. The index ignores it.
func (x *Index) broken(conversation id.ID, e journal.Event, err error) {
	x.opts.Logger.Warn("an event cannot be decoded, and the list of conversations ignores it", "conversation", conversation.String(), "seq", e.Seq, "err", err)
}
