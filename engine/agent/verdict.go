package agent

import (
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// ignoresDone implements entity.Type.IgnoresDone. A conversation that has taken an offer confirms or releases the reservation itself.
func ignoresDone(s entity.Send) bool {
	c, _ := s.Body.(*conv.Command)
	return c.GetOffer() != nil
}

// answered handles the verdict on an effect. If the effect was parked, nothing is decided: its reservation remains, and the
// question is repeated later.
func (m *Machine) answered(a *entity.Answered, env *entity.Env) entity.Outcome {
	o := m.begin(env)
	cmd, ok := a.Effect.Body.(*conv.Command)
	if ok && cmd.GetOwnerBack() != nil && a.Code != "" {
		m.notifyNextExpecting(o, id.ID{}) // another conversation may use the capacity
	}
	if !ok || a.Code == entity.CodeParked {
		return o.Outcome
	}
	reply := &conv.Reply{}
	if err := reply.UnmarshalVT(a.Reply); err != nil {
		reply = &conv.Reply{} // the reply has no content; the code decides
	}
	switch c := cmd.Body.(type) {
	case *conv.Command_Offer:
		m.offerAnswered(o, c.Offer, a.Code, reply)
	case *conv.Command_Holds:
		m.holdsAnswered(o, c.Holds, a.Code, reply)
	}
	return o.Outcome
}

// offerAnswered releases a reservation whose offer was refused by the conversation, even if it is confirmed: a refusal is final,
// and a late copy of Reserve that arrived after the release may have been confirmed by a late answer to the first one. If the
// attempt does not wait any more, the queue is informed, because it may still list the attempt. This does not apply to a
// reservation by name: its n is unknown to the queue and higher than that of the attempt that may still wait there, and removing
// that attempt would strand the conversation. A conversation that has accepted the offer confirms or releases the reservation
// itself.
func (m *Machine) offerAnswered(o *outcome, c *conv.Offer, code entity.Code, reply *conv.Reply) {
	row := m.reservations[id.FromBytes(c.R)]
	if code == "" || row == nil {
		return
	}
	m.free(o, row, agt.ReleaseWhy_VOID)
	queue := id.FromBytes(row.Queue)
	if row.ByName || queue.IsZero() || !reply.Void && code != entity.ErrUnknownEntity.Code {
		return
	}
	o.Effects = append(o.Effects, entity.Send{
		Target:  id.Ref{Kind: id.Queue, ID: queue},
		Subject: id.FromBytes(row.Conversation),
		Body: &que.Command{Body: &que.Command_Remove{Remove: &que.Remove{
			Conversation: row.Conversation, N: row.N, Why: que.LeftWhy_VOID}}},
	})
}

// holdsAnswered decides about a reservation that was not confirmed. A conversation that answers "no" has recorded this before,
// and refuses later offers of this reservation.
func (m *Machine) holdsAnswered(o *outcome, c *conv.Holds, code entity.Code, reply *conv.Reply) {
	row := m.reservations[id.FromBytes(c.R)]
	switch {
	case row == nil || row.Confirmed:
	case code == "" && reply.Held:
		o.event(&agt.Event{Body: &agt.Event_Confirmed{Confirmed: &agt.Confirmed{R: c.R}}})
	default:
		m.free(o, row, agt.ReleaseWhy_VOID)
	}
}
