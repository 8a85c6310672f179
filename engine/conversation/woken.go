package conversation

import (
	"slices"

	"parley/engine/msg/conv"
)

// The answer of a third party, a failed reply, a merge and its undoing can send a conversation through
// routing again. The customer has not asked for that, and must not notice it.

// returnToWork makes sure that an agent has the conversation, or that it waits for one, unless it is closed or muted.
func (d *draft) returnToWork(why *conv.Reopened) {
	if d.resolveAt != 0 {
		d.emit(&conv.Event{Body: &conv.Event_ResolveCancelled{ResolveCancelled: &conv.ResolveCancelled{}}})
	}
	switch {
	case d.parked() || d.status == conv.Status_RESOLVED && !d.muted:
		d.comeBack(why)
	case d.lost:
		d.giveUpOwner()
		d.seekReturn()
	}
}

// applyWaking keeps why the conversation was woken. The rest of the event is already applied.
func (c *core) applyWaking(body *conv.Event, at int64) {
	reopened, side := body.GetReopened(), body.GetPosted().GetSide()
	if body.GetMerged() != nil {
		c.restartTargets(at)
	}
	switch {
	case c.ended():
		c.wokenBy, c.reopenedForSide = conv.WokenBy_WOKEN_BY_UNSET, false
	case c.parked(), body.GetAssigned() != nil:
		c.wokenBy = conv.WokenBy_WOKEN_BY_UNSET
	case reopened.GetSideReply(), c.lost && side.GetIncoming() && !side.Automatic:
		c.wokenBy = conv.WokenBy_WOKEN_BY_SIDE_REPLY
		if reopened.GetResolved() {
			c.reopenedForSide = !slices.Contains(c.awaiting, at) // otherwise the customer wrote the answer
		}
	case reopened.GetForMerge(), reopened.GetUnmerged():
		c.wokenBy = conv.WokenBy_WOKEN_BY_MERGE
	case reopened != nil && c.replyFailed:
		c.wokenBy = conv.WokenBy_WOKEN_BY_FAILED_REPLY
	}
}

// restartTargets starts the clocks of a resolved conversation that only a third party had reopened.
func (c *core) restartTargets(at int64) {
	if c.reopenedForSide {
		c.reopenedForSide, c.reopenedAt = false, at
	}
}

// isInternalChange reports whether the decision is about a side conversation, a failed reply or a merge, or about
// the routing after one, up to and including the assignment.
func (d *draft) isInternalChange() bool {
	if d.wokenBy != conv.WokenBy_WOKEN_BY_UNSET || d.wasWoken && d.status == conv.Status_OPEN {
		return true
	}
	return d.hasEmitted(func(e *conv.Event) bool {
		kind := e.GetPosted().Kind()
		return kind == conv.SideMessage || kind == conv.Reference || changesMerge(e) || e.GetReplyFailed() != nil
	})
}
