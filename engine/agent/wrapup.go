package agent

import (
	"bytes"
	"slices"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

const wrapUpsSince = 4 // cluster version

// wrapUpAfter returns the wrap-up that follows the release of a reservation, or nil. There is one after a live conversation that has ended
// while the agent had it, unless the agent is offline.
func (m *Machine) wrapUpAfter(row *agt.Reservation, why agt.ReleaseWhy, env *entity.Env) *agt.WrapUp {
	if why != agt.ReleaseWhy_ENDED || !row.Confirmed || row.Ticket || row.Weight == 0 || m.head.Presence == agt.Presence_OFFLINE {
		return nil
	}
	length := env.Config.Queue(id.FromBytes(row.Queue)).WrapUp()
	if length == 0 || env.ClusterVersion < wrapUpsSince || m.wrapUpOf(row.Conversation) != nil {
		return nil
	}
	return &agt.WrapUp{Conversation: row.Conversation, Queue: row.Queue, Weight: row.Weight, Until: env.Now.Add(length).UnixMilli()}
}

// wrapUpOf returns the wrap-up after a conversation, or nil.
func (m *Machine) wrapUpOf(conversation []byte) *agt.WrapUp {
	for _, w := range m.head.WrapUps {
		if bytes.Equal(w.Conversation, conversation) {
			return w
		}
	}
	return nil
}

// endWrapUp handles an agent who is done before the time is over. It changes nothing if the wrap-up has ended.
func (m *Machine) endWrapUp(c *agt.EndWrapUp, env *entity.Env) entity.Outcome {
	o := m.begin(env)
	if w := m.wrapUpOf(c.Conversation); w != nil {
		o.endWrapUp(w)
		m.notifyNextExpecting(o, id.ID{})
	}
	return o.Outcome
}

// wrapUpsDue ends the wrap-ups whose time is over, and those that would last longer than their queue allows: the clock was ahead, or the
// setting has changed.
func (m *Machine) wrapUpsDue(o *outcome) {
	for _, w := range m.head.WrapUps {
		if w.Until <= o.env.Now.UnixMilli() || o.env.TooFar(w.Until, o.env.Config.Queue(id.FromBytes(w.Queue)).WrapUp()) {
			o.endWrapUp(w)
		}
	}
}

func (o *outcome) endWrapUp(w *agt.WrapUp) {
	o.wrappedUp = append(o.wrappedUp, w)
	o.event(&agt.Event{Body: &agt.Event_WrapUpEnded{WrapUpEnded: &agt.EndWrapUp{Conversation: w.Conversation}}})
}

// wrapUpEnded replaces the list, because views share it.
func (m *Machine) wrapUpEnded(ev *agt.EndWrapUp, at int64) {
	ended := m.wrapUpOf(ev.Conversation)
	m.head.WrapUps = slices.DeleteFunc(slices.Clone(m.head.WrapUps), func(w *agt.WrapUp) bool { return w == ended })
	m.head.IdleSince = at
}
