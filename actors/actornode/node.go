// Package actornode runs the actors of one node. It passes each command to the shard of its entity, either on this node or on the
// node that leads the shard, answers other nodes, and keeps the configuration up to date.
package actornode

import (
	"context"
	"encoding/binary"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/mailbox"
	"parley/actors/shardactor"
	"parley/actors/stages"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/routing"
	"parley/internal/dispatch"
)

// copiers is the number of attachments that a node copies between conversations at the same time.
const copiers = 2

// defaultWait is how long a caller waits by default.
const defaultWait = 5 * time.Second

// Node runs the entities of the shards that this node leads.
//
// To start a node, create it with New, open the journal with the result of Watcher, pass the journal to Start, and start the
// journal.
type Node struct {
	options    Options
	journal    Journal
	types      map[id.Kind]*entity.Type
	queries    map[actors.RequestKind]*actors.QueryHandler
	log        *slog.Logger
	now        func() time.Time // UTC in milliseconds, for decisions and deadlines
	clock      func() time.Time // with a higher resolution, to measure durations for metrics
	dispatcher *dispatch.Pool
	loaders    *mailbox.Workers
	queriers   *mailbox.Workers // answer other nodes' queries without a caller, which may take seconds, so that entities do not wait for loaders
	metrics    *metrics
	shards     [id.MaxShards]atomic.Pointer[shardactor.Shard]
	host       *shardactor.Host
	settings   settings
	asks       atomic.Int64 // unanswered commands of clients
	draining   atomic.Bool
	stopped    atomic.Bool
	upToDate   atomic.Bool // the cluster has the version of this build
	piece      atomic.Pointer[encodedConfig]
	ready      struct {
		sync.Mutex
		open int
		is   chan struct{} // closed when every shard is open and the configuration is known
	}

	loggedVersion atomic.Pointer[loggedVersion]
	versionReader *mailbox.Workers // reads loggedVersion from the log, without waiting for loaders
}

// New returns a node that does not lead any shards yet. Errors: all errors of the options.
func New(o Options) (*Node, error) {
	o.EnsureDefaults()
	if err := o.Validate(); err != nil {
		return nil, err
	}
	n := &Node{options: o, types: map[id.Kind]*entity.Type{}, log: o.Logger, clock: o.Now, now: func() time.Time { return o.Now().UTC().Truncate(time.Millisecond) }}
	for i := range o.Types {
		t := o.Types[i]
		if t.Since == nil {
			t.Since = since(&t)
		}
		n.types[t.Kind] = &t
	}
	n.queries = map[actors.RequestKind]*actors.QueryHandler{}
	for _, h := range o.Queries {
		n.queries[h.Kind] = &h
	}
	n.settings.config.Store(&centre.Config{})
	n.settings.mu.watchers = map[int]func(*centre.Config){}
	n.ready.is = make(chan struct{})
	n.metrics = newMetrics(o.Registerer)
	n.dispatcher, n.loaders, n.queriers = new(dispatch.Pool), mailbox.NewWorkers(o.Loaders), mailbox.NewWorkers(o.Loaders)
	n.versionReader = mailbox.NewWorkers(1)
	n.host = n.newHost()
	n.registerOutgoingMetrics()
	n.registerShardMetrics()
	return n, nil
}

// newHost returns the data that the actors share. The journal is added by Start.
func (n *Node) newHost() *shardactor.Host {
	o := &n.options
	e := entityactor.NewHost(o.Registerer)
	e.Node, e.Types, e.Derive, e.Log, e.Now, e.Clock = actorEnv{n}, n.types, n.Derive, n.log, n.now, n.clock
	e.IDs, e.System, e.Dispatcher, e.Loaders = entityactor.NewIDs(o.Rand), mailbox.NewSystem(o.Logger), n.dispatcher, n.loaders
	e.Finders = mailbox.NewWorkers(o.Loaders)
	e.EntityCap, e.FlightCap, e.KeyCap, e.Newest, e.Faults = o.EntityCap, o.FlightCap, o.KeyCap, o.Newest, o.Faults
	return &shardactor.Host{Host: e, ShardNode: actorEnv{n}, Files: files{n}, Copiers: mailbox.NewWorkers(copiers), Handlers: shardactor.NewHandlers(o.Handlers),
		Metrics: shardactor.NewMetrics(o.Registerer), ShardCap: o.ShardCap, Idle: o.Idle, EntityBytes: o.EntityBytes}
}

// Start sets the opened journal. It must be called before the journal is started.
func (n *Node) Start(j Journal) {
	n.journal, n.host.ShardJournal, n.host.Journal = j, j, j
	n.host.Shards = j.Shards()
	if n.options.Calls != nil {
		n.refreshConfig(nil) // the first configuration may come from another node
	}
	n.followConfig()
}

// Shards returns the number of shards of the cluster. It is known from Start on.
func (n *Node) Shards() uint16 { return n.host.Shards }

// shardOf returns the shard of an entity. The result is false for an unknown queue.
func (n *Node) shardOf(r id.Ref) (uint16, bool) { return n.Config().Shard(r, n.Shards()) }

// Watcher returns the functions that the journal calls for the shards of this node.
func (n *Node) Watcher() journal.Watcher { return journal.Watcher{Lead: n.lead, Applied: n.applied} }

func (n *Node) lead(l journal.Leadership) {
	old := n.shards[l.Shard].Load()
	if old != nil && (l.Open || l.Term >= old.Term) {
		n.shards[l.Shard].Store(nil)
		old.End()
	}
	defer n.announceLeadership(l)
	if !l.Open {
		return
	}
	s := shardactor.Lead(n.host, l)
	n.shards[l.Shard].Store(s)
	s.Begin()
}

func (n *Node) applied(shard uint16, e journal.Entry) {
	if l := n.shards[shard].Load(); l != nil {
		n.noteConfigVersion(l, e.Batch)
		l.Applied(e)
	}
}

// Ask sends a command and returns immediately.
func (n *Node) Ask(a actors.Ask) {
	within := a.Deadline
	if within <= 0 {
		within = defaultWait
	}
	n.asks.Add(1)
	start, kind, done := n.clock(), a.Target.Kind, a.Done
	c := &entityactor.Call{Class: entityactor.ClientCall, Target: a.Target, Deadline: start.Add(within), Timer: a.Timer, Input: entity.Input{By: a.By, Key: a.Key, Body: a.Body}}
	c.Arrived = start.UnixMilli()
	if !a.Key.IsZero() {
		c.BodyHash = entityactor.BodyHash(a.Body)
	}
	finish := func(r actors.Answer) {
		n.asks.Add(-1)
		n.metrics.answered(kind, r, n.clock().Sub(start))
		done(r)
	}
	c.Done = finish
	if a.Target.Kind == id.Org {
		// The next command of an administrator may refer to an object that this one has created, so the answer is sent after the change
		// has taken effect on this node.
		c.Done = func(r actors.Answer) {
			if r.Err == nil && r.Refusal == nil {
				n.awaitConfig(r.Reply, func() { finish(r) })
				return
			}
			finish(r)
		}
	}
	if n.draining.Load() {
		n.dispatcher.Go(dispatch.Func(func() { c.Fail(actors.ErrStopped) }))
		return
	}
	n.route(c)
}

// Do sends a command of the cluster itself and waits for the answer. Errors: a *entity.Refusal, the sentinels of actors, and those of ctx.
func (n *Node) Do(ctx context.Context, target id.Ref, body event.Message) error {
	got := make(chan actors.Answer, 1)
	n.Ask(actors.Ask{Target: target, By: event.System, Body: body, Done: func(a actors.Answer) { got <- a }})
	select {
	case a := <-got:
		if a.Refusal != nil {
			return a.Refusal
		}
		return a.Err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// route passes a call to the shard actor of its target, on this node or on the node that leads the shard.
func (n *Node) route(c *entityactor.Call) {
	shard, ok := n.shardOf(c.Target)
	if !ok {
		if n.configLoaded() {
			n.dispatcher.Go(dispatch.Func(func() { c.Finish(actors.Answer{Refusal: entity.ErrUnknownEntity}) }))
		} else {
			n.dispatcher.Go(dispatch.Func(func() { c.Fail(actors.ErrBusy) }))
		}
		return
	}
	l := n.shards[shard].Load()
	local := c.Read != nil && !c.Read.Transferable() // such a read would fail in Calls, so it does not wait behind other requests
	if l == nil || !local && n.options.Calls != nil && n.options.Calls.Waits(shard) {
		n.forwardToLeader(c, shard)
		return
	}
	if n.options.Calls != nil {
		c.Reroute = func() { n.forwardToLeader(c.Copy(), shard) }
	}
	c.Timer.Send(stages.Mailbox, stages.Route{Entity: c.Target, Shard: shard, Local: true})
	l.Take(c)
}

// ClusterVersion returns the version that all nodes have agreed on. Each decision needs it, and determining it requires a check
// of all members. The version never decreases, so the members are not checked again once it equals the version of this build.
func (n *Node) ClusterVersion() uint32 {
	if n.upToDate.Load() {
		return n.options.Newest
	}
	v := n.options.ClusterVersion()
	if v >= n.options.Newest {
		n.upToDate.Store(true)
	}
	return v
}

// leaseOf returns the shard of an entity, or nil if this node does not lead it.
func (n *Node) leaseOf(r id.Ref) *shardactor.Shard {
	shard, ok := n.shardOf(r)
	if !ok {
		return nil
	}
	return n.shards[shard].Load()
}

// Derive returns the hash with the cluster's key, which is the same on every node.
func (n *Node) Derive(purpose string, value []byte) id.ID {
	key := n.journal.ClusterKey()
	return centre.KeyedHash(key[:], purpose, value)
}

// RetryEffect sends a parked effect again. It returns false if there is no such effect. It blocks. Errors: ErrNotHere (the effect
// was not sent), and those of EntityStatus.
func (n *Node) RetryEffect(ctx context.Context, source id.Ref, seq uint64) (bool, error) {
	shard, known := n.shardOf(source)
	if !known {
		return false, n.notHereError(source)
	}
	l := n.shards[shard].Load()
	if l == nil {
		r, err := n.wait(ctx, actors.Request{Kind: actors.Retry, Shard: shard, Target: source, Body: binary.BigEndian.AppendUint64(nil, seq)})
		return len(r.Body) == 1 && r.Body[0] == 1, err
	}
	type found struct {
		there bool
		err   error
	}
	got := make(chan found, 1)
	l.RetryEffect(source, seq, func(there bool, err error) { got <- found{there, err} })
	select {
	case f := <-got:
		return f.there, f.err
	case <-ctx.Done():
		return false, ctx.Err()
	}
}

// recheckDeadlines wakes every entity with a deadline in the shards that this node leads. It does so only once per term, because
// it loads all of these entities.
func (n *Node) recheckDeadlines() {
	for i := range n.shards {
		if l := n.shards[i].Load(); l != nil {
			l.RecheckDeadlines()
		}
	}
}

// actorEnv provides the methods of the node that its actors use.
type actorEnv struct{ *Node }

// RecheckDeadlines implements entityactor.Node.
func (n actorEnv) RecheckDeadlines() { n.recheckDeadlines() }

// Route implements shardactor.Node.
func (n actorEnv) Route(c *entityactor.Call) { n.route(c) }

// RefreshConfig implements shardactor.Node.
func (n actorEnv) RefreshConfig() { n.refreshConfig(nil) }

// ConfigLoaded implements shardactor.Node.
func (n actorEnv) ConfigLoaded() bool { return n.configLoaded() }

// AgentChanged implements entityactor.Node.
func (n actorEnv) AgentChanged(c routing.Candidate) { n.sendCandidateToPools(c) }

// Leads implements entityactor.Node.
func (n actorEnv) Leads(node id.ID, shard uint16) bool {
	if node.IsZero() {
		return n.shards[shard].Load() != nil
	}
	leader, _ := n.options.Calls.Leader(shard)
	return leader == node
}

// ShardOpened implements shardactor.Node.
func (n actorEnv) ShardOpened() { n.shardOpened() }
