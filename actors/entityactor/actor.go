// Package entityactor contains the actor of one entity. It decides commands based on the entity's state, writes the results to
// the log, and answers when the log has committed them.
package entityactor

import (
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"parley/actors"
	"parley/actors/mailbox"
	"parley/engine/entity"
	"parley/engine/id"
)

// entityActor runs the state machine of one entity. There are tens of thousands of idle ones in memory, so fields that only a
// busy one needs are empty while it is idle. Its state includes the batches that are in flight. New commands are decided
// immediately on this state, but an answer is sent only when everything that it depends on was committed.
type entityActor struct {
	lease    *Lease
	ref      id.Ref
	phase    phase
	broken   bool   // a batch was lost; the state is read again when all batches have ended
	loose    bool   // rows have changed without a batch (marks)
	marksDue int8   // the tick at which they get a batch of their own
	panics   uint8  // consecutive panics caused by commands
	load     uint16 // number of the current load; results of earlier ones are ignored
	box      *mailbox.Mailbox
	ctx      actor.Context

	machine entity.Machine
	log     position // position of the state, including batches in flight
	wake    int64    // next wake-up of the state, Unix milliseconds; 0 = none
	headSeq uint64   // seq of the last head row
	grown   int32    // size of the events since then
	again   int32    // number of calls in queue that were decided before
	usage   Usage

	sources *sourceFilter // of the received effects; nil if there are none
	lookup  *lookup       // nil if there is none
	keys    keyring
	awaits  map[uint64][]*Call           // calls that are answered with the decision on the verdict, by the seq of the entity's own effect
	owed    map[uint64][]*decidedCommand // commands whose answer is not known yet, by the seq of the entity's own effect
	flights []*flight                    // batches that are proposed or about to be, in order
	queue   []*Call                      // calls that are not decided yet, in order, starting with those that were decided on a lost state
	reads   *reads                       // nil if there are none
}

// kind returns the type description of the entity.
func (e *entityActor) kind() *entity.Type { return e.lease.host.Types[e.ref.Kind] }

// position is the position of an entity's log.
type position struct {
	seq    uint64
	pub    uint64
	effect uint64
	at     int64  // time of the last event, Unix milliseconds
	newest uint32 // cluster version of the newest kind of event in the log
}

type phase uint8

const (
	loading phase = iota
	open
	shut // the state can be read only by a newer version: calls are answered with busy until it is read again
	lost // this node does not lead the shard any more or is stopping; no calls are decided
)

// Passivate asks an entity to end if it is idle.
type Passivate struct{}

// actorFunc is a function that the entity's actor calls on its own goroutine.
type actorFunc func(*entityActor)

// IgnoreDeadLetterLogging prevents protoactor from logging the function.
func (actorFunc) IgnoreDeadLetterLogging() {}

// New returns the actor of an entity, its mailbox and its use of memory.
func New(l *Lease, r id.Ref) (*entityActor, *mailbox.Mailbox, *Usage) {
	e := &entityActor{lease: l, ref: r, box: l.Mailboxes[r.Kind].New()}
	return e, e.box, &e.usage
}

// Receive implements actor.Actor. A panic outside of the guarded functions ends the actor, and the next message starts it
// again.
func (e *entityActor) Receive(ctx actor.Context) {
	e.ctx = ctx
	switch m := ctx.Message().(type) {
	case *Call:
		e.take(m)
	case *flight:
		e.endFlight(m)
	case actorFunc:
		m(e)
	case *loadDone:
		e.loaded(m)
	case Passivate:
		e.passivate()
	case *actor.Started:
		e.reload()
	case *actor.Stopping:
		e.phase = lost
	case *actor.Stopped:
		e.box.Stop()
		e.end(actors.ErrNotHere)
		e.machine, e.keys = nil, nil
	}
	e.countQueued()
}

// runOnActor calls a function on the actor's goroutine. The function is dropped if the actor was restarted, because the new
// instance has the same address but not the state that the function expects.
func (l *Lease) runOnActor(pid *actor.PID, e *entityActor, a actorFunc) {
	l.host.System.Root.Send(pid, actorFunc(func(now *entityActor) {
		if now == e {
			a(now)
		}
	}))
}

// runAfter calls a function on the actor's goroutine after the given delay.
func (e *entityActor) runAfter(d time.Duration, a actorFunc) {
	l, pid := e.lease, e.ctx.Self()
	l.parent.After(d, func() { l.runOnActor(pid, e, a) })
}

// take decides a call, or queues it if it cannot be decided yet.
func (e *entityActor) take(c *Call) {
	switch {
	case c.Answered():
		e.endWait(c, e.lease.host.Now())
	case e.phase == lost:
		c.Fail(actors.ErrNotHere)
	case e.lease.host.Quarantine.holds(e.ref):
		c.Fail(actors.ErrQuarantined)
	case e.phase == shut:
		c.Fail(actors.ErrBusy)
	case c.Class == ClientCall && c.Read == nil && e.lease.host.full.active(e.lease.host.Now()) && !essential(&c.Input):
		c.Fail(actors.ErrDiskFull)
	case c.Class != VerdictCall && len(e.queue) >= c.Class.Bound(e.lease.host.EntityCap):
		c.Fail(actors.ErrBusy)
	case e.blocked():
		e.queue = append(e.queue, c)
	default:
		e.consider(c)
	}
}

// blocked reports whether no calls can be decided at the moment.
func (e *entityActor) blocked() bool { return len(e.queue) > 0 || !e.canDecide() }

// canDecide reports whether the first call of the queue can be decided.
func (e *entityActor) canDecide() bool {
	return e.phase == open && !e.broken && !e.lookingUp() && !e.heldBack() && len(e.flights) < e.lease.host.FlightCap
}

// decideQueued decides the queued calls.
func (e *entityActor) decideQueued() {
	for len(e.queue) > 0 && e.canDecide() {
		c := e.queue[0]
		e.queue[0] = nil
		e.queue = e.queue[1:]
		if c.Answered() {
			e.endWait(c, e.lease.host.Now())
			continue
		}
		e.consider(c)
	}
	if len(e.queue) == 0 {
		e.queue, e.lookup = nil, nil
	}
}

// passivate ends the actor if nothing is in flight; otherwise the actor informs its shard that it continues. An entity that
// cannot be read is also ended, because it would otherwise stay in memory forever. Marks that were not written yet prevent the
// end, unless the entity cannot be read. So does a machine that is resident, because it takes long to load.
func (e *entityActor) passivate() {
	m, ok := e.machine.(interface{ Resident() bool })
	stays := e.phase == open && (e.loose || ok && m.Resident())
	if e.phase != lost && !e.broken && len(e.flights) == 0 && len(e.awaits) == 0 && len(e.queue) == 0 && e.reads == nil && !stays {
		e.phase = lost
		e.ctx.Stop(e.ctx.Self())
		return
	}
	e.lease.parent.StaysAwake(e.ref)
}

// end answers all pending calls. The outcome of proposed batches is unknown; all other calls were certainly not executed.
func (e *entityActor) end(undecided error) {
	for _, f := range e.flights {
		for _, i := range f.items {
			if f.proposed {
				i.call.Fail(actors.ErrUnknown)
			} else {
				i.call.Fail(undecided)
			}
		}
	}
	for _, list := range e.awaits {
		for _, c := range list {
			c.Fail(actors.ErrUnknown)
		}
	}
	for _, i := range e.reads.all() {
		i.call.Fail(actors.ErrNotHere)
	}
	for _, c := range e.queue {
		c.Fail(undecided)
	}
	e.flights, e.awaits, e.queue, e.again, e.reads = nil, nil, nil, 0, nil
}
