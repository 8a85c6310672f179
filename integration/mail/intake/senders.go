package intake

import (
	"fmt"
	"sync"
	"time"

	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
)

// perHour is how many messages of one address are taken in an hour. Two programs that answer each other stop there.
const perHour = 30

// limitRate counts the message under a name of its sender. Errors: *aside.
func (t *taken) limitRate(name string) error {
	unconfirmed := t.doubt == conv.DoubtForged
	if unconfirmed {
		name = "unconfirmed " + name // so that nobody else can use up what the sender may send
	}
	if t.byHand || t.accepted && !unconfirmed || t.senders.allow(name, t.content, t.Now()) {
		return nil
	}
	detail := fmt.Sprintf("more than %d messages of one sender in an hour", perHour)
	return &aside{reason: asd.Reason_RATE_LIMITED, detail: detail}
}

// senders counts messages by address.
type senders struct {
	mu   sync.Mutex
	seen map[string]map[[32]byte]time.Time // by key, so that a repetition does not count
}

func (s *senders) allow(address string, key [32]byte, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seen == nil {
		s.seen = map[string]map[[32]byte]time.Time{}
	}
	for a, keys := range s.seen {
		for k, at := range keys {
			if now.Sub(at) >= time.Hour {
				delete(keys, k)
			}
		}
		if len(keys) == 0 {
			delete(s.seen, a)
		}
	}
	keys := s.seen[address]
	if _, again := keys[key]; again {
		return true
	}
	if len(keys) >= perHour {
		return false
	}
	if keys == nil {
		keys = map[[32]byte]time.Time{}
		s.seen[address] = keys
	}
	keys[key] = now
	return true
}
