// Package backoff has the waits between repeated attempts. An actor must not block, so it
// takes only a Delay, and schedules its next attempt.
package backoff

import (
	"context"
	"net/http"
	"strconv"
	"time"
)

// Delay returns first, doubled for each earlier retry, but not more than most. A negative number of retries counts as 0.
func Delay[N int | int32 | uint | uint32](first, most time.Duration, retries N) time.Duration {
	if retries = max(retries, 0); first > most>>retries {
		return most
	}
	return first << retries
}

// Jitter shortens a delay by up to a half, so that those who have failed together do not come back together. random is like rand.Int64N.
func Jitter(d time.Duration, random func(int64) int64) time.Duration {
	return d - time.Duration(random(max(1, int64(d)/2)))
}

// Sleep waits for d. It returns false if ctx ends first.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

// Retry calls send until it succeeds, ctx ends, or again refuses another attempt. Attempts count
// from 1, and delay returns the wait after one.
func Retry(
	ctx context.Context, delay func(attempt int) time.Duration, send func() error,
	again func(attempt int, err error) bool,
) error {
	for attempt := 1; ; attempt++ {
		err := send()
		if err == nil || ctx.Err() != nil || !again(attempt, err) {
			return err
		}
		if !Sleep(ctx, delay(attempt)) {
			return ctx.Err()
		}
	}
}

// RetryAfter returns how long the header of that name asks to wait, in seconds or until a date (RFC 9110, 10.2.3).
// It returns 0 without the header, and for a time that has passed.
func RetryAfter(h http.Header, now time.Time) time.Duration {
	value := h.Get("Retry-After")
	if value == "" {
		return 0
	}
	if seconds, err := strconv.ParseUint(value, 10, 32); err == nil {
		return time.Duration(seconds) * time.Second
	}
	if at, err := http.ParseTime(value); err == nil {
		return max(0, at.Sub(now))
	}
	return 0
}
