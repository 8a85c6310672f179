package conversation

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
)

// parked reports whether a conversation waits for the customer, a third party or a time. It uses nobody's capacity.
func (c *core) parked() bool { return isParked(c.status) }

func isParked(s conv.Status) bool {
	return s == conv.Status_PENDING || s == conv.Status_ON_HOLD || s == conv.Status_SNOOZED
}

// assignee returns the agent to whom the conversation is assigned: its owner, or the last one of a parked conversation, unless
// that agent has left (T28).
func (d *draft) assignee() id.ID {
	if d.parked() && d.mayReturn() {
		return d.lastAgent
	}
	return d.owner
}

// setStatus sets one of the statuses that people choose. Open and resolved are those of reopen and resolve, and bot is returnToBot. The others release
// the agent's capacity (T12); setting the present one again changes only the end of a snooze.
//
// Errors: those of reopen, resolve and returnToBot, ErrEnded, ErrNotOwner, ErrSnooze, entity.ErrInvalid, entity.ErrClusterVersion.
func (d *draft) setStatus(who *centre.Agent, c *conv.SetStatus) error {
	end, ok := centre.SnoozeEnd(c.Until, d.env.LocalTime())
	if !ok || c.Until != "" && c.Status != conv.Status_SNOOZED {
		return entity.Invalid("until")
	}
	switch c.Status {
	case conv.Status_BOT:
		return d.returnToBot(who)
	case conv.Status_OPEN:
		return d.reopen(who)
	case conv.Status_RESOLVED:
		return d.resolve(who, &conv.Resolve{})
	case conv.Status_PENDING, conv.Status_ON_HOLD, conv.Status_SNOOZED:
	default:
		return entity.Invalid("status")
	}
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case d.ended():
		return ErrEnded
	case d.status == conv.Status_NEW || d.withBot() || d.assignee() != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: d.assignee().Bytes()})
	case !end.IsZero() && (!end.After(d.env.Now) || end.After(d.env.Now.Add(centre.MaxSnooze))):
		return ErrSnooze
	}
	var until int64
	if !end.IsZero() {
		until = end.UnixMilli()
	}
	if c.Status == d.status && until == d.snoozedUntil && d.resolveAt == 0 {
		return nil
	}
	d.park(&conv.StatusSet{Status: c.Status, Until: until})
	d.answer()
	return nil
}

// park sets a status that uses no capacity, and releases the owner's reservation.
func (d *draft) park(set *conv.StatusSet) {
	owner, r := d.owner, d.r
	set.R = r.Bytes()
	d.emit(&conv.Event{Body: &conv.Event_StatusSet{StatusSet: set}})
	if !owner.IsZero() {
		d.release(owner, r, agt.ReleaseWhy_PARKED)
	}
}

// snoozeOver reopens a snoozed conversation whose time has come (T16). One that was resolved meanwhile, and could still be
// reopened, is resolved.
func (d *draft) snoozeOver() {
	if d.resolveAt != 0 {
		d.resolveBy(d.env.Config.Author(d.resolver))
		return
	}
	d.comeBack(&conv.Reopened{SnoozeOver: true, FollowUp: d.env.ClusterVersion >= 4})
}

// setPriority sets the priority with which the conversation waits, now or later. Members of the queue may do so, and whoever has
// the conversation.
//
// Errors: ErrEnded when closed, ErrNotMember, entity.ErrInvalid, entity.ErrClusterVersion.
func (d *draft) setPriority(who *centre.Agent, c *conv.SetPriority) error {
	switch {
	case d.env.ClusterVersion < prioritySetSince:
		return entity.ErrClusterVersion
	case c.Priority < 0 || c.Priority > maxPriority:
		return entity.ErrInvalid
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case !d.mayHandle(who):
		return ErrNotMember
	case c.Priority == d.rank.GetPriority():
		return nil
	}
	d.emit(&conv.Event{Body: &conv.Event_PrioritySet{PrioritySet: &conv.PrioritySet{Priority: c.Priority}}})
	d.answer()
	if d.route == conv.Route_QUEUED { // an open offer stands; the queue is told when it ends
		d.enqueue(enqueueOptions{again: true})
	}
	return nil
}
