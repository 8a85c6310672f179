package conversation

import (
	"cmp"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// MaxUndo is the longest time for which a resolution can be undone.
const MaxUndo = time.Minute

// UndoTimeSince is the cluster version from which a resolution records how long it could be undone.
const UndoTimeSince = 8

// resolve ends the work on a conversation (T13). The owner may do so, and supervisors also while it waits. With a delay it takes
// effect later: until then reopen undoes it, and so does a message of the customer.
//
// Errors: ErrEnded when closed, ErrNotOwner, ErrAttributesRequired with their keys, entity.ErrInvalid for a delay out of bounds.
func (d *draft) resolve(who *centre.Agent, c *conv.Resolve) error {
	after := time.Duration(c.AfterMs) * time.Millisecond
	switch {
	case after < 0 || after > MaxUndo:
		return entity.ErrInvalid
	case d.status == conv.Status_CLOSED:
		return ErrEnded
	case d.status == conv.Status_RESOLVED && (d.leads(who) || d.lastAgent == d.in.By.ID):
		return nil
	case d.assignee() != d.in.By.ID && !d.leads(who):
		return ErrNotOwner.With(&conv.Reply{Agent: d.assignee().Bytes()})
	}
	if missing := d.missingAttributes(); len(missing) > 0 {
		return ErrAttributesRequired.With(&conv.Reply{Attributes: missing})
	}
	if after > 0 && d.env.ClusterVersion >= 3 {
		if d.resolveAt == 0 {
			if d.unattendedN != 0 { // no other agent is needed; if it is undone, there is the whole time for a reply
				d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{Until: d.replyBy(d.queue)}}})
			}
			scheduled := &conv.ResolveScheduled{At: d.after(after)}
			if d.env.ClusterVersion >= UndoTimeSince {
				scheduled.RequestedAt = d.now()
			}
			d.emit(&conv.Event{Body: &conv.Event_ResolveScheduled{ResolveScheduled: scheduled}})
		}
		d.out.Reply = &conv.Reply{Seq: d.seq, At: d.now(), ResolveAt: d.resolveAt}
		return nil
	}
	d.resolveBy(event.Author{})
	return nil
}

// resolveBy resolves the conversation at once, for an agent. who is zero for the sender of the input.
func (d *draft) resolveBy(who event.Author) {
	by, had := cmp.Or(who.ID, d.in.By.ID), d.assignee()
	if d.parked() { // also if that agent has left since
		had = d.lastAgent
	}
	d.finish(conv.CloseReason_BY_AGENT, who)
	d.noteResolved(by, had)
}

// end handles the customer's End (T26). A conversation that waits is closed as abandoned: if it were resolved, End and a new
// message would lead to the head of the queue (T15).
func (d *draft) end() error {
	switch {
	case d.ended():
		return nil
	case d.status == conv.Status_NEW && !d.ticket():
		d.shut(conv.CloseReason_ABANDONED, false)
		d.answer()
		return nil
	}
	d.finish(conv.CloseReason_BY_CUSTOMER, event.Author{})
	return nil
}

// finish resolves the conversation, and closes it at once if its style requires that. who is zero for the sender of the input.
func (d *draft) finish(by conv.CloseReason, who event.Author) {
	d.finishWith(&conv.Resolved{By: by}, cmp.Or(d.resolveRequestedAt, d.now()), who)
}

// finishWith is finish for an event, which it completes. The resolution counts from the given time.
func (d *draft) finishWith(resolved *conv.Resolved, at int64, who event.Author) {
	by := resolved.By
	d.endSources(by)
	owner, r, queued := d.owner, d.r, d.queuedN
	if d.route == conv.Route_OFFERED {
		d.endOffer(conv.OfferEnd_CONVERSATION_ENDED)
		r = id.ID{}
	}
	d.endSeek("ended")
	after := d.resolvedFor(by)
	d.finished = true
	survey := !resolved.Restored && d.offersSurvey() && !d.surveyTooSoon()
	resolved.Survey, resolved.R, resolved.Late, resolved.UndoMs = survey, r.Bytes(), d.overdue, max(0, d.now()-at)
	if after > 0 && !d.muted {
		resolved.CloseAt = d.after(after)
	}
	d.emitAs(&conv.Event{Body: &conv.Event_Resolved{Resolved: resolved}}, who, id.ID{})
	d.answer()
	if !owner.IsZero() {
		d.release(owner, r, agt.ReleaseWhy_ENDED)
	}
	d.leaveQueue(queued, que.LeftWhy_ENDED)
	if after > 0 || d.muted {
		return
	}
	d.runRules() // those that wait for the status resolved
	if d.status == conv.Status_RESOLVED {
		d.shut(by, survey)
	}
}

// shut closes the conversation from any status and releases its reservations.
func (d *draft) shut(reason conv.CloseReason, survey bool) {
	if reason == conv.CloseReason_BANNED {
		d.releaseOthers(isUnfinished)
	} else {
		d.releaseSources(isUnfinished)
	}
	d.closeWith(&conv.Closed{Reason: reason, Survey: survey, Late: d.overdue && d.queuedN != 0})
}

// closeWith is shut for a given event.
func (d *draft) closeWith(closed *conv.Closed) {
	queued, owner, r := d.queuedN, d.owner, d.r
	released, left := agt.ReleaseWhy_ENDED, que.LeftWhy_ENDED
	if closed.Reason == conv.CloseReason_MERGED { // there is no wrap-up, and nobody has abandoned it
		released, left = agt.ReleaseWhy_MERGED, que.LeftWhy_MERGED
	}
	d.endOffer(conv.OfferEnd_CONVERSATION_ENDED)
	d.endSeek("ended")
	d.emit(&conv.Event{Body: &conv.Event_Closed{Closed: closed}})
	if !owner.IsZero() {
		d.release(owner, r, released)
	}
	d.leaveQueue(queued, left)
	d.contactEnded()
}

// resolvedFor returns how long a resolution lasts before the conversation closes.
func (d *draft) resolvedFor(by conv.CloseReason) time.Duration {
	if by == conv.CloseReason_BY_BOT {
		return max(d.closeAfter(), botResolvedFor)
	}
	return d.closeAfter()
}

// closeAfter returns the time from resolved to closed. It follows the conversation's own style, which may differ from the
// current one of the inbox.
func (d *draft) closeAfter() time.Duration {
	return d.env.Config.Inbox(d.inbox).CloseAfter(d.style)
}
