package conversation

import (
	"cmp"

	"parley/engine/centre"
	"parley/engine/channel"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// This file contains the steps of a request for a rating (F39). It is planned, checked against the
// customer's other requests, and then made by e-mail or with buttons.

// RatingRequestSince is the cluster version that brings requests for ratings.
const RatingRequestSince = ratingRequestSince

// settleRating plans the request of a conversation that was resolved, and cancels one that is no
// longer wanted. It runs after each decision.
func (d *draft) settleRating() {
	if d.ratingState.GetPending() != nil {
		d.cancelRating(d.ratingCancelReason())
	}
	if d.finished && d.env.ClusterVersion >= RatingRequestSince {
		d.planRating()
	}
}

func (d *draft) planRating() {
	inbox := d.env.Config.Inbox(d.inbox)
	if d.ratingCancelReason() != "" || d.unratable() {
		return
	}
	if inbox.GetRatingIntervalInChat() && d.inChat() && d.survey {
		d.noteRatingAsked()
	}
	switch {
	case !d.requestsRating():
		if d.offersSurvey() && d.surveyTooSoon() {
			d.emitRatingRequest(conv.RatingRequest_SKIPPED, RatingAskedRecently, 0)
		}
	case d.messaging != nil: // the reply window is running out
		d.ratingDue()
	default:
		d.planRatingMail()
	}
}

func (d *draft) planRatingMail() {
	reason := d.ratingSkipReason()
	if reason != "" {
		d.emitRatingRequest(conv.RatingRequest_SKIPPED, reason, 0)
		return
	}
	delay := d.env.Config.Inbox(d.inbox).RatingDelay()
	d.emitRatingRequest(conv.RatingRequest_PLANNED, "", d.after(delay))
}

// ratingDeadline is when a planned request is due. The request waits for the e-mails with replies,
// so that it neither precedes one nor follows one that has failed.
func (c *core) ratingDeadline() int64 {
	if c.mail.sending || c.mail.due != 0 {
		return 0
	}
	return c.ratingState.GetPending().GetUntil()
}

// renewRatingDeadline corrects a request that was planned while the clock was ahead.
func (d *draft) renewRatingDeadline() {
	if d.env.TooFar(d.ratingDeadline(), centre.MaxRatingDelay) {
		d.planRatingMail()
	}
}

// ratingDue lets the customer's record decide, which knows the requests of other conversations.
func (d *draft) ratingDue() {
	reason := cmp.Or(d.ratingCancelReason(), d.ratingSkipReason())
	if reason == "" && !d.ratingState.GetFailed() && d.withinRatingInterval(d.ratingState.GetAskedAt()) {
		reason = RatingAskedRecently
	}
	if reason != "" {
		d.emitRatingRequest(conv.RatingRequest_SKIPPED, reason, 0)
		return
	}
	d.emitRatingRequest(conv.RatingRequest_CHECKING, "", 0)
	claim := &ctc.ClaimRating{IntervalMs: d.env.Config.Inbox(d.inbox).RatingInterval().Milliseconds()}
	record := cmp.Or(idOf(d.record.GetContact()), d.contact)
	d.send(id.Contact, record, &ctc.Command{Body: &ctc.Command_ClaimRating{ClaimRating: claim}})
}

// ratingClaimed handles the answer of the customer's record.
func (d *draft) ratingClaimed(a *entity.Answered) {
	if d.ratingState.GetPending().GetState() != conv.RatingRequest_CHECKING {
		return // it was cancelled meanwhile
	}
	var reason string
	switch a.Code {
	case "":
		reason = d.ratingSkipReason()
	case RatingAskedRecently:
		reason = RatingAskedRecently
	default:
		reason = "unavailable"
	}
	if reason != "" {
		d.emitRatingRequest(conv.RatingRequest_SKIPPED, reason, 0)
		return
	}
	d.actor = event.System
	d.emitRatingRequest(conv.RatingRequest_ASKED, "", d.after(RatingValidFor))
	if d.messaging != nil {
		d.emit(&conv.Event{Body: &conv.Event_Posted{Posted: d.ratingQuestion()}})
		return
	}
	d.requestMail(&conv.Mail{Kind: conv.MailKind_RATING, To: d.email, Upto: d.pub}, d.env.Self.ID)
}

// noteRatingAsked tells the contact that the chat has asked for a rating.
func (d *draft) noteRatingAsked() {
	asked := &ctc.RatingAsked{Conversation: d.env.Self.ID.Bytes(), At: d.now()}
	d.send(id.Contact, d.contact, &ctc.Command{Body: &ctc.Command_NoteRating{NoteRating: asked}})
}

// cancelRating cancels a request that has not been made yet, unless the reason is empty. A ban
// also ends the links and buttons of one that has been made.
func (d *draft) cancelRating(reason string) {
	withdrawn := reason == RatingBanned && d.checkRatingRequest() == nil
	if withdrawn || reason != "" && d.ratingState.GetPending() != nil {
		d.emitRatingRequest(conv.RatingRequest_CANCELLED, reason, 0)
	}
}

// ratingFailed records that the last request has not reached the customer.
func (d *draft) ratingFailed() {
	if d.ratingState.GetAskedAt() != 0 && !d.ratingState.Failed && d.score == 0 {
		d.emitRatingRequest(conv.RatingRequest_FAILED, cmp.Or(d.ratingCancelReason(), ratingUndelivered), 0)
	}
}

func (d *draft) emitRatingRequest(state conv.RatingRequest_State, reason string, until int64) {
	via := d.channel
	if d.messaging == nil && d.ticket() {
		via = channel.Email.ID
	}
	r := &conv.RatingRequest{State: state, Via: cmp.Or(channel.Name(via), "web"), Reason: reason, Until: until}
	d.emitAs(&conv.Event{Body: &conv.Event_RatingRequest{RatingRequest: r}}, event.System, id.ID{})
}

func (c *core) applyRatingRequest(b *conv.RatingRequest, at int64) {
	s := c.editRatingState()
	switch b.State {
	case conv.RatingRequest_PLANNED, conv.RatingRequest_CHECKING:
		s.Pending = b
	case conv.RatingRequest_ASKED:
		s.Pending, s.AskedAt, s.Failed = nil, at, false
	case conv.RatingRequest_FAILED:
		s.Failed = true
	default:
		s.Pending = nil
	}
	if b.State == conv.RatingRequest_CANCELLED && b.Reason == RatingBanned {
		s.AskedAt = 0
	}
}

// editRatingState replaces the state by a copy that the caller may change. Views share the old one.
func (c *core) editRatingState() *conv.RatingState {
	if c.ratingState == nil {
		c.ratingState = &conv.RatingState{}
	} else {
		c.ratingState = event.Clone(c.ratingState)
	}
	return c.ratingState
}
