package conversation

import (
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// Bounds of a lease.
const (
	minLease = 5 * time.Second
	maxLease = 5 * time.Minute
)

// missedExclude is the longest time for which an agent who missed an offer is excluded for the conversation. Others are asked
// first, but if there is only one agent, the customer does not wait long.
const missedExclude = 10 * time.Second

// releaseWhy maps the end of an offer to the reason that the agent is given.
var releaseWhy = map[conv.OfferEnd]agt.ReleaseWhy{
	conv.OfferEnd_DECLINED:           agt.ReleaseWhy_DECLINED,
	conv.OfferEnd_LAPSED:             agt.ReleaseWhy_LAPSED,
	conv.OfferEnd_WITHDRAWN:          agt.ReleaseWhy_WITHDRAWN,
	conv.OfferEnd_AGENT_GONE:         agt.ReleaseWhy_GONE,
	conv.OfferEnd_REMOVED:            agt.ReleaseWhy_GONE,
	conv.OfferEnd_CONVERSATION_ENDED: agt.ReleaseWhy_ENDED,
	conv.OfferEnd_SUPERSEDED:         agt.ReleaseWhy_MOVED,
}

// offer handles an agent's reservation for this conversation. It is accepted as an open offer when the conversation waits in
// this attempt and has not refused the reservation before. A reservation that the conversation itself asked for becomes the
// assignment at once, and so does an offer in a queue that accepts automatically.
//
// Errors: ErrVoid. Its reply says void if the attempt no longer waits, so that the queue can be informed.
func (d *draft) offer(c *conv.Offer) error {
	r, agent := idOf(c.R), idOf(c.Agent)
	switch {
	case r.IsZero() || agent.IsZero() || contains(d.notHeld, r):
		return ErrVoid.With(&conv.Reply{Void: !d.waits(c.N)})
	case r == d.r:
		return nil // a repeat
	case r == d.search.r:
		d.found()
		return nil
	case d.unattendedN != 0 && c.N == d.unattendedN && d.relief() == nil:
		d.offerRelief(c)
		return nil
	case d.invitation(r) != nil:
		return nil
	case d.route != conv.Route_QUEUED || c.N != d.queuedN:
		return ErrVoid.With(&conv.Reply{Void: !d.waits(c.N)})
	}
	d.emit(&conv.Event{Body: &conv.Event_Offered{Offered: &conv.Offered{R: c.R, Agent: c.Agent, N: c.N, Until: d.leaseEnd(c)}}})
	if d.env.Config.Queue(d.queue).GetAutoAccept() && d.env.ClusterVersion >= 4 {
		d.take(&conv.Assigned{How: conv.How_ACCEPTED, Automatic: true})
		return nil
	}
	d.offered(c)
	return nil
}

// leaseEnd returns until when the agent can answer an offer that arrives now.
func (d *draft) leaseEnd(c *conv.Offer) int64 {
	lease := time.Duration(c.LeaseMs) * time.Millisecond
	if lease <= 0 {
		lease = d.env.Config.Queue(d.queue).OfferLease()
	}
	return d.after(min(max(lease, minLease), maxLease))
}

// offered tells the queue that there is an open offer, so that nobody else gets one.
func (d *draft) offered(c *conv.Offer) {
	d.send(id.Queue, d.queue, &que.Command{Body: &que.Command_Offered{Offered: &que.Offered{
		Conversation: d.env.Self.ID.Bytes(), N: c.N, R: c.R, Agent: c.Agent,
	}}})
}

// waits reports whether attempt n is the one that waits, with or without an open offer.
func (d *draft) waits(n uint64) bool {
	return n != 0 && n == d.unattendedN || n == d.queuedN && (d.route == conv.Route_QUEUED || d.route == conv.Route_OFFERED)
}

// accept assigns the conversation to the agent who accepts the offer (T8). The owner may repeat it.
//
// Errors: ErrTaken with who has it, ErrLapsed.
func (d *draft) accept(r id.ID) error {
	me := d.in.By.ID
	if i := d.invitation(r); i != nil && idOf(i.Agent) == me {
		return d.acceptInvitation(i)
	}
	switch {
	case d.owner == me && d.r == r:
		d.out.Reply = &conv.Reply{Agent: me.Bytes()}
		return nil
	case !d.offeredToMe(r) || d.now() >= d.offerUntil:
		return d.late()
	}
	d.take(&conv.Assigned{How: conv.How_ACCEPTED})
	d.answer()
	return nil
}

// take turns the open offer into the assignment. It adds the reservation and the agent to the event.
func (d *draft) take(a *conv.Assigned) {
	r, agent, queued := d.r, d.offeredTo, d.queuedN
	d.endSeek("taken")
	a.R, a.Agent = r.Bytes(), agent.Bytes()
	d.emitAssigned(a)
	d.confirm(agent, r)
	d.leaveQueue(queued, que.LeftWhy_ASSIGNED)
}

// decline ends the offer that the agent declines (T9).
//
// Errors: ErrTaken with who has it, ErrLapsed.
func (d *draft) decline(r id.ID, reason string) error {
	if i := d.invitation(r); i != nil && i.Until != 0 && idOf(i.Agent) == d.in.By.ID {
		return d.declineInvitation(i, reason)
	}
	if !d.offeredToMe(r) {
		return d.late()
	}
	d.endOffer(conv.OfferEnd_DECLINED)
	d.answer()
	d.enqueue(enqueueOptions{exclude: d.in.By.ID, again: true})
	return nil
}

// withdraw ends the offer of an agent who goes on a break or a call, or no longer accepts offers. It counts neither as
// missed nor as declined, and the agent is not excluded. Accepted conversations stay.
func (d *draft) withdraw(r, agent id.ID) error {
	i := d.invitation(r)
	switch {
	case i != nil && i.Unattended:
		d.endInvitation(i, conv.OfferEnd_WITHDRAWN)
		return nil
	case d.r != r:
		d.disown(r, agent, agt.ReleaseWhy_WITHDRAWN)
		return nil
	case d.route != conv.Route_OFFERED:
		return nil
	}
	d.endOffer(conv.OfferEnd_WITHDRAWN)
	d.enqueue(enqueueOptions{again: true})
	return nil
}

// lapse handles the end of the lease: the conversation is offered to the next agent, and this one is excluded for a moment
// (T9). After an outage nobody is excluded, because the agent would get a customer who came later.
func (d *draft) lapse() {
	made := d.offerUntil - d.env.Config.Queue(d.queue).OfferLease().Milliseconds()
	if o := d.env.Outage; d.rank.SinceMs < o.Interrupted && o.HidesOffer(made) {
		d.endOffer(conv.OfferEnd_WITHDRAWN)
		d.enqueue(enqueueOptions{again: true})
		return
	}
	agent := d.offeredTo
	d.endOffer(conv.OfferEnd_LAPSED)
	d.enqueue(enqueueOptions{exclude: agent, missed: true, again: true})
}

// endOffer ends the open offer, if there is one, and releases its reservation.
func (d *draft) endOffer(why conv.OfferEnd) {
	if d.route != conv.Route_OFFERED {
		return
	}
	r, agent := d.r, d.offeredTo
	d.emit(&conv.Event{Body: &conv.Event_OfferEnded{OfferEnded: &conv.OfferEnded{R: r.Bytes(), Agent: agent.Bytes(), Why: why}}})
	d.release(agent, r, releaseWhy[why])
}

func (d *draft) offeredToMe(r id.ID) bool {
	return d.route == conv.Route_OFFERED && d.offeredTo == d.in.By.ID && d.r == r
}

// late returns the refusal of an answer to an offer that has ended, which depends on whether another agent has the conversation.
func (d *draft) late() error {
	if !d.owner.IsZero() && d.owner != d.in.By.ID {
		return ErrTaken.With(&conv.Reply{Agent: d.owner.Bytes()})
	}
	return ErrLapsed
}
