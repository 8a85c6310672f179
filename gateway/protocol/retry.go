package protocol

import (
	"net/http"
	"time"

	"parley/internal/backoff"
)

// RetryAfter reads Retry-After, which is a number of seconds or a date (RFC 9110, 10.2.3). 0 stands for none, and for what has passed.
func RetryAfter(h http.Header, now time.Time) time.Duration { return backoff.RetryAfter(h, now) }
