package conversation

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// connected adds a session of the customer. A closed conversation has none, and neither has a ticket.
//
// Errors: ErrTooManySessions, entity.ErrInvalid.
func (d *draft) connected(c *conv.Connected) error {
	session := idOf(c.Session)
	switch {
	case session.IsZero():
		return entity.ErrInvalid
	case d.status == conv.Status_CLOSED || d.ticket() || contains(d.sessions, session):
		return nil
	case len(d.sessions) >= maxSessions:
		return ErrTooManySessions
	}
	d.emit(&conv.Event{Body: &conv.Event_CustomerConnected{CustomerConnected: &conv.CustomerConnected{Session: c.Session}}})
	d.customerBack()
	return nil
}

// disconnected removes a session. With the last one the customer's grace begins, less the time that has passed already.
func (d *draft) disconnected(c *conv.Disconnected) error {
	if !contains(d.sessions, idOf(c.Session)) {
		return nil
	}
	ev := &conv.CustomerDisconnected{Session: c.Session}
	if len(d.sessions) == 1 {
		g := d.env.BeginGrace(d.env.Config.CustomerGrace(), c.GoneMs)
		ev.GraceUntil, ev.GraceLimit = g.Until, g.Limit
	}
	d.emit(&conv.Event{Body: &conv.Event_CustomerDisconnected{CustomerDisconnected: ev}})
	return nil
}

// graceOver handles a customer who did not come back. A conversation that waits is abandoned, unless its style lasts for
// days or the queue had no agents meanwhile (T11).
func (d *draft) graceOver() {
	if g, goesOn := d.env.ExtendGrace(entity.Grace{Until: d.graceUntil, Limit: d.graceLimit}, d.env.Config.CustomerGrace()); goesOn {
		d.emit(&conv.Event{Body: &conv.Event_CustomerDisconnected{CustomerDisconnected: &conv.CustomerDisconnected{GraceUntil: g.Until, GraceLimit: g.Limit}}})
		return
	}
	abandoned := d.status == conv.Status_NEW && d.style != centre.Style_MESSAGING
	if abandoned && d.env.ClusterVersion < 3 {
		d.shut(conv.CloseReason_ABANDONED, false)
		return
	}
	if abandoned && d.offersTickets() && d.keepsAsTicket() {
		return
	}
	d.emit(&conv.Event{Body: &conv.Event_CustomerLeft{CustomerLeft: &conv.CustomerLeft{}}})
	if abandoned {
		d.askToAbandon()
	}
}

// askToAbandon asks the queue whether the wait of a customer who has left may end.
func (d *draft) askToAbandon() {
	d.send(id.Queue, d.queue, &que.Command{Body: &que.Command_Abandon{Abandon: &que.Abandon{SinceMs: d.rank.SinceMs}}})
}

// abandonVerdict closes a conversation that still waits, and whose customer is gone or has waited too long, unless its queue keeps
// it. An answer that never came keeps it as well.
func (d *draft) abandonVerdict(a *entity.Answered, asked *que.Abandon) {
	var reply que.Reply
	if a.Code == entity.CodeParked || reply.UnmarshalVT(a.Reply) != nil || reply.Keep {
		d.reposition()
		return
	}
	switch {
	case asked.MaxWait && d.route == conv.Route_QUEUED && d.queuedN == asked.N:
		d.giveUp(conv.CloseReason_MAX_WAIT)
	case !asked.MaxWait && d.status == conv.Status_NEW && d.activity == conv.Activity_CUSTOMER_GONE:
		d.giveUp(conv.CloseReason_ABANDONED)
	}
}

// giveUp ends a wait that brought no agent (T11, F66). If the customer can be answered by e-mail, the conversation becomes a ticket:
// always if the customer has left, and after the longest wait if the queue takes tickets.
func (d *draft) giveUp(why conv.CloseReason) {
	if ticket := why == conv.CloseReason_ABANDONED || d.offersTickets(); !ticket || !d.keepsAsTicket() {
		d.shut(why, false)
	}
}

// reposition moves a waiting conversation behind those whose customers are there when its own has left, and back when they return.
func (d *draft) reposition() {
	if d.route == conv.Route_QUEUED && d.rank.Away != d.customerGone() {
		d.enqueue(enqueueOptions{again: true})
	}
}
