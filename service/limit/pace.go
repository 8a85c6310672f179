package limit

import (
	"slices"
	"time"

	"parley/engine/id"
)

// Pace is a Bucket for commands with keys. A command that is repeated until it is answered counts only once. The zero value is
// full.
type Pace struct {
	bucket Bucket
	let    []id.ID // accepted keys, the newest last
}

// maxLet is the number of keys that are remembered. It is larger than the number of unanswered commands of a caller. A command
// with an older key counts again.
const maxLet = 16

// again is the cost of a repeated command. It does not affect clients that wait between repeats as required, but it limits
// clients that repeat a command many times at once.
const again = 0.1

// Take is like Bucket.Take for the command with the given key.
func (p *Pace) Take(key id.ID, now time.Time, rate float64, burst int) (wait time.Duration, ok bool) {
	if p.remembers(key) {
		return p.bucket.spend(again, now, rate, burst)
	}
	return p.takeNew(1, key, now, rate, burst)
}

func (p *Pace) remembers(key id.ID) bool { return slices.Contains(p.let, key) }

func (p *Pace) takeNew(tokens int, key id.ID, now time.Time, rate float64, burst int) (wait time.Duration, ok bool) {
	wait, ok = p.bucket.spend(float64(tokens), now, rate, burst)
	if ok {
		if len(p.let) == maxLet {
			p.let = slices.Delete(p.let, 0, 1)
		}
		p.let = append(p.let, key)
	}
	return wait, ok
}

// GiveBack returns the token of a command that had no effect.
func (p *Pace) GiveBack(key id.ID) { p.giveBack(1, key) }

func (p *Pace) giveBack(tokens int, key id.ID) {
	if i := slices.Index(p.let, key); i >= 0 {
		p.let = slices.Delete(p.let, i, i+1)
		p.bucket.spent = max(0, p.bucket.spent-float64(tokens))
	}
}
