package limit

import (
	"sync"
	"time"

	"parley/engine/id"
)

// maxNames is the maximum number of names in Buckets. Names whose bucket is full are removed first.
const maxNames = 10_000

// Buckets are token buckets by name, for example by address or by caller.
type Buckets[K comparable] struct {
	Rate  float64 // tokens per second
	Burst int
	mu    struct {
		sync.Mutex
		of map[K]*Pace
	}
}

// Take removes a token from the bucket of a name.
func (b *Buckets[K]) Take(name K, now time.Time) (wait time.Duration, ok bool) {
	return b.TakeWith(name, now, b.Rate, b.Burst)
}

// TakeWith is like Take with another limit than that of the buckets.
func (b *Buckets[K]) TakeWith(name K, now time.Time, rate float64, burst int) (wait time.Duration, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.one(name, now).bucket.Take(now, rate, burst)
}

// TakeFor is like Take for a command with a key. A repeated command counts only once, as in Pace.
func (b *Buckets[K]) TakeFor(name K, key id.ID, now time.Time) (wait time.Duration, ok bool) {
	return b.TakeAt(name, key, now, b.Rate, b.Burst)
}

// TakeAt is like TakeFor with another limit than that of the buckets.
func (b *Buckets[K]) TakeAt(name K, key id.ID, now time.Time, rate float64, burst int) (wait time.Duration, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.one(name, now).Take(key, now, rate, burst)
}

// GiveBack returns the token that TakeFor has removed for a command that had no effect.
func (b *Buckets[K]) GiveBack(name K, key id.ID) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if p := b.mu.of[name]; p != nil {
		p.GiveBack(key)
	}
}

// Reserve is like TakeAt for a command that costs several tokens, and nothing when it is repeated.
// cancel returns the tokens if the command had no effect.
func (b *Buckets[K]) Reserve(
	name K, tokens int, key id.ID, now time.Time, rate float64, burst int,
) (cancel func(), ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	p := b.one(name, now)
	if p.remembers(key) {
		return func() {}, true
	}
	_, ok = p.takeNew(tokens, key, now, rate, burst)
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		p.giveBack(tokens, key)
	}, ok
}

// one returns the Pace of a name. It creates one if necessary.
func (b *Buckets[K]) one(name K, now time.Time) *Pace {
	p := b.mu.of[name]
	if p == nil {
		b.room(now)
		p = &Pace{}
		b.mu.of[name] = p
	}
	return p
}

// room removes names if there are too many.
func (b *Buckets[K]) room(now time.Time) {
	if b.mu.of == nil {
		b.mu.of = map[K]*Pace{}
	}
	if len(b.mu.of) < maxNames {
		return
	}
	full := time.Duration(float64(b.Burst) / b.Rate * float64(time.Second))
	for k, one := range b.mu.of {
		if now.Sub(one.bucket.at) > full {
			delete(b.mu.of, k)
		}
	}
	if len(b.mu.of) >= maxNames {
		clear(b.mu.of) // too many names are active: reset all limits instead of refusing everybody
	}
}
