package centre

import (
	"time"

	"parley/engine/template"
)

const (
	defaultRatingDelay    = hour
	defaultRatingInterval = 7 * day
	maxRatingDelay        = 14 * day
)

// MaxRatingDelay is the longest time between resolving a ticket and asking for a rating.
const MaxRatingDelay = time.Duration(maxRatingDelay) * time.Millisecond

// RatingDelay returns how long after a ticket is resolved its customer is asked for a rating.
func (i *Inbox) RatingDelay() time.Duration {
	if i.GetRatingDelayMs() == Immediately {
		return 0
	}
	return or(i.GetRatingDelayMs(), defaultRatingDelay)
}

// RatingInterval returns the period in which a customer is asked at most once. 0 means no limit.
func (i *Inbox) RatingInterval() time.Duration {
	if i.GetRatingIntervalMs() == Off {
		return 0
	}
	return or(i.GetRatingIntervalMs(), defaultRatingInterval)
}

// automaticText reports whether s is not blank and has only known variables.
func automaticText(s string) bool { return notBlank(s) && template.Unknown(s) == "" }
