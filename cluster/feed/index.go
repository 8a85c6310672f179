package feed

import (
	"errors"
	"iter"
	"math"

	"parley/cluster/journal"
	"parley/engine/id"
)

// ErrNotReady is returned by an Index that lacks something which a starting node gets soon, such as the configuration.
// The call is repeated shortly, and nothing is logged.
var ErrNotReady = errors.New("feed: the index waits for the node to start")

// Partial is the cursor of a shard whose Reset has not ended. After a restart, the feed resets or drops that shard. It lies
// beyond the end of every log, so earlier releases do the same.
const Partial = math.MaxInt64

// Index is a store that is derived from the log of the shards that this node holds, even if it does not lead them. All of its
// methods are called from one goroutine, which belongs only to this index, so a slow index does not delay other consumers or
// commands (but see Options.RebuildFirst). Queries come from other goroutines, so the index has to guard its state itself.
//
// An error is logged and shown by `parley cluster status`, and the same call is repeated with a growing delay. Other shards are
// not affected.
type Index interface {
	// Name returns the label in metrics and the name in the status: lower-case letters and hyphens.
	Name() string

	// Kinds returns the kinds of entities whose changes the index needs; none: all kinds. The result must always be the same.
	Kinds() []id.Kind

	// Cursor returns the log index up to which the store includes the shard, or 0 if it does not contain the shard. It is called when
	// the node starts and after an error. An in-memory store returns 0 after a restart, and is filled by Reset.
	Cursor(shard uint16) (index uint64, err error)

	// Reset deletes the shard from the store and reads the state that is pinned at one index, which becomes the cursor. It is called
	// for a shard without a cursor, or if the feed cannot continue from the cursor. Between two entities of Pinned.Entities,
	// all methods may be called for other shards.
	Reset(shard uint16, at Pinned) error

	// Apply updates the store from its cursor to upTo, which must be stored together with the changes. The changes are in log order.
	// There are none if the entries up to upTo contain no events. The events are shared with other indexes, and must not be modified.
	Apply(shard uint16, upTo uint64, changes []Change) error

	// Drop removes the shard from the store, because this node does not hold it any more.
	Drop(shard uint16) error
}

// Live is an Index that is of use while it is rebuilt. Apply is called for a shard during its Reset, between two entities.
// Each conversation begins either in Reset or in Apply, with its first event. Other entities have only their changes.
type Live interface {
	// First reports whether Reset wants a conversation with these events before the others.
	First(events []journal.Event) bool
}

// Deferred is an Index whose Reset only records what is to be done.
type Deferred interface {
	// Invalidate says that the shard is outdated until its next Reset or Drop, which may have to wait for other indexes.
	Invalidate(shard uint16)

	// Backlog returns the number of conversations of a Reset that queries do not find yet, and at least 1 while the index
	// cannot answer for another reason. It is called from any goroutine.
	Backlog(shard uint16) int
}

// Pinned is the state of one shard at one log index. It is valid only during the call to which it is passed, and must be used by
// only one goroutine.
type Pinned interface {
	Index() uint64

	// Entities returns the entities of a kind, sorted by id unless the index is Live. An error ends the sequence:
	// journal.ErrStopped if the feed is closed or the shard is gone.
	Entities(kind id.Kind) iter.Seq2[id.Ref, error]

	// Events returns at most limit events of an entity, starting with fromSeq; limit 0 = all. It may be called within Entities.
	Events(e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)
}

// Change contains the changes of one entity by one log entry. The events are encoded, see HeaderOf and event.Decode. An event whose
// text was erased appears again with the same seq, and contains the reason for the erasure instead of a body.
type Change = journal.FeedEntry
