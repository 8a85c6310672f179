package conversation

import (
	"parley/engine/channel"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
)

// This file decides who is asked for a rating (F39).

// Why a customer is not asked. protocol.RatingRequestBody lists all reasons.
const (
	RatingAskedRecently = "asked_recently"
	RatingBanned        = "banned"

	ratingReopened    = "reopened"
	ratingUndelivered = "undelivered"
	ratingAutomatic   = "automatic_sender"
	ratingUnconfirmed = "unconfirmed_sender"
)

// replied reports whether an agent, a program or the bot of the conversation has written.
func (c *core) replied() bool {
	return c.answered || (c.withBot() || c.endedWithBot()) && c.bot.Wrote
}

// offersSurvey reports whether the chat has a form for a rating: the inbox has ratings, somebody
// has replied, and there is no rating yet (F22).
func (d *draft) offersSurvey() bool {
	enabled := d.env.Config.Inbox(d.inbox).GetRating()
	return enabled && d.replied() && d.score == 0 && !d.muted && d.messaging == nil
}

// surveyTooSoon reports whether the inbox's interval keeps the chat from asking. The form appears
// with the resolution and cannot wait for the contact, so this uses what was known at the start.
func (d *draft) surveyTooSoon() bool {
	limited := d.env.Config.Inbox(d.inbox).GetRatingIntervalInChat() && d.inChat()
	return limited && d.withinRatingInterval(d.ratingState.GetCustomerAskedAt())
}

func (d *draft) withinRatingInterval(askedAt int64) bool {
	interval := d.env.Config.Inbox(d.inbox).RatingInterval().Milliseconds()
	return askedAt != 0 && interval != 0 && d.now() < askedAt+interval && !d.env.TooFar(askedAt, 0)
}

// requestsRating reports whether the inbox asks for ratings in the way that replies are sent.
func (d *draft) requestsRating() bool {
	inbox := d.env.Config.Inbox(d.inbox)
	if d.messaging != nil {
		return inbox.GetRatingInMessengers()
	}
	return d.ticket() && inbox.GetRatingByEmail()
}

// ratingCancelReason returns why the conversation needs no request, or "".
func (c *core) ratingCancelReason() string {
	switch {
	case c.deletedAt != 0:
		return "deleted"
	case c.reason == conv.CloseReason_MERGED:
		return "merged"
	case c.reason == conv.CloseReason_BANNED:
		return RatingBanned
	case !c.ended():
		return ratingReopened
	case c.muted:
		return "muted"
	case c.score > 0:
		return "rated"
	}
	return ""
}

// ratingSkipReason returns why the customer cannot be asked, or "".
func (d *draft) ratingSkipReason() string {
	switch {
	case !d.requestsRating():
		return "turned_off"
	case !d.replied():
		return "no_reply"
	case d.messaging != nil:
		return d.buttonsSkipReason()
	case d.email == "":
		return "no_address"
	case spelling.NoReply(d.email) || d.env.Config.OwnsAddress(d.email):
		return ratingAutomatic
	case d.ratingState.GetExcluded() != "":
		return d.ratingState.Excluded
	case !d.sendsMail():
		return "mail_off"
	case d.mail.failed || d.mail.failedAt != 0:
		return ratingUndelivered
	}
	return ""
}

// firstRatingState returns what the start of a conversation tells about its rating, or nil.
func (d *draft) firstRatingState(c *conv.Start) *conv.RatingState {
	var excluded string
	switch {
	case c.Message.Automatic:
		excluded = ratingAutomatic
	case c.Message.Doubt == conv.DoubtForged:
		excluded = ratingUnconfirmed
	}
	if excluded == "" && c.RatingAskedAt == 0 || d.env.ClusterVersion < RatingRequestSince {
		return nil
	}
	return &conv.RatingState{Excluded: excluded, CustomerAskedAt: c.RatingAskedAt}
}

// applyRatingFacts takes from a customer's message what a later request depends on.
func (c *core) applyRatingFacts(b *conv.Posted) {
	if b.DetectedLanguage != "" {
		c.editRatingState().Language = b.DetectedLanguage
	}
	if c.ratingState.GetExcluded() != ratingUnconfirmed {
		return
	}
	// Only the first part of an e-mail has its Message-ID and the doubt.
	if channel.Of(b.Via).ProvesAddress && b.MailId != "" && b.Doubt == "" && !b.People.GetInCopy() {
		c.editRatingState().Excluded = ""
	}
}
