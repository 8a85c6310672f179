package service

import (
	"net/netip"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/limit"
)

// MayStart limits how many conversations begin from an address, and in an inbox. by has the limits of addresses where the inbox has none.
func (e *Env) MayStart(by *limit.Buckets[netip.Addr], address netip.Addr, inbox, key id.ID) *protocol.Error {
	b := e.Backend.Config().Inbox(inbox)
	rate, burst := by.Rate, by.Burst
	if n := int(b.GetAddressStarts()); n > 0 {
		rate, burst = aMinute(n)
	}
	if wait, ok := by.TakeAt(address, key, e.Now(), rate, burst); !ok {
		return TooManyStarts(wait)
	}
	if n := int(b.GetInboxStarts()); n > 0 {
		rate, burst = aMinute(n)
		if wait, ok := e.InboxStarts.TakeAt(inbox, key, e.Now(), rate, burst); !ok {
			return TooManyStarts(wait)
		}
	}
	return nil
}

func aMinute(n int) (rate float64, burst int) { return float64(n) / time.Minute.Seconds(), n }

// TooManyStarts returns the refusal of a conversation that may begin after wait.
func TooManyStarts(wait time.Duration) *protocol.Error {
	return protocol.NewError(protocol.RateLimited).After(wait).Say("Too many conversations were started in a short time. Wait a moment, or continue in an open one.")
}
