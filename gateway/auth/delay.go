package auth

import (
	"strings"
	"sync"
	"time"

	"parley/engine/spelling"
	"parley/internal/backoff"
)

// After a number of consecutive failures, each further one doubles the delay, from firstDelay to longestDelay. Nobody is locked
// out permanently. Failures are counted by account and network together: if they were counted by account alone, anybody on the
// internet could prevent an agent from signing in. A network has more attempts, because all agents of an office may share its
// address.
const (
	accountTries = 3
	networkTries = 30
	firstDelay   = time.Second
	longestDelay = 30 * time.Second
	forgetAfter  = 15 * time.Minute
	maxDelays    = 10_000
)

// delays counts failures in a row by name: an account in a network, or a network.
type delays struct {
	free int // failures without a wait
	mu   struct {
		sync.Mutex
		of map[string]failures
	}
}

type failures struct {
	n    int
	last time.Time
}

func newDelays(free int) *delays {
	d := &delays{free: free}
	d.mu.of = map[string]failures{}
	return d
}

// maxName is how many bytes of a name are kept. No login name is longer, so invented names cannot use more memory.
const maxName = 256

func fold(name string) string {
	name = spelling.Login(name)
	return strings.Clone(name[:min(len(name), maxName)])
}

// wait returns how long the name must wait for its next attempt.
func (d *delays) wait(name string, now time.Time) time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	f := d.mu.of[fold(name)]
	if f.n < d.free || name == "" {
		return 0
	}
	delay := backoff.Delay(firstDelay, longestDelay, f.n-d.free)
	return max(0, f.last.Add(delay).Sub(now))
}

// failed counts a failure. If there are too many names, the oldest are removed, and if that is not enough, all.
func (d *delays) failed(name string, now time.Time) {
	if name == "" {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.mu.of) >= maxDelays {
		for k, f := range d.mu.of {
			if now.Sub(f.last) > forgetAfter {
				delete(d.mu.of, k)
			}
		}
		if len(d.mu.of) >= maxDelays {
			clear(d.mu.of)
		}
	}
	f := d.mu.of[fold(name)]
	if now.Sub(f.last) > forgetAfter {
		f.n = 0
	}
	d.mu.of[fold(name)] = failures{f.n + 1, now}
}

func (d *delays) forget(name string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.mu.of, fold(name))
}
