package conversation

import (
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
)

// How long a customer may rate in the chat, and change their mind (F39).
const (
	rateFor   = 24 * time.Hour
	rateAgain = time.Hour
)

// RatingValidFor is how long the links and buttons of a request for a rating work.
const RatingValidFor = 14 * 24 * time.Hour

// maxPresses is how many presses of a rating's buttons are recognised when they come again.
const maxPresses = 8

// rate records the customer's rating. In the chat that is possible if the survey was shown, until
// 24 h after the end. No rating reopens the conversation.
//
// Errors: ErrScore, ErrNotAsked, ErrRatingOver.
func (d *draft) rate(c *conv.Rate) error {
	if c.ByButton {
		return d.rateOnRequest(c)
	}
	if err := d.checkRating(c); err != nil {
		return err
	}
	switch {
	case d.score > 0:
	case !d.survey:
		return ErrNotAsked
	case d.now() > d.endedAt+rateFor.Milliseconds():
		return ErrRatingOver
	}
	d.recordRating(c, event.Author{})
	return nil
}

// rateByLink records a rating from the page of a link, whose token the gateway has checked.
//
// Errors: entity.ErrForbidden, entity.ErrUnknownEntity, those of rateOnRequest.
func (d *draft) rateByLink(c *conv.Rate) error {
	switch {
	case d.in.By != event.System || !c.ByLink:
		return entity.ErrForbidden
	case d.deletedAt != 0:
		return entity.ErrUnknownEntity
	}
	return d.rateOnRequest(c)
}

// rateOnRequest records the answer to an e-mail or to buttons. The conversation may be open again,
// because many customers write their thanks before they rate. It may also have been merged since.
//
// Errors: ErrScore, ErrNotAsked, ErrRatingOver.
func (d *draft) rateOnRequest(c *conv.Rate) error {
	if c.ByLink && c.Comment == "" && c.Score == d.score { // the page does not show an earlier comment
		c = &conv.Rate{Score: c.Score, Comment: d.comment}
	}
	if err := d.checkRatingRequest(); err != nil {
		return err
	}
	if d.hasRating(c) || slices.Contains(id.ListFromBytes(d.ratingState.Presses), d.in.Key) {
		return nil
	}
	if err := d.checkRating(c); err != nil {
		return err
	}
	d.recordRating(c, event.Customer(d.contact))
	return nil
}

// checkRatingRequest checks that the links and buttons of a request work.
//
// Errors: ErrNotAsked, ErrRatingOver.
func (d *draft) checkRatingRequest() error {
	askedAt := d.ratingState.GetAskedAt()
	switch {
	case askedAt == 0:
		return ErrNotAsked
	case d.now() > askedAt+RatingValidFor.Milliseconds():
		return ErrRatingOver
	}
	return nil
}

// rateByProgram records a rating from a program's own survey. It never replaces the customer's.
//
// Errors: ErrNotAsked unless the conversation has ended, ErrNotMember, entity.ErrForbidden,
// entity.ErrClusterVersion, those of checkRating.
func (d *draft) rateByProgram(who *centre.Agent, c *conv.Rate) error {
	switch {
	case !d.in.By.IsProgram():
		return entity.ErrForbidden
	case !d.mayHandle(who):
		return ErrNotMember
	case d.env.ClusterVersion < RatingRequestSince:
		return entity.ErrClusterVersion
	case !d.ended() || d.unratable():
		return ErrNotAsked
	case d.hasRating(c):
		return nil
	case d.score > 0 && !d.ratingState.GetByProgram():
		return ErrRatingOver
	}
	if err := d.checkRating(c); err != nil {
		return err
	}
	d.recordRating(c, event.Author{})
	return nil
}

// unratable reports whether the conversation is an internal ticket, or was ended by a merge or a ban.
func (c *core) unratable() bool {
	return c.internal() || c.reason == conv.CloseReason_MERGED || c.reason == conv.CloseReason_BANNED
}

func (c *core) hasRating(r *conv.Rate) bool {
	return c.score > 0 && c.score == r.Score && c.comment == r.Comment
}

// checkRating checks a rating, and that an earlier one can still be changed.
//
// Errors: ErrScore, ErrRatingOver.
func (d *draft) checkRating(c *conv.Rate) error {
	switch {
	case c.Score < 1 || c.Score > 3 || !short(c.Comment, maxComment):
		return ErrScore
	case d.score > 0 && d.now() > d.ratedAt+rateAgain.Milliseconds():
		return ErrRatingOver
	}
	return nil
}

// recordRating emits a rating. by is zero for the sender of the input.
func (d *draft) recordRating(c *conv.Rate, by event.Author) {
	var key id.ID
	if c.ByButton {
		key = d.in.Key
	}
	rated := &conv.Rated{Score: c.Score, Comment: c.Comment}
	d.emitAs(&conv.Event{Body: &conv.Event_Rated{Rated: rated}}, by, key)
	d.answer()
}

func (c *core) applyRated(b *conv.Rated, e *event.Event, at int64) {
	if c.ratedAt == 0 {
		c.ratedAt = at
	}
	c.score, c.comment = b.Score, b.Comment
	if e.By.IsProgram() != c.ratingState.GetByProgram() {
		c.editRatingState().ByProgram = e.By.IsProgram()
	}
	if c.messaging == nil || c.ratingState.GetAskedAt() == 0 || e.Key.IsZero() {
		return
	}
	s := c.editRatingState()
	s.Presses = append(s.Presses[max(0, len(s.Presses)+1-maxPresses):], e.Key.Bytes())
}
