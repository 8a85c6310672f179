// Package shardactor contains the actor of one shard that this node leads. It starts the actors of the shard's entities and
// follows the log: it sends effects, wakes entities at their deadlines, sends events to subscribers, and distributes
// conversations to agents.
package shardactor

import (
	"log/slog"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/mailbox"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

const (
	retryOwn = 100 * time.Millisecond // delay before a failed batch of the shard itself is written again
	sweepIn  = 30 * time.Second       // interval between checks for idle entities; shorter if Host.Idle is shorter
)

// actorFunc is a function that the shard actor calls on its own goroutine.
type actorFunc func(*shardActor)

// IgnoreDeadLetterLogging prevents protoactor from logging the function.
func (actorFunc) IgnoreDeadLetterLogging() {}

// awaitedFunc is an actorFunc whose caller waits for an answer. failed is called if the actor does not call f, or if f panics
// before it has answered. f must do nothing after answering.
type awaitedFunc struct {
	f      actorFunc
	failed func(error)
}

// Undelivered implements mailbox.Awaited.
func (q *awaitedFunc) Undelivered() { q.failed(actors.ErrNotHere) }

// Interrupted implements mailbox.Awaited.
func (q *awaitedFunc) Interrupted() { q.failed(actors.ErrInternal) }

// IgnoreDeadLetterLogging prevents protoactor from logging the function.
func (*awaitedFunc) IgnoreDeadLetterLogging() {}

// applied is a batch that the log has applied.
type applied struct{ entry journal.Entry }

// IgnoreDeadLetterLogging prevents protoactor from logging the batch.
func (*applied) IgnoreDeadLetterLogging() {}

// shardActor receives all messages for the entities of one shard, so that starting an entity, stopping it and passing messages to
// it cannot race. Its parts follow the applied batches: outbox, wake-ups, publisher, presence and distributors. It never blocks.
type shardActor struct {
	lease    *Shard
	box      *mailbox.Mailbox
	ctx      actor.Context
	children map[id.Ref]child
	closing  map[id.Ref][]*entityactor.Call // entities that were asked to end, with the calls that have arrived for them since
	spawner  entitySpawner
	agenda   agenda
	stopping bool
	sweeping bool // a check for idle entities is scheduled
	spawned  int  // entities that were started since the last eviction

	deadlines deadlines
	outbox    outbox
	wakes     wakes
	publisher publisher
	presence  presence
	pools     map[id.ID]*distributor

	nextK      uint64 // first number that is not reserved
	reserving  bool
	starved    []*entityactor.Call // calls that wait for a number
	held       []*entityactor.Call // calls that wait until the shard has been read
	ready      bool
	blank      bool                 // the shard waits for the first configuration of the node
	excessKeys []journal.ExpiredKey // keys that exceed the limit of their sender
}

func newShardActor(l *Shard, box *mailbox.Mailbox) *shardActor {
	s := &shardActor{lease: l, box: box, children: map[id.Ref]child{}, closing: map[id.Ref][]*entityactor.Call{}, pools: map[id.ID]*distributor{}}
	s.openSpawner()
	s.deadlines.init(s)
	s.outbox.init(s)
	s.wakes.init(s)
	s.publisher.init(s)
	s.presence.init(s)
	return s
}

// Receive implements actor.Actor.
func (s *shardActor) Receive(ctx actor.Context) {
	s.ctx = ctx
	switch m := ctx.Message().(type) {
	case *entityactor.Call:
		s.take(m)
	case *applied:
		s.follow(m.entry)
	case actorFunc:
		m(s)
	case *awaitedFunc:
		m.f(s)
	case *subscribe:
		s.publisher.subscribe(m.target, m.sub)
	case *actor.Started:
		s.started()
	case *actor.Terminated:
		s.ended(m.Who)
	case *actor.Restarting:
		s.lease.host.Metrics.restarted(id.Shard)
		s.finish(actors.ErrUnknown)
	case *actor.Stopping:
		s.stopping = true
	case *actor.Stopped:
		s.lease.host.byActor.Delete(ctx.Self().Id)
		s.box.Stop()
		s.finish(actors.ErrNotHere)
	}
	s.countHeld()
}

// start reads the shard's rows from the log. Calls wait until this is done. All shards except shard 0 also wait for the
// configuration, because without it all agents are unknown: commands would be refused, and deadlines would be handled
// incorrectly.
func (s *shardActor) start() {
	l := s.lease
	if s.blank = l.Shard != 0 && !l.host.ShardNode.ConfigLoaded(); s.blank {
		return
	}
	self := s.ctx.Self()
	l.Settled(id.Ref{Kind: id.Shard}, func() {
		l.host.Loaders.Do(func() {
			o, err := l.read()
			l.host.System.Root.Send(self, actorFunc(func(s *shardActor) { s.open(o, err) }))
		})
	})
}

// opening contains the data that a shard reads from the log when it starts.
type opening struct {
	effects  []journal.StoredEffect
	sessions []journal.SessionRow
	wake     time.Time
	nextK    uint64
}

func (l *Shard) read() (o opening, err error) {
	j := l.host.ShardJournal
	if o.effects, err = j.Effects(l.Shard); err != nil {
		return o, err
	}
	if o.sessions, err = j.Sessions(l.Shard); err != nil {
		return o, err
	}
	if wake, ok := j.NextWake(l.Shard); ok {
		o.wake = wake
	}
	loaded, err := j.Load(l.Shard, id.Ref{Kind: id.Shard}, func([]journal.Row) uint64 { return 0 })
	o.nextK = loadNumbers(loaded.Rows)
	return o, err
}

func (s *shardActor) open(o opening, err error) {
	if s.stopping || s.ready {
		return
	}
	h := s.lease.host
	if err != nil {
		h.Log.Error("a shard cannot be read", "shard", s.lease.Shard, "err", err)
		s.after(time.Second, (*shardActor).start)
		return
	}
	if len(o.sessions) > 0 || !o.wake.IsZero() { // the log does not tell for how long the shard had no leader
		s.lease.NoteInterruption()
	}
	s.ready = true
	s.nextK = o.nextK
	s.lease.NumbersUsed(o.nextK)
	s.lease.opened.Store(true)
	s.presence.open(o.sessions)
	h.Subscribers.open(s.lease, o.sessions)
	s.outbox.open(o.effects)
	s.wakes.open(o.wake)
	s.after(keySweep, (*shardActor).expireKeys)
	if s.lease.Shard == 0 {
		h.ShardNode.RefreshConfig()
	}
	s.configured(nil)
	for _, c := range s.held {
		s.forward(c)
	}
	s.held = nil
	h.ShardNode.ShardOpened()
}

// take handles a call. Calls that wait for the shard to start are not in the mailbox any more, so the limit of the mailbox is
// applied here again.
func (s *shardActor) take(c *entityactor.Call) {
	c.SetFollowed(s.publisher.has)
	switch {
	case c.Answered():
	case s.ready:
		s.deadlines.add(c)
		s.forward(c)
	case c.Class != entityactor.VerdictCall && len(s.held) >= c.Class.Bound(s.lease.host.ShardCap):
		c.Fail(actors.ErrBusy)
	default:
		s.deadlines.add(c)
		s.held = append(s.held, c)
	}
}

// follow passes an applied batch to the parts of the shard actor.
func (s *shardActor) follow(e journal.Entry) {
	if e.Term != s.lease.Term {
		return
	}
	b := e.Batch
	s.outbox.follow(b)
	s.wakes.follow(b)
	s.presence.follow(b)
	s.lease.host.Subscribers.follow(s.lease, b)
	s.lease.first.follow(b)
	s.publisher.follow(b)
}

// proposeOwn proposes a batch of the shard itself.
func (s *shardActor) proposeOwn(b *journal.Batch, done func(s *shardActor, ok bool)) {
	b.Shard, b.Epoch, b.Entity = s.lease.Shard, s.lease.Term, id.Ref{Kind: id.Shard}
	l := s.lease
	err := l.Propose(b, func(r journal.Result) {
		l.tell(func(now *shardActor) {
			if now == s { // ignore results that belong to an earlier instance of the actor
				done(s, r.Outcome == journal.Applied)
			}
		})
	})
	if err != nil {
		s.after(retryOwn, func(s *shardActor) { done(s, false) })
	}
}

// finish answers all calls that are waiting in the shard actor.
func (s *shardActor) finish(err error) {
	s.lease.first.clear() // a restarted actor may have missed an erasure
	s.publisher.close()
	s.outbox.close()
	for _, c := range s.held {
		c.Fail(actors.ErrNotHere)
	}
	for _, c := range s.starved {
		c.Fail(actors.ErrNotHere)
	}
	for _, held := range s.closing {
		for _, c := range held {
			c.Fail(actors.ErrNotHere)
		}
	}
	for r := range s.children {
		s.lease.host.count(r.Kind, -1)
	}
	for _, d := range s.pools {
		d.close()
	}
	s.held, s.starved, s.children, s.closing = nil, nil, nil, nil
	s.deadlines.end()
	s.agenda.end()
}

// askEntity sends a command from the cluster itself to an entity. The command is not repeated: if there is no answer before the
// deadline, done receives an error.
func (s *shardActor) askEntity(target id.Ref, body event.Message, within time.Duration, done func(actors.Answer)) {
	s.lease.host.ShardNode.Route(&entityactor.Call{Class: entityactor.InternalCall, Target: target, Input: entity.Input{By: event.System, Body: body},
		Deadline: s.lease.host.Now().Add(within), Done: done})
}

func (s *shardActor) log() *slog.Logger { return s.lease.host.Log.With("shard", s.lease.Shard) }
