package actornode

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/internal/cpushare"
)

// DefaultEntityBytes is enough for about 150,000 open conversations.
const DefaultEntityBytes = 1 << 30

// Options configures a Node. Types, Now and Rand have no default.
type Options struct {
	Types      []entity.Type
	Handlers   []actors.Handler // for effects outside the engine; at most one per kind
	Now        func() time.Time
	Rand       io.Reader             // random bytes for ids; used by several goroutines, guarded by a lock
	Logger     *slog.Logger          // nil: messages are discarded
	Registerer prometheus.Registerer // nil: metrics are collected but not published
	Calls      actors.PeerRequests   // sends requests to shards that other nodes lead; nil: this is the only node
	Queries    []actors.QueryHandler // at most one per kind; for a query without a handler, the shards of this node are left out
	QueryCPU   *cpushare.Scheduler   // runs the queries of other nodes' callers; nil: their CPU time is not limited

	ListsOpen func(contact id.ID) bool // answers Node.ListsOpen; nil: false for every contact

	Pushes actors.Pushes // connects to subscriptions and sessions of shards that other nodes lead; nil: this is the only node

	// Newest is the cluster version of this build, which determines the newest kinds of events that it knows; 0: entity.Version.
	// ClusterVersion returns the version that all nodes have agreed on, which is the newest that this node may write. It is at least
	// 1 and never decreases; nil: Newest.
	Newest         uint32
	ClusterVersion func() uint32

	Idle      time.Duration // an entity is removed from memory after this time without calls; 0 = 5 min
	Loaders   int           // goroutines that read entities from disk, and as many each for received effects and for the queries of other nodes; 0 = 4
	ShardCap  int           // calls in the queue of one shard; 0 = 4,096
	EntityCap int           // queued or undecided calls of one entity; 0 = 1,024
	FlightCap int           // batches of one entity in flight; 0 = 256
	KeyCap    int           // client keys that are kept per sender and entity; 0 = 4,096

	EntityBytes int64 // memory for conversations and contacts, beyond which the least recently used ones are removed; 0 = DefaultEntityBytes

	Faults entityactor.Faults // deliberate faults for tests; the zero value has none
}

// EnsureDefaults sets the defaults. It is called by New.
func (o *Options) EnsureDefaults() {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	o.Loaders = cmp.Or(o.Loaders, 4)
	o.ShardCap = cmp.Or(o.ShardCap, 4096)
	o.EntityCap = cmp.Or(o.EntityCap, 1024)
	o.FlightCap = cmp.Or(o.FlightCap, 256)
	o.KeyCap = cmp.Or(o.KeyCap, 4096)
	o.Newest = cmp.Or(o.Newest, entity.Version)
	if o.ClusterVersion == nil {
		o.ClusterVersion = func() uint32 { return o.Newest }
	}
	o.EntityBytes = cmp.Or(o.EntityBytes, DefaultEntityBytes)
	o.Idle = cmp.Or(o.Idle, 5*time.Minute)
}

// Validate returns all errors of the options and changes nothing.
func (o *Options) Validate() error {
	var errs []error
	if len(o.Types) == 0 {
		errs = append(errs, errors.New("actors: Types: no kind of entity to host"))
	}
	if o.Now == nil || o.Rand == nil {
		errs = append(errs, errors.New("actors: Now and Rand are needed"))
	}
	if o.Idle < 0 || o.Loaders < 0 || o.ShardCap < 0 || o.EntityCap < 0 || o.FlightCap < 0 || o.KeyCap < 0 || o.EntityBytes < 0 {
		errs = append(errs, errors.New("actors: a bound is negative"))
	}
	kinds := map[id.Kind]bool{}
	for _, t := range o.Types {
		kinds[t.Kind] = true
	}
	for _, h := range o.Handlers {
		if kinds[h.Kind] {
			errs = append(errs, fmt.Errorf("actors: Handlers: effects on kind %d have a target already", h.Kind))
		}
		kinds[h.Kind] = true
		errs = append(errs, h.Retry.Validate())
	}
	queries := map[actors.RequestKind]bool{}
	for _, h := range o.Queries {
		if queries[h.Kind] {
			errs = append(errs, fmt.Errorf("actors: Queries: kind %d of %s is taken", h.Kind, h.Name))
		}
		queries[h.Kind] = true
	}
	return errors.Join(errs...)
}
