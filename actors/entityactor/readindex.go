package entityactor

import (
	"parley/actors"
	"parley/actors/stages"
)

// reads contains answers that depend on a state with no batches in flight. They are sent after the end of a ReadIndex of this
// term that was started after their decision. Only one ReadIndex runs at a time; the next one covers all answers that have
// arrived since it was started.
type reads struct {
	running []item
	next    []item
}

// all returns the waiting answers.
func (r *reads) all() []item {
	if r == nil {
		return nil
	}
	return append(r.running, r.next...)
}

// answer sends an answer when everything that it depends on was committed. If batches are in flight, it is sent after the last of
// them.
func (e *entityActor) answer(c *Call, a actors.Answer) {
	if e.lease.host.Faults.AnswerBeforeGround {
		c.Finish(a)
		return
	}
	c.enter(stages.Commit)
	if n := len(e.flights); n > 0 {
		f := e.flights[n-1]
		f.items = append(f.items, item{call: c, answer: a})
		return
	}
	if e.reads == nil {
		e.reads = &reads{}
	}
	e.reads.next = append(e.reads.next, item{call: c, answer: a})
	if len(e.reads.running) == 0 {
		e.read()
	}
}

// answerUnconfirmed is answer without a ReadIndex. The answer rests on a committed state, but another node may lead the shard and have a newer one.
func (e *entityActor) answerUnconfirmed(c *Call, a actors.Answer) {
	if len(e.flights) == 0 {
		c.Finish(a)
		return
	}
	e.answer(c, a)
}

func (e *entityActor) read() {
	e.reads.running, e.reads.next = e.reads.next, nil
	l, pid := e.lease, e.ctx.Self()
	l.host.Journal.ReadIndex(l.Shard, l.Term, func(err error) {
		l.runOnActor(pid, e, func(e *entityActor) { e.readDone(err) })
	})
}

func (e *entityActor) readDone(err error) {
	if e.reads == nil {
		return // the actor has ended in the meantime
	}
	for _, i := range e.reads.running {
		if err != nil {
			i.call.Fail(actors.ErrNotHere)
			continue
		}
		i.call.Finish(i.answer)
	}
	if len(e.reads.next) > 0 {
		e.read()
		return
	}
	e.reads = nil
}
