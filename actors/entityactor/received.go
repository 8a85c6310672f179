package entityactor

import (
	"slices"

	"parley/actors"
	"parley/cluster/journal"
	"parley/engine/event"
	"parley/engine/id"
)

// A received effect is in memory only until its final answer is committed. After that, a repetition is found on disk.

// lookup is a read of the stored answers to queued effects. The entity decides nothing meanwhile, so the calls keep their order. Each
// result is used only once, because the decision on the effect makes it out of date.
type lookup struct {
	found map[event.Source]*decidedCommand // nil while the read is in progress; a nil value: the effect is new
}

func (e *entityActor) lookingUp() bool { return e.lookup != nil && e.lookup.found == nil }

// receive records that an effect was decided.
func (e *entityActor) receive(s event.Source) {
	if e.sources == nil {
		e.sources = &sourceFilter{}
	}
	e.sources.add(s, maxSources(e.ref.Kind))
}

// knownEffect returns the earlier decision on an effect, or nil if it is new. ok is false if only the disk can tell.
func (e *entityActor) knownEffect(s event.Source) (m *decidedCommand, ok bool) {
	if e.sources == nil || !e.sources.mayContain(s) {
		return nil, true
	}
	for _, f := range e.flights {
		if m := withSource(f.decided, s); m != nil {
			return m, true
		}
	}
	for _, owed := range e.owed {
		if m := withSource(owed, s); m != nil {
			return m, true
		}
	}
	return nil, false
}

func withSource(all []*decidedCommand, s event.Source) *decidedCommand {
	for _, m := range all {
		if m.source == s {
			return m
		}
	}
	return nil
}

// recallEffect is like knownEffect, but also takes the result of the last lookup.
func (e *entityActor) recallEffect(s event.Source) (m *decidedCommand, ok bool) {
	if e.lookup != nil {
		if m, ok = e.lookup.found[s]; ok {
			delete(e.lookup.found, s)
			return m, true
		}
	}
	return e.knownEffect(s)
}

// lookUp puts an effect back at the front of the queue, and starts one read for all queued effects that need it.
func (e *entityActor) lookUp(first *Call) {
	e.queue, e.lookup = slices.Insert(e.queue, 0, first), &lookup{}
	found := map[event.Source]*decidedCommand{}
	for _, c := range e.queue {
		if s := c.Input.Cause; s.Seq != 0 {
			if _, ok := e.knownEffect(s); !ok {
				found[s] = nil
			}
		}
	}
	l, pid, started := e.lease, e.ctx.Self(), e.lookup
	l.host.Metrics.lookups.Add(float64(len(found)))
	l.host.Finders.Do(func() {
		err := l.findReceived(first.Target, found)
		l.runOnActor(pid, e, func(e *entityActor) {
			if e.lookup != started {
				return // the state was lost meanwhile
			}
			if started.found = found; err != nil {
				e.lookup = nil
				first.Fail(actors.ErrBusy)
			}
			e.decideQueued()
		})
	})
}

// findReceived sets the values of those effects that the entity has answered. It waits for the disk.
func (l *Lease) findReceived(target id.Ref, effects map[event.Source]*decidedCommand) error {
	for s := range effects {
		r, err := l.host.Journal.FindReceived(l.Shard, target, s.Ref, s.Seq)
		if err != nil {
			return err
		}
		if r != nil {
			effects[s] = storedEffect(*r)
		}
	}
	return nil
}

func storedEffect(r journal.Received) *decidedCommand {
	return &decidedCommand{source: event.Source{Ref: r.Source, Seq: r.Seq}, at: r.At, answer: r.Answer, awaits: decodeAwait(r.Answer)}
}
