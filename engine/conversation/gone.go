package conversation

import (
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// What a queue does with conversations of an agent who is lost (T21).
const (
	lostRequeue = "requeue" // the default: at once if the customer waits for an answer, otherwise at their next message
	lostOnNext  = "on_next_message"
	lostKeep    = "keep"
)

// agentGone handles an agent whose connection is lost beyond the grace, who signed out, was deactivated or no longer serves
// the queue. An offer ends, and counts neither as missed nor as declined. An assignment follows the queue's setting, except
// that no conversation is kept for an agent who does not come back.
func (d *draft) agentGone(c *conv.AgentGone) error {
	r := idOf(c.R)
	if i := d.invitation(r); i != nil {
		d.endInvitation(i, conv.OfferEnd_AGENT_GONE)
		return nil
	}
	if r.IsZero() || r != d.r {
		d.disown(r, idOf(c.Agent), agt.ReleaseWhy_GONE)
		return nil
	}
	if c.ForGood && d.keeps(idOf(c.Agent)) {
		return nil
	}
	if d.route == conv.Route_OFFERED {
		asked := d.offeredTo
		d.endOffer(d.whyGone(asked))
		d.enqueue(enqueueOptions{again: true})
		if asked == d.lastAgent && d.rank.Head {
			d.awaitOwnerReturn() // the agent announces a return only once
		}
		return nil
	}
	if d.resolveAt != 0 {
		d.resolveBy(d.env.Config.Author(d.resolver))
		return nil
	}
	rule := d.env.Config.Queue(d.queue).GetAgentLost()
	switch {
	case rule == lostKeep && !c.ForGood || d.lost:
		return nil
	case rule == lostOnNext || !d.awaitsReply() || d.customerGone() && !c.ForGood:
		d.emit(&conv.Event{Body: &conv.Event_OwnerLost{OwnerLost: &conv.OwnerLost{Agent: d.owner.Bytes(), R: c.R}}})
		return nil
	}
	d.giveUpOwner()
	d.enqueue(enqueueOptions{head: !d.customerGone(), prefer: d.coAgent()})
	return nil
}

// customerGone reports whether the customer has left a conversation that needs them there.
func (c *core) customerGone() bool {
	return c.activity == conv.Activity_CUSTOMER_GONE && c.style != centre.Style_MESSAGING
}

// awaitsReply reports whether the customer wrote last, and has not deleted all of it, or whether a note of somebody in copy follows the last message.
// A customer whose answer has not arrived waits too.
func (c *core) awaitsReply() bool {
	if c.replyFailed || slices.ContainsFunc(c.merged, isUnanswered) {
		return true
	}
	return c.lastByCustomer && c.unansweredSince != 0 || len(c.awaiting) > 0 && slices.Max(c.awaiting) > c.lastAt
}

// customerBack handles a customer who is back and waits for an answer of an owner who was lost meanwhile.
func (d *draft) customerBack() {
	d.reposition()
	if d.lost && d.awaitsReply() && d.env.Config.Queue(d.queue).GetAgentLost() != lostOnNext {
		d.giveUpOwner()
		d.seekReturn()
	}
}

// coAgent returns an agent who takes part beside the owner and serves the queue; zero = none. If the owner is lost, this agent is asked
// first.
func (d *draft) coAgent() id.ID {
	for _, i := range d.invitations {
		if agent := idOf(i.Agent); i.Until == 0 && d.serves(agent) {
			return agent
		}
	}
	return id.ID{}
}

// keeps reports whether an agent who left the queue keeps the conversation: they serve the queue that replaced it, or nobody
// else could serve the conversation.
func (d *draft) keeps(agent id.ID) bool {
	a := d.env.Config.Agent(agent)
	return a != nil && !a.Deactivated && d.env.Config.MayReply(agent) && (d.serves(agent) || d.unserved())
}

// whyGone returns why an agent cannot keep a conversation. It checks the configuration, because the agent may have left the queue
// much earlier.
func (d *draft) whyGone(agent id.ID) conv.OfferEnd {
	if d.env.ClusterVersion >= 3 && !d.keeps(agent) {
		return conv.OfferEnd_REMOVED
	}
	return conv.OfferEnd_AGENT_GONE
}

// giveUpOwner takes the conversation from an owner who is gone.
func (d *draft) giveUpOwner() {
	owner, r := d.owner, d.r
	d.emit(&conv.Event{Body: &conv.Event_Unassigned{Unassigned: &conv.Unassigned{Agent: owner.Bytes(), R: r.Bytes(), Why: d.whyGone(owner)}}})
	d.release(owner, r, agt.ReleaseWhy_GONE)
}

// holds answers an agent whose lease ended without a decision about r. A "no" is recorded first, because the offer of r may
// still be on its way and must then be refused.
func (d *draft) holds(r id.ID) error {
	i := d.invitation(r)
	if !r.IsZero() && r == d.r || i != nil && i.Until == 0 {
		d.out.Reply = &conv.Reply{Held: true}
		return nil
	}
	if i != nil {
		d.endInvitation(i, conv.OfferEnd_LAPSED)
	}
	d.out.Reply = &conv.Reply{}
	if r.IsZero() || contains(d.notHeld, r) || d.status == conv.Status_CLOSED {
		return nil // already refused permanently
	}
	d.notHeldAnyMore(r)
	return nil
}

// disown refuses a reservation permanently. It has ended, or its offer is still on its way and must be refused because the agent
// will not be connected.
func (d *draft) disown(r, agent id.ID, why agt.ReleaseWhy) {
	if r.IsZero() || contains(d.notHeld, r) {
		return
	}
	if d.status != conv.Status_CLOSED {
		d.notHeldAnyMore(r)
	}
	d.release(agent, r, why)
}

func (d *draft) notHeldAnyMore(r id.ID) {
	d.emit(&conv.Event{Body: &conv.Event_NotHeld{NotHeld: &conv.NotHeld{R: r.Bytes()}}})
	if r == d.search.r {
		d.seekFailed("not_held", agt.Presence_OFFLINE)
	}
}
