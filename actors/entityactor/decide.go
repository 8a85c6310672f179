package entityactor

import (
	"fmt"
	"runtime/debug"
	"slices"

	"parley/actors"
	"parley/actors/stages"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/internal/zone"
)

const (
	headBytes  = 8 << 10 // size of the events between two head rows, in addition to HeadEvery of the kind
	panicLimit = 3       // consecutive panics caused by commands after which the entity is quarantined
)

// consider decides a call on the current state.
func (e *entityActor) consider(c *Call) {
	c.enter(stages.Decision)
	e.mask(c)
	switch {
	case c.Read != nil:
		e.endWait(c, e.lease.host.Now())
		e.show(c)
		return
	case c.mark != nil:
		e.mark(c)
		return
	case c.Input.Answered == nil && !c.Input.Wake && e.repeat(c):
		return
	case !e.exists() && c.Input.Body != nil && !e.kind().Creates(c.Input.Body):
		e.answer(c, actors.Answer{Refusal: entity.ErrUnknownEntity})
		return
	}
	e.decide(c)
}

// mask removes what must not be stored from a command. The hash of the body is stored with the client's key, and the masked digits could be
// found from it by trial, so it is replaced too.
func (e *entityActor) mask(c *Call) {
	m, ok := e.machine.(entity.Masker)
	if !ok || c.Input.Body == nil || c.Input.Cause.Seq != 0 {
		return
	}
	if masked := m.Mask(c.Input.Body, e.lease.host.Node.Config()); masked != c.Input.Body {
		c.Input.Body, c.BodyHash = masked, BodyHash(masked)
	}
}

// exists reports whether the entity has events or is in the configuration.
func (e *entityActor) exists() bool {
	known := e.kind().Configured
	return e.log.seq > 0 || known != nil && known(e.lease.host.Node.Config(), e.ref.ID)
}

func (e *entityActor) decide(c *Call) {
	h := e.lease.host
	clock := h.Now()
	e.endWait(c, clock)
	now := e.moment(clock)
	starved := false
	env := entity.Env{Self: e.ref, Now: now, NewID: func() id.ID { return e.newID(c, now) }, Derive: h.Derive, Zone: zone.OrUTC,
		Number: func() uint64 { return e.number(c, &starved) }, Config: h.Node.Config(), ClusterVersion: h.Node.ClusterVersion(), Seq: e.log.seq, NextEffect: e.log.effect + 1,
		Outage: entity.Outage{Interrupted: e.lease.Interrupted.Load(), TurnedAway: e.lease.TurnedAway.Load()}}
	out, err := e.guard(c, &env)
	if starved {
		// Decide has changed nothing, so it can be called again when the shard has reserved a block of numbers.
		c.starved = true
		c.enter(stages.Commit)
		e.lease.parent.AwaitNumber(c)
		return
	}
	h.Metrics.decisions(e.ref.Kind).Inc()
	refusal, refused := err.(*entity.Refusal)
	switch {
	case err != nil && !refused:
		h.Log.Error("a command failed", "kind", e.ref.Kind, "entity", e.ref, "err", err)
		e.answer(c, actors.Answer{Err: actors.ErrInternal})
	case c.Input.Answered != nil:
		e.verdict(c, out, refusal, &env)
	case refused:
		e.answer(c, actors.Answer{Refusal: refusal, Reply: replyOf(refusal)})
	case !e.shed(c, &out):
		e.accept(c, out, &env)
	}
}

// replyOf returns the reply that belongs to a refusal.
func replyOf(r *entity.Refusal) event.Message {
	m, _ := r.Reply.(event.Message)
	return m
}

func (e *entityActor) number(c *Call, starved *bool) uint64 {
	number, low, ok := e.lease.numbers.take(e.lease.host.Journal.HighestNumber(), c.starved)
	if low && ok {
		e.lease.parent.ReserveNumbers()
	}
	if !ok {
		*starved = true
	}
	return number
}

// guard calls Decide. After a panic the command is refused. Three consecutive panics that are caused by commands quarantine the
// entity.
func (e *entityActor) guard(c *Call, env *entity.Env) (out entity.Outcome, err error) {
	defer func() {
		if r := recover(); r != nil {
			out, err = entity.Outcome{}, fmt.Errorf("%w: panic: %v\n%s", actors.ErrInternal, r, debug.Stack())
			e.panicked(c)
		}
	}()
	out, err = e.machine.Decide(c.Input, env)
	if i := out.Await - env.NextEffect; i < uint64(len(out.Effects)) && e.lease.host.IgnoresDone(e.ref.Kind, out.Effects[i]) {
		panic("an outcome awaits an effect whose verdict its entity does not get")
	}
	if out.Await != 0 && c.Input.Cause.Seq != 0 && journal.ReceivesMany(e.ref.Kind) {
		panic("the answer to an effect awaits a verdict, but a load of its entity would not find it")
	}
	e.panics = 0
	return out, err
}

func (e *entityActor) panicked(c *Call) {
	h := e.lease.host
	h.Metrics.panics.WithLabelValues(e.ref.Kind.String()).Inc()
	if c.Class != ClientCall {
		return // effects, verdicts and wake-ups are repeated automatically, so one fault would be counted many times
	}
	if e.panics++; e.panics >= panicLimit {
		h.Quarantine.put(e.lease, e.ref, "its rules failed on several commands in a row: the log of the node tells more")
		h.Log.Error("an entity is in quarantine", "kind", e.ref.Kind, "entity", e.ref)
	}
}

// accept proposes a batch with the outcome. The answer is sent when the batch is committed.
func (e *entityActor) accept(c *Call, out entity.Outcome, env *entity.Env) {
	a := actors.Answer{Reply: out.Reply}
	switch {
	case len(out.Events) > 0 || len(out.Effects) > 0:
	case out.Await != 0:
		e.await(c, out.Await)
		return
	case c.Input.Wake && e.wake != millis(e.machine.Wake()):
	default:
		e.answer(c, a)
		return
	}
	f := e.flight()
	if !e.write(c, out, f, env) {
		return
	}
	f.items = append(f.items, item{call: c, answer: a, awaits: out.Await})
	if out.Await != 0 {
		e.await(c, out.Await)
	}
	e.remember(c, f, a, &out, env.Now)
	c.enter(stages.Commit)
	e.launch(f)
}

// await keeps a call until the answer to an effect of this entity has been handled.
func (e *entityActor) await(c *Call, effect uint64) {
	c.enter(stages.Effect)
	if e.awaits == nil {
		e.awaits = map[uint64][]*Call{}
	}
	list := slices.DeleteFunc(e.awaits[effect], (*Call).Answered)
	e.awaits[effect] = append(list, c)
}

// verdict handles the answer to an effect of this entity: it proposes the resulting events, marks the effect as finished, and
// answers the calls that wait for it. If there are no events, a later batch of the shard has the mark.
func (e *entityActor) verdict(c *Call, out entity.Outcome, refusal *entity.Refusal, env *entity.Env) {
	v := c.Input.Answered
	a := actors.Answer{Reply: out.Reply}
	switch {
	case refusal != nil:
		a = actors.Answer{Refusal: refusal, Reply: replyOf(refusal)}
	case v.Code != "":
		r := entity.Refuse(v.Code, v.Detail)
		if out.Reply != nil {
			r = r.With(out.Reply)
		}
		a.Refusal = r
	}
	parked := v.Code == entity.CodeParked
	settled := a.Refusal == nil && e.settleReceipts(v.Seq, a)
	var f *flight
	if len(out.Events) > 0 || len(out.Effects) > 0 || len(e.owed[v.Seq]) > 0 && !parked {
		f = e.flight()
		if !e.write(c, out, f, env) {
			return
		}
		if !parked {
			f.batch.Finished = append(f.batch.Finished, journal.EffectRef{Entity: e.ref, Seq: v.Seq})
		}
		c.Marked = !parked
		f.items = append(f.items, item{call: c})
	} else {
		c.Marked = false
		e.answerUnconfirmed(c, actors.Answer{}) // the log refuses the mark if this node does not lead the shard any more
	}
	waiting := e.awaits[v.Seq]
	e.awaits = without(e.awaits, v.Seq)
	for _, w := range waiting {
		switch {
		case f != nil:
			f.items = append(f.items, item{call: w, answer: a, back: v.Seq})
		case settled:
			e.answerUnconfirmed(w, a) // every leader gives this answer for the receipt
		default:
			e.answer(w, a)
		}
	}
	if f == nil {
		return
	}
	if !parked {
		for _, m := range e.owed[v.Seq] {
			m.awaits, m.answer = 0, encodeAnswer(a)
			m.write(f)
		}
		e.owed = without(e.owed, v.Seq)
	}
	e.launch(f)
}

// without deletes a key, and returns nil instead of an empty map, which would keep its memory.
func without[V any](m map[uint64]V, key uint64) map[uint64]V {
	if delete(m, key); len(m) == 0 {
		return nil
	}
	return m
}
