package conversation

import (
	"bytes"
	"slices"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// This file contains T20. When the time for the agent's reply is over, the queue offers the conversation to other agents, in an attempt of
// its own (unattendedN). An offer is an invitation to take the conversation over, so its owner keeps it until somebody accepts.

// fromCustomer returns the event of a customer's message. The time for the reply begins with the first one without an answer.
func (d *draft) fromCustomer(p *conv.Post) *conv.Event {
	e := posted(p)
	d.addOrigin(e.GetPosted(), p)
	e.GetPosted().WantsEmail = d.isEmailToChat(p)
	if d.env.ClusterVersion >= 4 {
		e.GetPosted().People, e.GetPosted().Value = p.GetPeople(), p.GetValue()
	}
	if !e.GetPosted().Permits(conv.Notifying) || d.muted || d.env.ClusterVersion < 3 {
		return e
	}
	e.GetPosted().Awaits = true
	if d.status == conv.Status_OPEN && d.unansweredSince == 0 {
		e.GetPosted().ReplyUntil = d.replyBy(d.queue)
	}
	return e
}

// emitAssigned assigns the conversation. An agent who gets it has the whole time for a reply.
func (d *draft) emitAssigned(a *conv.Assigned) {
	if d.unansweredSince != 0 {
		queue := d.queue
		if len(a.Queue) > 0 {
			queue = idOf(a.Queue)
		}
		a.ReplyUntil = d.replyBy(queue)
	}
	a.Late = d.overdue
	d.emit(&conv.Event{Body: &conv.Event_Assigned{Assigned: a}})
}

// replyBy returns when the time for a reply is over that begins now, in the business hours of a queue; 0 = never.
func (d *draft) replyBy(queue id.ID) int64 { return d.replyAfter(queue, d.env.Now) }

func (d *draft) replyAfter(queue id.ID, since time.Time) int64 {
	target := d.env.Config.Queue(queue).ReplyTarget(!d.answered)
	if target == 0 || d.ticket() || d.env.ClusterVersion < 3 {
		return 0
	}
	if t := d.env.Hours(queue).OfReplies().After(since, target); !t.IsZero() {
		return t.UnixMilli()
	}
	return 0
}

// replyDeadline is the end of the time for a reply. It does not count while a resolution can be undone.
func (c *core) replyDeadline() int64 {
	if c.resolveAt != 0 {
		return 0
	}
	return c.replyUntil
}

// replyOver has the queue offer the conversation to other agents, unless the queue gives more time by now, or offers nothing.
func (d *draft) replyOver() {
	since := max(d.unansweredSince, d.assignedAt)
	until := d.replyAfter(d.queue, time.UnixMilli(since).UTC())
	switch {
	case until > d.now() && since <= d.now(), until == 0:
		d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{Until: until}}})
	case d.env.Config.Queue(d.queue).GetPullOnly() || d.env.Config.Inbox(d.inbox).GetPullOnly():
		d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{}}})
	default:
		d.offerOthers(id.ID{}, conv.OfferEnd_OFFER_END_UNSET)
	}
}

// offerOthers begins the next attempt of the queue to find another agent. Whoever declined the last offer or let it lapse is excluded for a
// while, as in every other wait.
func (d *draft) offerOthers(asked id.ID, why conv.OfferEnd) {
	n := d.n + 1
	d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{N: n}}})
	q := d.env.Config.Queue(d.queue)
	enqueue := &que.Enqueue{Conversation: d.env.Self.ID.Bytes(), N: n, Rank: d.reranked(func(r *conv.Rank) {
		r.QueuePriority, r.SinceMs, r.Again, r.Away, r.Owner = q.Rank(), d.unansweredSince, true, d.customerGone(), d.owner.Bytes()
		r.Participants, r.AheadMs = d.beside(), 0
	})}
	switch why {
	case conv.OfferEnd_DECLINED:
		enqueue.Exclude, enqueue.ExcludeMs = asked.Bytes(), q.ExcludeFor().Milliseconds()
	case conv.OfferEnd_LAPSED:
		enqueue.Exclude, enqueue.ExcludeMs = asked.Bytes(), min(q.ExcludeFor(), missedExclude).Milliseconds()
	}
	d.send(id.Queue, d.queue, &que.Command{Body: &que.Command_Enqueue{Enqueue: enqueue}})
}

// beside returns the agents who take part beside the owner, or are asked to.
func (c *core) beside() (all [][]byte) {
	for _, i := range c.invitations {
		if !i.Unattended {
			all = append(all, i.Agent)
		}
	}
	return all
}

// relief returns the open offer to another agent, because the owner does not reply; nil = none.
func (c *core) relief() *conv.Invitation {
	return find(c.invitations, func(i *conv.Invitation) bool { return i.Unattended })
}

func (d *draft) offerRelief(c *conv.Offer) {
	d.emit(&conv.Event{Body: &conv.Event_Invited{Invited: &conv.Invitation{
		R: c.R, Agent: c.Agent, By: d.owner.Bytes(), Transfer: true, Until: d.leaseEnd(c), Queue: d.queue.Bytes(), Unattended: true,
	}}})
	d.offered(c)
}

// settleUnattended runs after each decision, because many things can be the end of an offer or the reply that was missing: it withdraws an
// offer that is not needed any more, has the queue make the next one, or removes the conversation from the queue.
func (d *draft) settleUnattended(before *core) {
	offer, last := d.relief(), before.relief()
	switch {
	case offer != nil && d.unattendedN == 0:
		d.emitAs(&conv.Event{Body: &conv.Event_InvitationEnded{InvitationEnded: &conv.InvitationEnded{
			R: offer.R, Agent: offer.Agent, Why: conv.OfferEnd_WITHDRAWN, Transfer: true,
		}}}, event.System, id.ID{})
	case offer == nil && last != nil && d.unattendedN != 0:
		d.offerOthers(idOf(last.Agent), d.invitationEnd(idOf(last.R)))
	case offer == nil && d.unattendedN != 0 && d.unattendedN == before.unattendedN &&
		(d.customerGone() != before.customerGone() || !slices.EqualFunc(d.beside(), before.beside(), bytes.Equal) || !slices.Equal(d.rank.Skills, before.rank.Skills)):
		d.offerOthers(id.ID{}, conv.OfferEnd_OFFER_END_UNSET) // who takes part is not asked, and who has left waits behind the others
	}
	if before.unattendedN != 0 && d.unattendedN == 0 {
		d.send(id.Queue, before.queue, &que.Command{Body: &que.Command_Remove{Remove: &que.Remove{
			Conversation: d.env.Self.ID.Bytes(), N: before.unattendedN, Why: que.LeftWhy_VOID,
		}}})
	}
}

// invitationEnd returns why this decision has ended an invitation.
func (d *draft) invitationEnd(r id.ID) conv.OfferEnd {
	for _, e := range d.out.Events {
		if ended := e.Body.(*conv.Event).GetInvitationEnded(); ended != nil && idOf(ended.R) == r {
			return ended.Why
		}
	}
	return conv.OfferEnd_OFFER_END_UNSET
}
