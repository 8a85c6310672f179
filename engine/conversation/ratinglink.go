package conversation

import (
	"time"

	"parley/engine/msg/conv"
)

// The page of a rating link asks these questions first, so that nobody writes a comment in vain.

// TakesRatingLink reports whether the link of a rating e-mail still leads to a conversation.
func TakesRatingLink(v *conv.View) bool {
	return v.RatingState.GetAskedAt() != 0 && v.DeletedAt == 0 && v.ErasedAt == 0
}

// RatingFinal reports whether a conversation has a rating that can no longer be changed.
func RatingFinal(v *conv.View, now time.Time) bool {
	return v.Score > 0 && now.UnixMilli() > v.RatedAt+rateAgain.Milliseconds()
}
