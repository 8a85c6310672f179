// Package rebalancer moves shards to the nodes that should hold them. On each node it compares the plan of cluster/placement with
// the current replicas, and takes the next step for the shards that the node leads.
package rebalancer

import (
	"cmp"
	"errors"
	"log/slog"
	"time"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/cluster/link/keys"
	"parley/cluster/member"
	"parley/cluster/placement"
	"parley/cluster/replica"
	"parley/engine/id"
	"parley/internal/pace"
)

// Host moves shards. It is implemented by replica.Host.
type Host interface {
	NodeID() id.ID
	Shards() uint16
	Term(shard uint16) uint64
	Leader(shard uint16) (id.ID, uint64)
	Members(shard uint16) ([]replica.Member, error)
	Progress(shard uint16) (replica.Progress, bool)
	Want(shard uint16, nodes []id.ID)
	Transfer(shard uint16, to id.ID) error
	Load(shard uint16, e id.Ref, head func([]journal.Row) uint64) (journal.Loaded, error)
	Propose(journal.Proposal) error
	MarkVersion(version int) error
}

// Members returns the members of the cluster. It is implemented by member.Cluster.
type Members interface {
	View() (member.View, <-chan struct{})
	AddRecorded([]member.Record)
	Version() int
	SetVersion(version int)
	SetUnindexed(member.ShardSet)
}

// Options configures a Rebalancer. Host, Members and Now have no default.
type Options struct {
	Host    Host
	Members Members
	Now     func() time.Time
	Limits  placement.Limits
	Logger  *slog.Logger // nil: messages are discarded

	Release string // release of this build, shown to operators
	Newest  int    // newest cluster version that this build supports; 0: cluster versions are ignored
	// Unsupported returns the entities that were written by a newer version, in the shards that this node leads; nil: none. Their
	// shards are transferred to nodes with a newer version.
	Unsupported func() []UnsupportedEntity
	// Older is called repeatedly if the cluster has a version that this build does not support, and the process has to end. nil:
	// nothing is called.
	Older func(error)
	// Detours returns the nodes that this node can reach only through a third node, together with that node. It is implemented by
	// detour.Relays. nil: none.
	Detours func() map[id.ID]id.ID
	// RoundTrips returns the round trips to the other nodes. It is implemented by detour.Relays. nil: they are unknown.
	RoundTrips func() map[id.ID]time.Duration
	// Consumers returns the consumers of events on this node. It is implemented by feed.Feed.Status. nil: none.
	Consumers func() []feed.Consumer
	// Indexed reports whether this node's indexes have caught up with a shard. It is implemented by feed.Feed. nil: they have.
	Indexed func(shard uint16) bool
	Load    func() *Load  // of this node, shown to operators; nil: unknown
	Keys    *keys.Summary // of this node, shown to operators; nil: unknown

	Changes   int // shards led by this node whose members change at the same time; 0: 8. A node sends only two snapshots at a time in any case
	Transfers int // leaderships that are transferred in each step; 0: 1, which is 5 a second; four times as many while draining
}

// Intervals of a rebalancer's steps, normally and while members of shards change, and the delay after a node has come back or a
// shard was transferred. During this delay the node can catch up, and the shard is not moved back and forth while two nodes see
// different members.
const (
	lookEvery = pace.Beat
	moveEvery = 50 * time.Millisecond
	steady    = 5 * time.Second
)

// A rebalancer that had nothing to do for restAfter takes a step once in restEvery.
const (
	restAfter = 10 * time.Second
	restEvery = time.Second
)

// closeBy is the maximum number of entries that a replica may be behind to become the leader. It receives them while proposals
// wait.
const closeBy = 200

// EnsureDefaults sets the defaults. It is called by New.
func (o *Options) EnsureDefaults() {
	o.Limits.EnsureDefaults()
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Unsupported == nil {
		o.Unsupported = func() []UnsupportedEntity { return nil }
	}
	if o.Older == nil {
		o.Older = func(error) {}
	}
	if o.Detours == nil {
		o.Detours = func() map[id.ID]id.ID { return nil }
	}
	if o.RoundTrips == nil {
		o.RoundTrips = func() map[id.ID]time.Duration { return nil }
	}
	if o.Consumers == nil {
		o.Consumers = func() []feed.Consumer { return nil }
	}
	if o.Indexed == nil {
		o.Indexed = func(uint16) bool { return true }
	}
	if o.Load == nil {
		o.Load = func() *Load { return nil }
	}
	o.Changes = cmp.Or(o.Changes, 8)
	o.Transfers = cmp.Or(o.Transfers, 1)
}

// Validate returns all errors of the options and changes nothing.
func (o *Options) Validate() error {
	var errs []error
	need := func(ok bool, what string) {
		if !ok {
			errs = append(errs, errors.New("rebalancer: "+what))
		}
	}
	need(o.Host != nil, "Host: whose shards are moved is needed")
	need(o.Members != nil, "Members: who is there is needed")
	need(o.Now != nil, "Now: a clock is needed")
	need(o.Changes >= 0 && o.Transfers >= 0, "Changes, Transfers: not negative")
	return errors.Join(errs...)
}
