package simulation

import (
	"errors"
	"fmt"
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// flushEvery is the number of events after which the changed rows of a machine are fetched and discarded. A machine remembers
// their keys until then.
const flushEvery = 128

// host runs one state machine, as an entity's actor does, but without a log.
type host struct {
	ref     id.Ref
	typ     *entity.Type
	machine entity.Machine
	observe func(event.Message) // receives the body of each event after it was applied

	end        entity.Position
	effects    uint64 // number of the last effect
	wake       timer
	agentDelay time.Duration // of the effects for agents in the present decision
}

// delivery is an input that an entity has not received yet.
type delivery struct {
	to *host
	in entity.Input

	mayFail bool // a refusal is ignored

	from   *host       // the entity that waits for the verdict; nil if the input is not an effect
	effect entity.Send // as that entity has sent it
}

func (s *simulation) newHost(t *entity.Type, i id.ID, m entity.Machine, observe func(event.Message)) *host {
	h := &host{ref: id.Ref{Kind: t.Kind, ID: i}, typ: t, machine: m, observe: observe}
	h.wake.fire = func() { s.pending = append(s.pending, delivery{to: h, in: entity.Input{By: event.System, Wake: true}}) }
	s.hosts[h.ref] = h
	return h
}

// send adds a command to the pending inputs.
func (s *simulation) send(to *host, by event.Author, command event.Message) {
	s.pending = append(s.pending, delivery{to: to, in: entity.Input{By: by, Body: command}})
}

// try is send for a command that the settings may refuse.
func (s *simulation) try(to *host, by event.Author, command event.Message) {
	s.pending = append(s.pending, delivery{to: to, in: entity.Input{By: by, Body: command}, mayFail: true})
}

func (s *simulation) deliverAfter(delay time.Duration, d delivery) {
	s.timers.set(&timer{fire: func() { s.pending = append(s.pending, d) }}, s.now+delay.Milliseconds())
}

// deliverAll delivers the pending inputs and all that follow from them, in order. Only effects and the commands of try may be refused.
func (s *simulation) deliverAll() error {
	for i := 0; i < len(s.pending); i++ {
		d := s.pending[i]
		reply, err := s.decide(d.to, d.in)
		if d.from != nil {
			err = s.answer(d, reply, err)
		}
		if err != nil && !d.mayFail {
			return fmt.Errorf("%s refused %v: %w", d.to.ref.Kind, d.in.Body, err)
		}
	}
	s.pending = s.pending[:0]
	return nil
}

// answer passes the verdict on an effect to its sender. An error that is not a refusal is returned.
func (s *simulation) answer(d delivery, reply entity.Replier, err error) error {
	if err == nil && d.from.typ.IgnoresDone != nil && d.from.typ.IgnoresDone(d.effect) {
		return nil
	}
	verdict := &entity.Answered{Seq: d.in.Cause.Seq, Effect: d.effect}
	if refusal, ok := errors.AsType[*entity.Refusal](err); ok {
		verdict.Code, reply = refusal.Code, refusal.Reply
	} else if err != nil {
		return err
	}
	if reply != nil {
		if verdict.Reply, err = reply.MarshalVT(); err != nil {
			return err
		}
	}
	s.pending = append(s.pending, delivery{to: d.from, in: entity.Input{By: event.System, Answered: verdict}})
	return nil
}

// decide passes one input to a machine, applies the events, and adds the effects to the pending inputs. Effects for entities that
// are not simulated, such as contacts, are dropped.
func (s *simulation) decide(h *host, in entity.Input) (reply event.Message, err error) {
	s.env.Self, s.env.Seq, s.env.NextEffect = h.ref, h.end.Seq, h.effects+1
	out, err := h.machine.Decide(in, &s.env)
	if err != nil {
		return nil, err
	}
	for i := range out.Events {
		h.end.Next(&s.event, &out.Events[i], &in, s.env.Now)
		h.machine.Evolve(&s.event)
		h.observe(out.Events[i].Body)
		if h.end.Seq%flushEvery == 0 {
			h.machine.Dirty()
		}
	}
	for _, effect := range out.Effects {
		h.effects++
		if to := s.host(effect.Target); to != nil {
			in := entity.Input{By: event.Entity(h.ref), Cause: event.Source{Ref: h.ref, Seq: h.effects}, Body: effect.Body}
			if d := (delivery{to: to, in: in, from: h, effect: effect}); h.agentDelay > 0 && to.ref.Kind == id.Agent {
				s.deliverAfter(h.agentDelay, d)
			} else {
				s.pending = append(s.pending, d)
			}
		}
	}
	h.agentDelay = 0
	if at := h.machine.Wake(); at.IsZero() {
		s.timers.stop(&h.wake)
	} else {
		s.timers.set(&h.wake, s.sinceBegin(at))
	}
	return out.Reply, nil
}

// defaultBegin is Monday, 5 January 2026, 00:00 UTC.
var defaultBegin = time.UnixMilli(1_767_571_200_000)

func (s *simulation) sinceBegin(t time.Time) int64 { return t.UnixMilli() - s.Begin.UnixMilli() }
