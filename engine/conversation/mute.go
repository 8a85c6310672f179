package conversation

import (
	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// mute resolves a conversation for good, whatever its style: it accepts the customer's messages, but reaches nobody and does not
// close, because a message after that would begin a new one (T24). When it is unmuted, the time until closing begins, and the next
// message is routed (T31). Reopening by hand unmutes it too.
//
// Errors: ErrEnded when closed, ErrNotOwner, entity.ErrClusterVersion.
func (d *draft) mute(who *centre.Agent, c *conv.Mute) error {
	assignee := d.assignee()
	if d.status == conv.Status_RESOLVED {
		assignee = d.lastAgent
	}
	switch {
	case d.env.ClusterVersion < 3:
		return entity.ErrClusterVersion
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case assignee != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: assignee.Bytes()})
	case d.muted != c.Off:
		return nil
	}
	muted := &conv.Muted{Off: c.Off}
	after := d.closeAfter()
	if c.Off && after > 0 {
		muted.CloseAt = d.after(after)
	}
	if !c.Off {
		d.releaseOthers(isUnfinished)
	}
	d.emit(&conv.Event{Body: &conv.Event_Muted{Muted: muted}})
	d.answer()
	switch {
	case c.Off && after <= 0:
		d.shut(conv.CloseReason_BY_AGENT, false)
	case !c.Off && d.status != conv.Status_RESOLVED:
		d.resolveBy(event.Author{})
	}
	return nil
}

// banned closes the conversation of a customer who was banned (T25). In one that has ended it is recorded only, as is the end of the
// ban (T31). The contact sends it in the name of the agent.
//
// Errors: entity.ErrForbidden.
func (d *draft) banned(c *conv.Banned) error {
	if d.in.By != event.Entity(id.Ref{Kind: id.Contact, ID: d.contact}) {
		return entity.ErrForbidden
	}
	d.actor = event.System
	if agent := idOf(c.Agent); !agent.IsZero() {
		d.actor = d.env.Config.Author(agent)
	}
	d.emit(&conv.Event{Body: &conv.Event_Banned{Banned: &conv.Banned{Lifted: c.Lifted, Until: c.Until, Reason: c.Reason}}})
	if !c.Lifted {
		d.cancelRating(RatingBanned)
	}
	if !c.Lifted && d.status != conv.Status_CLOSED {
		d.shut(conv.CloseReason_BANNED, false)
	}
	return nil
}
