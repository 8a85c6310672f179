package shardactor

import (
	"sync"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/mailbox"
	"parley/cluster/journal"
	"parley/engine/id"
)

// Node is the part of the node that the actors of shards use. No method blocks.
type Node interface {
	entityactor.Node
	// Route passes a call to the shard of its target, on this node or another one.
	Route(c *entityactor.Call)
	// RefreshConfig reads the configuration again, because its entity has changed.
	RefreshConfig()
	// ConfigLoaded reports whether the node has a configuration. Until then, only the shard of the configuration itself starts.
	ConfigLoaded() bool
	// ShardOpened reports that a shard is ready to accept calls.
	ShardOpened()
}

// Journal is the part of the log that the actors of shards use in addition to entityactor.Journal. All methods may wait for
// the disk.
type Journal interface {
	entityactor.Journal
	Events(shard uint16, ref id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)
	EventsBefore(shard uint16, ref id.Ref, beforeSeq uint64, limit int) ([]journal.Event, error)

	DueWakes(shard uint16, now time.Time, after journal.DueWake, limit int) ([]journal.DueWake, error)
	NextWake(shard uint16) (time.Time, bool)
	Sessions(shard uint16) ([]journal.SessionRow, error)
	Effects(shard uint16) ([]journal.StoredEffect, error)
	Expired(shard uint16, before time.Time, limit int) ([]journal.ExpiredKey, error)
	ExpiryUnfinished(shard uint16) bool
}

// Host contains the data that the actors of all shards of a node share. Its fields do not change after an actor has started.
type Host struct {
	*entityactor.Host
	ShardNode    Node    // the Node of the embedded host, with the methods for shards
	ShardJournal Journal // the Journal of the embedded host, with the methods for shards
	Files        actors.Files
	Copiers      *mailbox.Workers // copy attachments, which may wait for other nodes
	Handlers     *handlers
	Metrics      *Metrics

	ShardCap    int           // maximum number of calls in the queue of one shard
	Idle        time.Duration // an entity is removed from memory after this time without calls
	EntityBytes int64         // memory for the conversations and contacts of all shards

	Subscribers pushSubscribers
	Live        [256]atomic.Int32 // number of entities in memory by kind
	Paused      atomic.Int64      // number of effects that wait for a paused handler
	Parked      atomic.Int64      // number of effects that were given up
	Unsent      unsent            // what waits to be sent to other systems

	led           atomic.Int64 // number of shards that this node leads
	interruptions interruptions

	byActor sync.Map // the *Shard of each running actor, by the id of the actor
}

// count adds to the number of entities in memory.
func (h *Host) count(k id.Kind, by int32) {
	h.Live[k].Add(by)
	h.Metrics.entities.WithLabelValues(k.String()).Add(float64(by))
}

// upgrading reports whether there may be nodes of an older version in the cluster.
func (h *Host) upgrading() bool { return h.ShardNode.ClusterVersion() < h.Newest }
