package agent

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"time"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

const (
	maxExpected   = 50             // maximum number of conversations; if there are more, the one that expires first is removed
	longestExpect = 24 * time.Hour // a customer who waits longer than this is in a queue that nobody serves
)

// expect remembers a waiting conversation that this agent had. The conversation is informed when the agent is present and has
// capacity, so that it returns to this agent unless another agent has accepted it (docs/internals/rules.md T15). If the agent is already
// present and has capacity, the conversation is informed immediately, because this may have become so after the refusal that made
// the conversation wait.
func (m *Machine) expect(c *agt.Expect, env *entity.Env) (entity.Outcome, error) {
	conversation := id.FromBytes(c.Conversation)
	if conversation.IsZero() || c.ForMs <= 0 {
		return entity.Outcome{}, entity.ErrInvalid
	}
	o := m.begin(env)
	now, length := env.Now.UnixMilli(), min(c.ForMs, longestExpect.Milliseconds())
	switch old := m.expected[conversation]; {
	case m.deactivated(env):
	case m.present() && takesReturns(m.head.Presence) && m.room(env.Config, env.Self.ID, id.ID{}).in(id.FromBytes(c.Queue), c.Ticket) > 0:
		o.announce(conversation)
	case old != nil && old.Until-now >= length/2: // a repeated command
	default:
		o.event(&agt.Event{Body: &agt.Event_Expected{Expected: &agt.Expected{Conversation: c.Conversation, Until: now + length, Queue: c.Queue, Ticket: c.Ticket}}})
	}
	return o.Outcome, nil
}

// takesReturns reports whether an agent with this presence receives returning customers (docs/internals/rules.md 2.3).
func takesReturns(p agt.Presence) bool {
	return p == agt.Presence_ACCEPTING || p == agt.Presence_NOT_ACCEPTING
}

// notifyExpecting informs conversations that expect the agent that the agent is back. It starts with those that have waited
// longest, and informs no more than most, and no more than the agent has capacity for. The others remain expected until a
// reservation ends. The caller must have checked the presence. ended is a reservation that ends in the same decision, or zero.
//
// A conversation that was informed is removed by an expectation that expires immediately, because a separate event would require
// a newer cluster version.
func (m *Machine) notifyExpecting(o *outcome, most int, ended id.ID) {
	if len(m.expected) == 0 {
		return
	}
	now, room := o.env.Now.UnixMilli(), m.room(o.env.Config, o.env.Self.ID, ended, o.wrappedUp...)
	for _, e := range m.expectedInOrder() {
		queue := id.FromBytes(e.Queue)
		if most == 0 {
			return
		}
		if e.Until <= now || room.in(queue, e.Ticket) <= 0 {
			continue
		}
		most--
		room.take(queue, 1, e.Ticket)
		o.event(&agt.Event{Body: &agt.Event_Expected{Expected: &agt.Expected{Conversation: e.Conversation, Until: now}}})
		o.announce(id.FromBytes(e.Conversation))
	}
}

// notifyNextExpecting informs another conversation after a reservation has ended or an informed conversation has not returned.
func (m *Machine) notifyNextExpecting(o *outcome, ended id.ID) {
	if m.present() && takesReturns(m.head.Presence) {
		m.notifyExpecting(o, 1, ended)
	}
}

// expectedInOrder returns the conversations that expect the agent, starting with the one that has waited longest.
func (m *Machine) expectedInOrder() []*agt.Expected {
	return slices.SortedFunc(maps.Values(m.expected), func(a, b *agt.Expected) int {
		return cmp.Or(cmp.Compare(a.Until, b.Until), bytes.Compare(a.Conversation, b.Conversation))
	})
}

// announce informs one conversation that the agent is back. The conversation decides whether to return, because another agent may
// already have it.
func (o *outcome) announce(conversation id.ID) {
	o.Effects = append(o.Effects, entity.Send{
		Target:  id.Ref{Kind: id.Conversation, ID: conversation},
		Subject: conversation,
		Body:    &conv.Command{Body: &conv.Command_OwnerBack{OwnerBack: &conv.OwnerBack{Agent: o.env.Self.ID.Bytes()}}},
	})
}

func (m *Machine) expectedAgain(ev *agt.Expected) {
	c := id.FromBytes(ev.Conversation)
	m.expected[c] = ev
	m.touch(rowExpected, c[:])
	if len(m.expected) > maxExpected {
		m.dropExpected(oldest(m.expected, func(e *agt.Expected) int64 { return e.Until }))
	}
}

func (m *Machine) dropExpected(c id.ID) {
	delete(m.expected, c)
	m.touch(rowExpected, c[:])
}
