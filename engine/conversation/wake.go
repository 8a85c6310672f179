package conversation

import (
	"time"

	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/engine/msg/que"
)

// maxWakeSteps only limits the effect of a mistake in a rule. A wake-up handles each deadline and
// each invitation at most twice.
const maxWakeSteps = 100

// deadline is a time at which a conversation acts by itself.
type deadline struct {
	at     int64 // Unix milliseconds; 0 = not armed
	expire func(*draft)
}

// nextDeadline returns the earliest deadline, or zero if none is armed. Of those with the same
// time, it returns the first in the table. Every message reads the table, so it holds times and
// not functions that return them.
func (c *core) nextDeadline() (first deadline) {
	table := [...]deadline{
		{c.closeAt, (*draft).closeByTimer},
		{c.resolveAt, (*draft).resolveAsScheduled},
		{c.snoozedUntil, (*draft).snoozeOver},
		{c.graceUntil, (*draft).graceOver},
		{c.offerUntil, (*draft).lapse},
		{c.search.until, (*draft).seekOver},
		{c.invitationUntil(), (*draft).invitationOver},
		{c.unreadAt, (*draft).checkUnread},
		{c.mail.due, (*draft).mailReplies},
		{c.ratingDeadline(), (*draft).ratingDue},
		{c.deliveryDeadline(), (*draft).deliveriesLate},
		{c.replyDeadline(), (*draft).replyOver},
		{c.silenceDeadline(), (*draft).silenceOver},
		{c.botDeadline(), (*draft).botWaitOver},
		{c.eraseDeadline(), (*draft).eraseDeleted},
		{c.ruleDeadline(), (*draft).runDelayedRules},
		{c.targetDeadline(), (*draft).automate},
		// To the last agent or the head of the queue: it waits for a break only once.
		{c.returnUntil, (*draft).seekReturn},
		{c.reviewDeadline(), (*draft).reviewWait},
		{c.waitDeadline(), (*draft).waitOver},
	}
	for _, d := range table[:] {
		if d.at != 0 && (first.at == 0 || d.at < first.at) {
			first = d
		}
	}
	return first
}

// wake handles all deadlines that have passed, the earliest first. Each step clears its deadline
// or ends the conversation.
func (d *draft) wake() {
	d.renewDeadlines()
	for range maxWakeSteps {
		next := d.nextDeadline()
		if next.at == 0 || next.at > d.now() {
			return
		}
		// The argument of an indirect call escapes to the heap. Without the copy, the draft of
		// every message would be allocated there.
		escaping := *d
		next.expire(&escaping)
		*d = escaping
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
		d.resolveAsScheduled()
	}
	if d.env.TooFar(d.search.until, seekWait) {
		d.seekOver()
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
	if d.env.TooFar(d.invitationUntil(), inviteFor) {
		d.invitationOver()
	}
	if i := c.Inbox(d.inbox); d.env.TooFar(d.mail.due, max(ticketMail, i.MailAfter(), i.MailEvery())) {
		d.emit(&conv.Event{Body: &conv.Event_MailPlanned{MailPlanned: &conv.MailPlanned{}}})
	}
	if d.route == conv.Route_QUEUED && (d.env.TooFar(d.rank.SinceMs, 0) || q.MaxWait() > 0 && d.env.TooFar(d.waitUntil, max(q.MaxWait(), renewedWait))) {
		d.enqueue(enqueueOptions{again: true})
	}
}

func (d *draft) closeByTimer() { d.shut(conv.CloseReason_BY_TIMER, d.survey) } // T17

func (d *draft) resolveAsScheduled() { d.resolveBy(d.env.Config.Author(d.resolver)) }

func (d *draft) seekOver() { d.seekFailed("no_answer", agt.Presence_OFFLINE) }

func (d *draft) eraseDeleted() {
	d.erase(conv.EraseWhy_DELETED_BEFORE)
	d.register(conv.EraseWhy_DELETED_BEFORE, nil)
}

// reviewWait enqueues the conversation again. If a queue of its overflow has not replied, its own
// agents can have it meanwhile.
func (d *draft) reviewWait() {
	d.enqueue(enqueueOptions{again: true, stays: d.rank.Wait.Overflowing})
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
