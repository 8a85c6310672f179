package entityactor

import (
	"fmt"
	"iter"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/routing"
)

// QueueContents reads all conversations that wait in a queue, for the distributor in the same shard. It is never sent to another
// node.
const QueueContents actors.RequestKind = 1 << 20

// Read selects a part of an entity's committed state. Its kind is a number and not a function, so that it can be sent to another
// node. The result is stored in its fields before the call is answered; a result that is an event.Message is the reply of the
// call.
type Read struct {
	Kind actors.RequestKind
	Part []byte // the requested part, for a Configuration that another node reads
	// Unconfirmed saves the ReadIndex, for a reader that catches up when the shard has a new leader.
	Unconfirmed bool

	Seq       uint64 // seq of the state that was read
	Config    *centre.Config
	Piece     []byte // part of a configuration for another node
	Candidate routing.Candidate
	Waiting   []routing.Waiting
}

// of reads a state machine on the entity's goroutine. It must neither keep nor change the state.
func (r *Read) of(h *Host, self id.Ref, m entity.Machine, seq uint64) event.Message {
	r.Seq = seq
	switch r.Kind {
	case actors.View:
		return h.viewOf(m, self.ID, self.Kind)
	case actors.Configuration:
		if o, ok := m.(configSource); ok {
			r.Config = o.Config()
		}
	case actors.Candidate:
		if a, ok := m.(candidateSource); ok {
			r.Candidate = a.Candidate(self.ID, h.Node.Config())
		}
	case QueueContents:
		r.Waiting = nil
		if q, ok := m.(waitingSource); ok {
			for w := range q.All(self.ID) {
				r.Waiting = append(r.Waiting, w)
			}
		}
	}
	return nil
}

// Transferable reports whether the read can be sent to another node.
func (r *Read) Transferable() bool { return r.Kind < QueueContents }

// Distributors read agents as candidates, and queues for their waiting conversations.
type (
	candidateSource interface {
		Candidate(self id.ID, c *centre.Config) routing.Candidate
	}
	waitingSource interface {
		All(self id.ID) iter.Seq[routing.Waiting]
	}
)

// configSource is a state machine that contains the configuration.
type configSource interface{ Config() *centre.Config }

// viewer is a state machine whose view depends only on its state.
type viewer interface{ View() event.Message }

// viewOf returns the view of a state machine, or nil if its kind has none.
func (h *Host) viewOf(m entity.Machine, self id.ID, k id.Kind) event.Message {
	if t := h.Types[k]; t.View != nil {
		return t.View(m, self, h.Node.Config())
	}
	if v, ok := m.(viewer); ok {
		return v.View()
	}
	return nil
}

// show answers a read when the state that it has read is committed.
func (e *entityActor) show(c *Call) {
	a, err := e.readCommitted(c)
	if err != nil {
		e.lease.host.Log.Error("the view of an entity failed", "kind", e.ref.Kind, "entity", e.ref, "err", err)
		a = actors.Answer{Err: actors.ErrInternal}
	}
	if c.Read.Unconfirmed && e.reads == nil { // otherwise a new subscriber could get an older view after this one
		e.answerUnconfirmed(c, a)
		return
	}
	e.answer(c, a)
}

func (e *entityActor) readCommitted(c *Call) (a actors.Answer, err error) {
	if !e.exists() {
		return actors.Answer{Refusal: entity.ErrUnknownEntity}, nil
	}
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%w: panic: %v", actors.ErrInternal, r)
		}
	}()
	return actors.Answer{Reply: c.Read.of(e.lease.host, e.ref, e.machine, e.log.seq)}, nil
}

// ViewCall returns a call that reads the view of an entity and the seq of the state to which the view belongs.
func ViewCall(k Class, target id.Ref, due time.Time, done func(view event.Message, seq uint64, a actors.Answer)) *Call {
	c := &Call{Class: k, Target: target, Deadline: due, Read: &Read{Kind: actors.View}}
	c.Done = func(a actors.Answer) { done(a.Reply, c.Read.Seq, a) }
	return c
}
