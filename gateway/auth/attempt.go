package auth

import (
	"fmt"
	"io"
	"sync"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
)

// redeemAgain is how long an attempt to redeem a link is remembered, for a user who clicks the link again. maxAttempts is how
// many attempts are remembered.
const (
	redeemAgain = 30 * time.Second
	maxAttempts = 1000
)

// attempt is one command that redeems a link. A repeat with the same key and token hash gets the same answer.
type attempt struct {
	key   id.ID
	token string
	hash  []byte // of the token
	from  string // network of the first request
	began time.Time
}

// attempts are the attempts whose outcome is unknown, by the hash of their link. They are kept in memory only: after a restart,
// or on another node, the link counts as used and the user asks for another one.
type attempts struct {
	mu struct {
		sync.Mutex
		of map[string]attempt
	}
}

func newAttempts() *attempts {
	t := &attempts{}
	t.mu.of = map[string]attempt{}
	return t
}

// begin returns the present attempt for a link, or a new one from fresh.
func (t *attempts) begin(link []byte, now time.Time, fresh func() (attempt, error)) (attempt, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if old, ok := t.mu.of[string(link)]; ok && now.Sub(old.began) < redeemAgain {
		return old, nil
	}
	n, err := fresh()
	if err != nil {
		return attempt{}, err
	}
	t.forget(now)
	t.mu.of[string(link)] = n
	return n, nil
}

// forget removes attempts that are too old, or too many. Called with the lock held.
func (t *attempts) forget(now time.Time) {
	if len(t.mu.of) < maxAttempts {
		return
	}
	for link, old := range t.mu.of {
		if now.Sub(old.began) >= redeemAgain {
			delete(t.mu.of, link)
		}
	}
	if len(t.mu.of) >= maxAttempts {
		clear(t.mu.of)
	}
}

// end removes an attempt whose outcome is known.
func (t *attempts) end(link []byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.mu.of, string(link))
}

// attempt makes a new one for an agent.
func (a *Auth) attempt(conf *centre.Agent, from string) (attempt, error) {
	now := a.Now()
	var r [10]byte
	if _, err := io.ReadFull(a.Rand, r[:]); err != nil {
		return attempt{}, fmt.Errorf("auth: no randomness: %w", err)
	}
	token, hash, err := a.token(conf)
	return attempt{key: id.V7(now, r), token: token, hash: hash, from: from, began: now}, err
}
