package entityactor

import (
	"errors"
	"slices"
	"time"

	"parley/actors"
	"parley/actors/stages"
	"parley/cluster/journal"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/routing"
)

// heldFor is the delay after which a batch is proposed again if the log had no room for it.
const heldFor = 20 * time.Millisecond

// flight is a batch that is being written to the log, with the answers that depend on it.
type flight struct {
	batch    *journal.Batch
	items    []item
	decided  []*decidedCommand // the commands that the batch records
	config   *centre.Config    // the configuration that the decision has read; nil = the batch has no decision
	proposed bool
	result   journal.Result // set by the log, before it sends the flight to the actor

	candidate *routing.Candidate // the state of an agent after the batch, for the distributors; nil = none
}

// IgnoreDeadLetterLogging prevents protoactor from logging the flight.
func (*flight) IgnoreDeadLetterLogging() {}

// item is a call with its answer, which is sent when everything that it depends on was committed.
type item struct {
	call   *Call
	answer actors.Answer
	awaits uint64 // the answer is not known yet, and is determined by the decision on the verdict of this effect
	back   uint64 // the call has waited for the verdict of this effect, and has to wait again if the batch is lost
}

// launch proposes a flight. If the log has no room for it, this flight and all later ones are held back.
func (e *entityActor) launch(f *flight) {
	e.flights = append(e.flights, f)
	if e.lease.host.Faults.AnswerBeforeGround {
		for _, i := range f.items {
			if i.awaits == 0 && i.call.Class == ClientCall {
				i.call.Finish(i.answer)
			}
		}
	}
	if e.earlierIsHeldBack(f) {
		return
	}
	e.propose(f)
}

func (e *entityActor) propose(f *flight) {
	l, box := e.lease, e.box
	f.proposed = true
	own := len(f.batch.Finished)
	l.finished.moveTo(f.batch)
	err := l.Propose(f.batch, func(r journal.Result) {
		f.result = r
		box.PostUserMessage(f)
	})
	if err == nil {
		return
	}
	carried := len(f.batch.Finished) > own
	f.proposed, f.batch.Finished = false, f.batch.Finished[:own]
	switch {
	case errors.Is(err, journal.ErrTooLarge) && carried:
		e.propose(f)
	case errors.Is(err, journal.ErrBusy):
		l.host.Metrics.held.Inc()
		e.runAfter(heldFor, (*entityActor).relaunch)
	case errors.Is(err, journal.ErrDiskFull):
		l.host.full.set(l.host.Now())
		l.Interrupted.Store(l.host.Now().UnixMilli()) // nobody can accept an offer or write meanwhile
		e.abandon(actors.ErrDiskFull)
	case errors.Is(err, journal.ErrTooLarge):
		e.tooLarge(f)
	case errors.Is(err, journal.ErrNotLeader), errors.Is(err, journal.ErrStopped):
		e.phase = lost
		e.abandon(actors.ErrNotHere)
	default:
		l.host.Log.Error("a batch was not accepted", "kind", e.ref.Kind, "entity", e.ref, "err", err)
		e.abandon(actors.ErrInternal)
	}
}

// earlierIsHeldBack reports whether a flight before f has not been proposed yet.
func (e *entityActor) earlierIsHeldBack(f *flight) bool {
	for _, g := range e.flights {
		if g == f {
			return false
		}
		if !g.proposed {
			return true
		}
	}
	return false
}

// heldBack reports whether a flight waits for room in the log.
func (e *entityActor) heldBack() bool {
	n := len(e.flights)
	return n > 0 && !e.flights[n-1].proposed
}

// relaunch proposes the flights that were held back, in order.
func (e *entityActor) relaunch() {
	if e.broken {
		return
	}
	for _, f := range e.flights {
		if !f.proposed {
			if e.propose(f); !f.proposed {
				return
			}
		}
	}
	e.decideQueued()
}

// errTooLarge is the refusal of a command whose events do not fit into one entry of the log. Repeating the command would not
// help.
var errTooLarge = entity.Refuse("too_large", "more than fits in one entry of the log")

// tooLarge drops a flight that is too large for the log. A command or an effect is refused. A wake-up or an answer to an effect
// cannot be refused: it fails and is repeated. Everything that was decided after this flight is decided again.
func (e *entityActor) tooLarge(f *flight) {
	e.lease.host.Log.Error("a batch is too large for the log", "kind", e.ref.Kind, "entity", e.ref, "events", len(f.batch.Events), "effects", len(f.batch.Effects))
	e.flights = slices.DeleteFunc(e.flights, func(g *flight) bool { return g == f })
	for _, i := range f.items {
		e.forget(i)
		switch {
		case i.back != 0:
			e.await(i.call, i.back)
		case i.call.Input.Wake || i.call.Class == VerdictCall:
			i.call.Fail(actors.ErrInternal)
		default:
			i.call.Finish(actors.Answer{Refusal: errTooLarge})
		}
	}
	e.broken = true
	e.afterFlight()
}

// abandon drops flights that were never proposed. Requests of the cluster itself are repeated later.
func (e *entityActor) abandon(err error) {
	keep := e.flights[:0]
	for _, f := range e.flights {
		if f.proposed {
			keep = append(keep, f)
			continue
		}
		for _, i := range f.items {
			e.forget(i)
			switch {
			case err == actors.ErrNotHere:
				i.call.Fail(err)
			case i.back != 0:
				e.await(i.call, i.back)
			case i.call.Class == ClientCall:
				i.call.Fail(err)
			case err == actors.ErrDiskFull:
				i.call.Fail(actors.ErrBusy)
			default:
				i.call.Fail(err)
			}
		}
	}
	e.flights = keep
	e.broken = true
	e.afterFlight()
}

// forget removes a call that waits for the answer to an effect, because the effect will not be written.
func (e *entityActor) forget(i item) {
	if i.awaits == 0 {
		return
	}
	list := e.awaits[i.awaits]
	for n, c := range list {
		if c == i.call {
			list = append(list[:n:n], list[n+1:]...)
			break
		}
	}
	if len(list) == 0 {
		delete(e.awaits, i.awaits)
	} else {
		e.awaits[i.awaits] = list
	}
}

// endFlight handles the result of a batch: its answers are sent, or its calls are decided again.
func (e *entityActor) endFlight(f *flight) {
	at := slices.Index(e.flights, f)
	if at < 0 {
		return // the flight belongs to an earlier instance of the actor
	}
	if e.flights = slices.Delete(e.flights, at, at+1); len(e.flights) == 0 {
		e.flights = nil
	}
	switch f.result.Outcome {
	case journal.Applied:
		if f.candidate != nil {
			e.lease.host.Node.AgentChanged(*f.candidate)
		}
		for _, i := range f.items {
			if i.awaits == 0 {
				i.call.Finish(i.answer)
			} else {
				i.call.enter(stages.Effect)
			}
		}
		f.committed()
		e.wakeIfTargetsMoved(f.config)
	case journal.Unknown:
		e.phase = lost
		for _, i := range f.items {
			e.forget(i)
			i.call.Fail(actors.ErrUnknown)
		}
	default:
		e.broken = true
		e.decideAgain(f)
	}
	e.afterFlight()
}

// decideAgain queues all calls that depended on a lost batch, before the calls that were not decided yet.
func (e *entityActor) decideAgain(f *flight) {
	for _, i := range f.items {
		e.forget(i)
		switch {
		case i.call.Answered():
		case i.back != 0:
			e.await(i.call, i.back)
		default:
			e.queue = slices.Insert(e.queue, int(e.again), i.call)
			e.again++
		}
	}
}

// afterFlight continues after the end of a flight. If a batch was lost and no other batch is in flight, it reads the state again.
func (e *entityActor) afterFlight() {
	switch {
	case !e.broken:
		e.decideQueued()
	case e.phase == lost:
		if len(e.flights) == 0 {
			e.end(actors.ErrNotHere)
		}
	case len(e.flights) > 0 && e.flights[0].proposed:
		// The flight ends by itself. Its calls are then decided again, before those of the flights that are held back after it.
	default:
		for _, f := range e.flights {
			e.decideAgain(f)
		}
		e.flights = nil
		e.lease.host.Metrics.reloads.Inc()
		e.reload()
	}
}
