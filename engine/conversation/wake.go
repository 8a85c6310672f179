package conversation

import (
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// deadlines is the number of deadlines that a state can have. One wake-up handles each of them at most twice.
const deadlines = 20 + maxInvitations

// wake handles all deadlines that have passed, the earliest first. Each step clears its deadline or ends the conversation;
// the bound only limits the effect of a mistake in a rule.
func (d *draft) wake() {
	d.renewDeadlines()
	for range 2 * deadlines {
		due := d.deadline()
		if due == 0 || due > d.now() {
			return
		}
		d.expire(due)
	}
}

// renewDeadlines corrects deadlines that were set while the clock was ahead (see entity.Env.TooFar): questions to agents end
// and are sent again, and a wait starts now. Unread replies are planned again by planMail. Only the ends of resolved conversations, and of those that wait for an answer to a bot, are still late.
func (d *draft) renewDeadlines() {
	c, q := d.env.Config, d.env.Config.Queue(d.queue)
	if d.env.TooFar(d.graceUntil, c.CustomerGrace()) {
		d.emit(&conv.Event{Body: &conv.Event_CustomerDisconnected{CustomerDisconnected: &conv.CustomerDisconnected{GraceUntil: d.after(c.CustomerGrace())}}})
	}
	if d.env.TooFar(d.resolveAt, MaxUndo) {
		d.resolveBy(d.env.Config.Author(d.resolver))
	}
	if d.env.TooFar(d.search.until, seekWait) {
		d.seekFailed("no_answer", agt.Presence_OFFLINE)
	}
	if d.env.TooFar(d.returnUntil, q.BreakReturn()) && d.env.TooFar(d.returnUntil, d.closedFor()) {
		d.seekReturn()
	}
	if d.env.TooFar(d.offerUntil, maxLease) {
		d.endOffer(conv.OfferEnd_WITHDRAWN)
		d.enqueue(enqueueOptions{again: true})
	}
	if d.replyUntil != 0 {
		if until := d.replyBy(d.queue); until != 0 && d.env.TooFar(d.replyUntil, time.Duration(until-d.now())*time.Millisecond) {
			d.emit(&conv.Event{Body: &conv.Event_Unattended{Unattended: &conv.Unattended{Until: until}}})
		}
	}
	if d.env.TooFar(d.silentUntil, q.InactiveAfter()) {
		d.retimeSilence()
	}
	if d.withBot() && d.bot.Owes && d.env.TooFar(d.botDeadline(), d.botWait()) {
		d.botWaitOver()
	}
	d.renewRuleTimers()
	d.renewRatingDeadline()
	if until := d.invitationUntil(); d.env.TooFar(until, inviteFor) {
		d.invitationOver(until)
	}
	if i := c.Inbox(d.inbox); d.env.TooFar(d.mail.due, max(ticketMail, i.MailAfter(), i.MailEvery())) {
		d.emit(&conv.Event{Body: &conv.Event_MailPlanned{MailPlanned: &conv.MailPlanned{}}})
	}
	if d.route == conv.Route_QUEUED && (d.env.TooFar(d.rank.SinceMs, 0) || q.MaxWait() > 0 && d.env.TooFar(d.waitUntil, max(q.MaxWait(), renewedWait))) {
		d.enqueue(enqueueOptions{again: true})
	}
}

func (d *draft) expire(due int64) {
	switch due {
	case d.closeAt:
		d.shut(conv.CloseReason_BY_TIMER, d.survey) // T17
	case d.resolveAt:
		d.resolveBy(d.env.Config.Author(d.resolver))
	case d.snoozedUntil:
		d.snoozeOver()
	case d.graceUntil:
		d.graceOver()
	case d.offerUntil:
		d.lapse()
	case d.search.until:
		d.seekFailed("no_answer", agt.Presence_OFFLINE)
	case d.invitationUntil():
		d.invitationOver(due)
	case d.unreadAt:
		d.checkUnread()
	case d.mail.due:
		d.mailReplies()
	case d.ratingDeadline():
		d.ratingDue()
	case d.deliveryDeadline():
		d.deliveriesLate()
	case d.replyDeadline():
		d.replyOver()
	case d.silenceDeadline():
		d.silenceOver()
	case d.botDeadline():
		d.botWaitOver()
	case d.eraseDeadline():
		d.erase(conv.EraseWhy_DELETED_BEFORE)
		d.register(conv.EraseWhy_DELETED_BEFORE, nil)
	case d.ruleDeadline():
		d.runDelayedRules()
	case d.targetDeadline():
		d.automate()
	case d.returnUntil:
		d.seekReturn() // to the last agent, or to the head of the queue, because a conversation waits for a break only once
	case d.reviewDeadline(): // if a queue of its overflow has not replied, its own agents can have it meanwhile
		d.enqueue(enqueueOptions{again: true, stays: d.rank.Wait.Overflowing})
	default:
		d.waitOver()
	}
}

// waitOver handles a conversation that has waited as long as the queue allows (F66). Time in which no agent serves the queue does not
// count: the queue is asked whether there was such a time, and until it answers the conversation waits for another period.
func (d *draft) waitOver() {
	longest := d.env.Config.Queue(d.queue).MaxWait()
	if d.env.ClusterVersion < 3 {
		d.shut(conv.CloseReason_MAX_WAIT, false)
		return
	}
	began, outage := d.waitUntil-longest.Milliseconds(), d.env.Outage.Interrupts(d.waitUntil, longest)
	d.enqueue(enqueueOptions{again: true, renewed: true, outage: outage})
	if longest > 0 && !outage { // 0: the queue has no limit any more
		d.send(id.Queue, d.queue, &que.Command{Body: &que.Command_Abandon{Abandon: &que.Abandon{SinceMs: began, MaxWait: true, N: d.n}}})
	}
}
