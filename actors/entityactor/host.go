package entityactor

import (
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/prometheus/client_golang/prometheus"

	"parley/actors/mailbox"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/routing"
	"parley/internal/dispatch"
)

// Node is the part of the node that the actors of entities use. No method blocks.
type Node interface {
	// Config returns the current configuration. It is never nil and must not be changed.
	Config() *centre.Config
	// ClusterVersion returns the version that all nodes of the cluster have agreed on.
	ClusterVersion() uint32
	// RecheckDeadlines wakes every entity with a deadline, because events were written while a clock was ahead.
	RecheckDeadlines()
	// AgentChanged passes an agent's state to the distributor of each pool that the agent serves.
	AgentChanged(c routing.Candidate)
	// Leads reports whether a node leads a shard, as far as this one knows. The zero id stands for this node.
	Leads(node id.ID, shard uint16) bool
}

// Journal is the part of the log that the actors of entities use.
type Journal interface {
	// Propose proposes a batch and returns immediately. Errors: ErrNotLeader, ErrBusy, ErrDiskFull, ErrTooLarge, ErrStopped.
	Propose(p journal.Proposal) error
	// Load reads an entity: all of its rows, and the events after the seq that head returns for the rows. It may wait for the disk.
	Load(shard uint16, ref id.Ref, head func(rows []journal.Row) uint64) (journal.Loaded, error)
	// FindReceived returns the stored answer of an entity to an effect, or nil. It may wait for the disk.
	FindReceived(shard uint16, ref, source id.Ref, seq uint64) (*journal.Received, error)
	// ReadIndex calls done with nil when everything that was committed before the call has been applied on this node and the node
	// still leads the shard in that term; otherwise it calls done with an error. done must not block.
	ReadIndex(shard uint16, term uint64, done func(error))
	// HighestNumber returns the highest public number that this node has seen.
	HighestNumber() *journal.HighestNumber
}

// Host contains the data that the actors of all entities of a node share. Its fields do not change after an actor has started.
type Host struct {
	Node       Node
	Journal    Journal
	Types      map[id.Kind]*entity.Type
	Derive     func(purpose string, value []byte) id.ID // the cluster's keyed hash; the same value results in the same id on every node
	Log        *slog.Logger
	Now        func() time.Time // UTC in milliseconds, for decisions and deadlines
	Clock      func() time.Time // with a higher resolution, to measure durations for metrics
	IDs        *IDs
	System     *actor.ActorSystem
	Dispatcher *dispatch.Pool
	Loaders    *mailbox.Workers // read from disk
	Finders    *mailbox.Workers // look up received effects, which must not wait behind the loads of a new leader
	Metrics    *metrics

	Shards    uint16 // number of shards of the cluster
	EntityCap int    // maximum number of queued or undecided calls of one entity
	FlightCap int    // maximum number of batches of one entity in flight
	KeyCap    int    // number of client keys that are kept per sender and entity
	Newest    uint32 // cluster version of this build
	Faults    Faults

	Quarantine  quarantine
	Unsupported unsupportedEntities
	Flights     atomic.Int64 // number of proposed batches that have not ended
	full        diskFull
	placement   placement
}

// NewHost returns a host that contains only its metrics. The caller has to set the exported fields.
func NewHost(r prometheus.Registerer) *Host {
	h := &Host{Metrics: newMetrics(r)}
	h.Quarantine.host, h.Unsupported.host = h, h
	return h
}

// IgnoresDone reports whether the source of an effect, an entity of kind k, needs no verdict if the effect was executed.
func (h *Host) IgnoresDone(k id.Kind, s entity.Send) bool {
	t := h.Types[k]
	return t != nil && t.IgnoresDone != nil && t.IgnoresDone(s)
}

// Faults are deliberate faults that tests must detect.
type Faults struct {
	AnswerBeforeGround bool // answers are sent before everything that they depend on is committed
	DedupeOff          bool // repeated client keys and effects are decided again
}
