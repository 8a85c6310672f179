package conversation

import (
	"cmp"
	"slices"
	"strings"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// A reply settles a customer's message only if it arrives. This file has what follows when it does not: the customer
// is unanswered again, and the conversation returns to somebody's work (I16).

// applyReply adds a reply of an agent, a program or a bot to the answer, which is all replies since the customer's
// last message or the last failure. It runs before the reply changes anything else.
func (c *core) applyReply(pub uint64, at int64) {
	if c.lastByCustomer || c.replyFailed || c.answerReplies == 0 {
		c.answerSince, c.answerAfter, c.answerReplies = cmp.Or(c.unansweredSince, at), pub-1, 0
	}
	c.answerUpto, c.answerAt = pub, at
	c.answerReplies++
}

// isUnarrivedReply reports whether a message is a reply of the present answer that the customer is not known to have.
func (d *draft) isUnarrivedReply(m *conv.MessageRef) bool {
	switch {
	case d.answerReplies == 0 || m.Pub <= d.answerAfter || m.Pub > d.answerUpto:
		return false
	case idOf(m.By) == d.contact || d.env.Config.Principal(idOf(m.By)) == nil: // a rule or the system has written it
		return false
	case d.messaging != nil:
		known := d.delivery(m.Seq)
		return known != nil && (known.State <= conv.DeliveryState_DELIVERY_LATE || Undelivered(known))
	}
	return m.Pub > max(d.mail.sent, d.answerReadTo()) || d.isUnsent(m.Pub)
}

// answerReadTo returns the public number up to which the customer has read in the chat. It leaves out the replies to
// an e-mail, which an open tab marks as seen although the customer expects them in the mailbox.
func (d *draft) answerReadTo() uint64 {
	if d.emailReplies.GetUpto() > d.answerAfter {
		return min(d.readTo, d.emailReplies.After)
	}
	return d.readTo
}

// isUnsent reports whether the e-mail with a reply has failed, and has not been sent again.
func (c *core) isUnsent(pub uint64) bool { return inRanges(c.mail.unsent, pub) }

func inRanges(ranges []*conv.MailRange, pub uint64) bool {
	return slices.ContainsFunc(ranges, func(r *conv.MailRange) bool { return r.After < pub && pub <= r.Upto })
}

// HasFailed reports whether a message to the customer has failed for good, by e-mail or in a messaging channel. One
// that the customer has read in the chat has arrived, unless the customer waits for an e-mail.
func HasFailed(v *conv.View, message *event.Event) bool {
	answersEmail := v.WroteByEmail || slices.ContainsFunc(v.Merged, expectsReplyOutside)
	read := message.Pub <= v.Marks.GetOf()["c"].GetSeen() && !answersEmail
	return inRanges(v.UnsentMail, message.Pub) && !read ||
		DeliveryOf(v.Messaging, message.Seq).GetState() == conv.DeliveryState_DELIVERY_FAILED
}

// replyDeleted handles the deletion of a reply that had not arrived. The customer has waited all the time, so the
// deadline is the one from before the reply.
func (d *draft) replyDeleted() {
	if d.answerReplies == 0 && !d.replyFailed && !d.lastByCustomer {
		d.failReply(&conv.ReplyFailed{Deleted: true, UnansweredSince: d.answerSince})
	}
}

// mailNotDelivered handles an e-mail with replies that has failed for good. Nobody needs to act if it had only
// automatic messages, or if the customer has read the replies in the chat.
func (d *draft) mailNotDelivered(m *conv.Mail) {
	if m.After < d.answerUpto && d.answerReadTo() < min(m.Upto, d.answerUpto) {
		d.failReply(&conv.ReplyFailed{UnansweredSince: d.now()})
	}
}

// mailReturned handles a bounce. It does not say which replies its e-mail had, so it counts for the present answer, as
// far as that has left. It may name another address than the customer's present one, which can be an alias or have
// been corrected since. So it counts unless a copy or a transcript has gone to that address.
func (d *draft) mailReturned(to string) {
	isRecipient := func(address string) bool { return strings.EqualFold(address, to) }
	copied := slices.Concat(d.copies, d.copied, d.blindCopied)
	toOthers := len(d.mail.transcripts) > 0 || slices.ContainsFunc(copied, isRecipient)
	if toOthers && !isRecipient(d.email) {
		return
	}
	upto := min(d.answerUpto, d.mail.sent)
	if d.mail.sending && d.mail.next == 0 && isRecipient(d.email) { // a bounce can overtake the verdict
		upto = d.answerUpto
	}
	after := max(d.answerAfter, d.answerReadTo())
	if after < upto && !d.isUnsent(upto) {
		d.failReply(&conv.ReplyFailed{UnansweredSince: d.now(), Returned: &conv.MailRange{After: after, Upto: upto}})
	}
}

// deliveryFailed handles a reply that a messaging channel has not delivered, or whose fate is unknown. An
// automatic message after the answer does not count, or a rule that writes and resolves would do so again and again.
func (d *draft) deliveryFailed(failed *conv.Delivery) {
	needsAgent := slices.ContainsFunc(UndeliveredReplies(d.view(nil)), func(other *conv.Delivery) bool {
		return other.Seq == failed.Seq
	})
	if needsAgent && failed.PostedAt <= d.answerAt && !d.replyFailed {
		d.failReply(&conv.ReplyFailed{UnansweredSince: d.now()})
	}
}

// failReply records that the customer lacks an answer, tells the agent, and returns the conversation to their work or
// to its queue. That undoes its merge. Any other closed conversation stays closed, so only the agent's notice and the
// list of unsent replies have it.
func (d *draft) failReply(failure *conv.ReplyFailed) {
	if d.env.ClusterVersion < replyFailedSince || d.mailStopped() || d.muted {
		return
	}
	if d.isMerged() { // the target does not know that a reply is owed
		d.leaveTarget(d.mergedInto, d.merging.GetAttempt(), id.ID{})
		d.actor = event.System
		d.resume(&conv.MergeSource{UnansweredSince: failure.UnansweredSince})
	}
	if d.status == conv.Status_CLOSED {
		failure.UnansweredSince = 0
	}
	if d.status == conv.Status_OPEN && d.unansweredSince == 0 {
		failure.ReplyUntil = d.replyBy(d.queue)
	}
	d.emitAs(&conv.Event{Body: &conv.Event_ReplyFailed{ReplyFailed: failure}}, event.System, id.ID{})
	if d.lastAgent != d.in.By.ID { // an agent who deletes a reply knows of it
		d.notifyAgent(d.lastAgent, id.ID{}, ReasonReplyFailed)
	}
	if d.withBot() {
		d.botFailed(conv.Handover_HANDOVER_FAILED)
		return
	}
	d.returnToWork(&conv.Reopened{})
}

func (c *core) applyReplyFailed(b *conv.ReplyFailed, at int64) {
	if r := b.Returned; r != nil {
		c.mail.failedAt, c.mail.unsent = at, withRange(c.mail.unsent, r.After, r.Upto)
	}
	if b.UnansweredSince != 0 && c.unansweredSince == 0 {
		c.unansweredSince, c.replyUntil = b.UnansweredSince, b.ReplyUntil
	}
	// A later message of the customer is unanswered by itself, and stays so if the reply is sent again.
	c.replyFailed = b.UnansweredSince != 0 && !c.lastByCustomer
}

// settleFailedReply ends the work that a failed reply has caused, when somebody sends the reply again, or decides on
// the conversation. The rest of the event is already applied.
func (c *core) settleFailedReply(body *conv.Event) {
	mail, delivery := body.GetMail(), body.GetDelivery()
	mailedAgain := mail.GetAgain() && mail.State == conv.MailState_MAIL_REQUESTED
	sentAgain := delivery.GetAttempt() > 0 && delivery.State == conv.DeliveryState_DELIVERY_PENDING
	decided := body.GetStatusSet() != nil || body.GetResolved() != nil || body.GetClosed() != nil
	switch {
	case mailedAgain, sentAgain:
		c.replyFailed, c.unansweredSince = false, 0
		if len(c.awaiting) > 0 { // somebody in copy, or the customer of a source, has written since
			c.unansweredSince = c.awaiting[0]
		}
	case decided, c.lastByCustomer, c.unansweredSince == 0:
		c.replyFailed = false
	}
}
