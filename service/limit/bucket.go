// Package limit contains rate limits.
package limit

import "time"

// Bucket is a token bucket. The zero value is full.
type Bucket struct {
	spent float64
	at    time.Time
}

// Take removes a token. Tokens are added at the given rate per second, up to burst. If there is no token, Take returns the time
// until the next one.
func (b *Bucket) Take(now time.Time, rate float64, burst int) (wait time.Duration, ok bool) {
	return b.spend(1, now, rate, burst)
}

func (b *Bucket) spend(tokens float64, now time.Time, rate float64, burst int) (wait time.Duration, ok bool) {
	b.refill(now, rate)
	if b.spent+tokens > float64(burst) {
		return time.Duration((b.spent + tokens - float64(burst)) / rate * float64(time.Second)), false
	}
	b.spent += tokens
	return 0, true
}

// borrow removes tokens, also if the bucket does not have them.
func (b *Bucket) borrow(tokens float64, now time.Time, rate float64) {
	b.refill(now, rate)
	b.spent += tokens
}

func (b *Bucket) refill(now time.Time, rate float64) {
	if !b.at.IsZero() {
		b.spent = max(0, b.spent-now.Sub(b.at).Seconds()*rate)
	}
	b.at = now
}
