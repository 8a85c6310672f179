package shardactor

import (
	"context"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/actors/entityactor"
	"parley/actors/mailbox"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/engine/routing"
)

// Shard is a shard that this node leads in one term. It survives a restart of its actor. No method waits for the actor. Functions
// that are passed to the methods are called on the goroutine of the actor or of a worker, so they must not block.
type Shard struct {
	*entityactor.Lease
	host *Host
	pid  atomic.Pointer[actor.PID] // set by Lead and by the actor itself, whichever is first

	first  firstBatches
	panics panicHistory // used only on the goroutine of the actor

	box      *mailbox.Mailbox
	commands prometheus.Counter

	begun  atomic.Bool // the actor may read the log, and reads it again after a restart
	opened atomic.Bool // the log has been read once

	lasts  context.Context // until this node does not lead the shard any more, or stops
	cancel context.CancelFunc
}

// Lead starts the actor of a shard, which waits for Begin. If the actor panics, it is restarted, and the actors of its entities
// end. Their states are in the log.
func Lead(h *Host, led journal.Leadership) *Shard {
	l := &Shard{host: h, box: mailbox.New(h.Dispatcher, h.ShardCap)}
	l.commands = h.Metrics.commands.WithLabelValues(strconv.Itoa(int(led.Shard)))
	h.led.Add(1)
	l.lasts, l.cancel = context.WithCancel(h.Handlers.ctx)
	l.Lease = entityactor.NewLease(h.Host, l, led)
	props := actor.PropsFromProducer(func() actor.Actor { return newShardActor(l, l.box) },
		actor.WithMailbox(func() actor.Mailbox { return l.box }),
		actor.WithGuardian(restarting{h}),
		actor.WithSupervisor(ending{h}))
	l.pid.Store(h.System.Root.Spawn(props))
	return l
}

// Begin makes the actor read the log. The node must already route calls to the shard, because the actor may send calls to its own
// shard.
func (l *Shard) Begin() {
	l.begun.Store(true)
	l.tell((*shardActor).start)
}

// End stops the actors of the shard because this node does not lead it any more. Pending calls are answered with ErrNotHere.
func (l *Shard) End() {
	l.forget()
	l.host.System.Root.Stop(l.pid.Load())
}

// EndAndWait is like End for a node that stops. It returns when the actors have stopped.
func (l *Shard) EndAndWait() {
	l.forget()
	_ = l.host.System.Root.StopFuture(l.pid.Load()).Wait()
}

// forget removes the shard's entities from the lists that the node keeps for all shards.
func (l *Shard) forget() {
	if !l.Ended.Swap(true) { // must be first: the actors are still running and must not add entities
		l.host.led.Add(-1)
	}
	l.cancel()
	l.host.Unsupported.Forget(l.Shard)
	l.host.Subscribers.forget(l.Shard)
	l.host.Quarantine.Forget(l.Shard)
}

// Opened reports whether the shard has started to accept calls.
func (l *Shard) Opened() bool { return l.opened.Load() }

// tell makes the actor call a function. The function is dropped if the actor has ended.
func (l *Shard) tell(d actorFunc) { l.host.System.Root.Send(l.pid.Load(), d) }

// ask is like tell for a function whose caller waits for an answer. failed receives ErrNotHere if the function is dropped, and
// ErrInternal if it panics.
func (l *Shard) ask(d actorFunc, failed func(error)) {
	l.host.System.Root.Send(l.pid.Load(), &awaitedFunc{d, failed})
}

// Take passes a call to its entity.
func (l *Shard) Take(c *entityactor.Call) {
	if c.Input.Body != nil {
		l.commands.Inc()
	}
	l.host.System.Root.Send(l.pid.Load(), c)
}

// Applied passes a batch that the log has applied to the actor.
func (l *Shard) Applied(e journal.Entry) { l.host.System.Root.Send(l.pid.Load(), &applied{e}) }

// Subscribe adds a subscriber of an entity. The first call of its listener is Opened, Resumed or Lost.
func (l *Shard) Subscribe(target id.Ref, sub *Subscription) {
	l.host.System.Root.Send(l.pid.Load(), &subscribe{target, sub})
}

// Unsubscribe removes a subscriber.
func (l *Shard) Unsubscribe(target id.Ref, sub *Subscription) {
	l.tell(func(s *shardActor) { s.publisher.cancel(target, sub) })
}

// Volatile sends information that is not logged to the subscribers of an entity.
func (l *Shard) Volatile(target id.Ref, v actors.Volatile) {
	l.tell(func(s *shardActor) { s.publisher.volatile(target, v) })
}

// Beat receives the sessions of the shard that a gateway has listed.
func (l *Shard) Beat(live []actors.SessionPair) {
	l.tell(func(s *shardActor) { s.presence.beat(live) })
}

// AgentChanged passes the state of an agent to the distributor of a pool.
func (l *Shard) AgentChanged(pool id.ID, c routing.Candidate) {
	l.tell(func(s *shardActor) {
		if d := s.pools[pool]; d != nil {
			d.candidate(c)
		}
	})
}

// Explain asks the distributor why a conversation waits. Errors: ErrNotHere, ErrInternal.
func (l *Shard) Explain(w routing.Waiting, done func(*routing.Explanation, error)) {
	l.ask(func(s *shardActor) {
		d := s.pools[l.host.ShardNode.Config().PoolOf(w.Queue)]
		if d == nil {
			done(nil, actors.ErrNotHere)
			return
		}
		done(d.index.Explain(w, d.now()), nil)
	}, func(err error) { done(nil, err) })
}

// QueueStats calls done with the figures of the shard's queues. A queue is missing until its distributor has read it.
func (l *Shard) QueueStats(done func(map[id.ID]*routing.QueueStats)) {
	l.ask(func(s *shardActor) {
		all := map[id.ID]*routing.QueueStats{}
		for _, d := range s.pools {
			for q, stats := range d.index.Stats() {
				if state := d.queues[q]; state != nil && state.known {
					all[q] = stats
				}
			}
		}
		done(all)
	}, func(error) { done(nil) })
}

// Configured applies a change of the configuration. If x is nil, anything may have changed.
func (l *Shard) Configured(x *Change) { l.tell(func(s *shardActor) { s.configured(x) }) }

// RecheckDeadlines wakes every entity with a deadline. It does so only once per term, because it loads all of these entities.
func (l *Shard) RecheckDeadlines() {
	if !l.Rechecked.Swap(true) {
		l.tell(func(s *shardActor) { s.wakes.recheck(journal.DueWake{}) })
	}
}

// RetryEffect sends a parked effect again. there is false if the entity has no such effect.
func (l *Shard) RetryEffect(source id.Ref, seq uint64, done func(there bool, err error)) {
	l.ask(func(s *shardActor) { done(s.outbox.retry(journal.EffectRef{Entity: source, Seq: seq}), nil) }, func(err error) { done(false, err) })
}

// Released performs the work that was postponed while an entity was in quarantine.
func (l *Shard) Released(r id.Ref) { l.tell(func(s *shardActor) { s.released(r) }) }

// Awake calls done with up to most entities of a kind that are in memory, in no particular order.
func (l *Shard) Awake(k id.Kind, most int, done func([]id.Ref)) {
	l.tell(func(s *shardActor) {
		var all []id.Ref
		for r := range s.children {
			if r.Kind == k && len(all) < most {
				all = append(all, r)
			}
		}
		done(all)
	})
}

// After implements Parent.
func (l *Shard) After(d time.Duration, f func()) {
	l.tell(func(s *shardActor) { s.after(d, func(*shardActor) { f() }) })
}

// StaysAwake implements Parent.
func (l *Shard) StaysAwake(r id.Ref) { l.tell(func(s *shardActor) { s.awake(r) }) }

// AwaitNumber implements Parent.
func (l *Shard) AwaitNumber(c *entityactor.Call) {
	l.tell(func(s *shardActor) {
		s.starved = append(s.starved, c)
		s.reserveNumbers()
	})
}

// ReserveNumbers implements Parent.
func (l *Shard) ReserveNumbers() { l.tell((*shardActor).reserveNumbers) }

// ForgetKey implements Parent.
func (l *Shard) ForgetKey(x journal.ExpiredKey) { l.tell(func(s *shardActor) { s.expire(x) }) }
