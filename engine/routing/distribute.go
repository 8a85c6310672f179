package routing

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/que"
)

// Apply updates the index with an event of a queue. It returns the conversation that has changed, and whether that conversation
// still waits. The id is zero if the event is outdated or concerns no conversation.
func (p *Pool) Apply(queue id.ID, e *que.Event) (conversation id.ID, waits bool) {
	switch b := e.Body.(type) {
	case *que.Event_Waiting:
		w := Enqueued(queue, b.Waiting)
		if old := p.waiting[w.Conversation]; old == nil || old.N <= w.N {
			p.countEntry(&w, old)
			p.PutWaiting(w)
			return w.Conversation, true
		}
	case *que.Event_OfferOut:
		if w := p.waiting[id.FromBytes(b.OfferOut.Conversation)]; w != nil && w.N == b.OfferOut.N {
			p.PutWaiting(w.WithOffer(b.OfferOut))
			return w.Conversation, true
		}
	case *que.Event_Left:
		if w := p.waiting[id.FromBytes(b.Left.Conversation)]; w != nil && w.N <= b.Left.N {
			p.countExit(&w.Waiting, b.Left)
			p.RemoveWaiting(w.Conversation, b.Left.N)
			return w.Conversation, false
		}
	}
	return id.ID{}, false
}

// Reserve returns the command that asks the agent to reserve capacity for the conversation. r is the id of the new reservation.
func (p Pair) Reserve(r id.ID, c *centre.Config) *agt.Command {
	w := p.Waiting
	return &agt.Command{Body: &agt.Command_Reserve{Reserve: &agt.Reserve{
		R: r.Bytes(), Conversation: w.Conversation.Bytes(), N: w.N, Queue: w.Queue.Bytes(), Weight: 1,
		LeaseMs: c.Queue(w.Queue).OfferLease().Milliseconds(), Record: entity.EncodeRow(p.Record), Ticket: w.Rank.GetTicket(),
	}}}
}
