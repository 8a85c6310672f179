package intake

import (
	"strings"
	"sync"
	"time"

	"github.com/emersion/go-msgauth/authres"

	"parley/channel/mail/receive"
)

// perHour is how many messages of one address are taken in an hour. Two programs that answer each other stop there.
const perHour = 30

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

// authentic reports whether the own server has confirmed the sender: by DMARC, or where the domain has no policy, by SPF or DKIM for
// the same domain. Only the newest result in the server's name counts, because senders can add older ones.
func authentic(m *receive.Mail, server string) bool {
	_, domain, _ := strings.Cut(m.From.Address, "@")
	for _, header := range m.Results {
		name, results, err := authres.Parse(header)
		if err != nil || !strings.EqualFold(name, server) {
			continue
		}
		confirmed := false
		for _, r := range results {
			switch r := r.(type) {
			case *authres.DMARCResult:
				if r.Value == authres.ResultPass || r.Value == authres.ResultFail {
					return r.Value == authres.ResultPass
				}
			case *authres.SPFResult:
				confirmed = confirmed || r.Value == authres.ResultPass && aligned(r.From, domain)
			case *authres.DKIMResult:
				confirmed = confirmed || r.Value == authres.ResultPass && (aligned(r.Domain, domain) || aligned(r.Identifier, domain))
			}
		}
		return confirmed
	}
	return false
}

// aligned reports whether a domain, or that of an address, is the sender's or contains it.
func aligned(checked, domain string) bool {
	checked = strings.ToLower(checked[strings.LastIndexByte(checked, '@')+1:])
	return strings.Contains(checked, ".") && (domain == checked || strings.HasSuffix(domain, "."+checked))
}
