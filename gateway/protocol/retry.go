package protocol

import (
	"net/http"
	"strconv"
	"time"

	"parley/internal/backoff"
)

// RetryAfter reads Retry-After, which is a number of seconds or a date (RFC 9110, 10.2.3). 0 stands for none, and for what has passed.
func RetryAfter(h http.Header, now time.Time) time.Duration { return backoff.RetryAfter(h, now) }

// SetRetryAfter writes Retry-After in seconds, rounded up, if the error has a time for a retry.
func SetRetryAfter(h http.Header, err *Error) {
	if err.RetryAfterMS > 0 {
		h.Set("Retry-After", strconv.FormatInt((err.RetryAfterMS+999)/1000, 10))
	}
}
