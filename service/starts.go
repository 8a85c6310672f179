package service

import (
	"net/netip"
	"time"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/limit"
)

// mayStart limits how many conversations a browser begins.
func (x *Exec) mayStart() *protocol.Error {
	if x.inbound != nil || x.Caller.Address.IsLoopback() || x.Starts.Rate == 0 {
		return nil
	}
	rate, burst := x.Starts.Rate, x.Starts.Burst
	if n := int(x.Backend.Config().Inbox(x.Caller.Inbox).GetVisitorStarts()); n > 0 {
		rate, burst = float64(n)/time.Hour.Seconds(), max(1, n/2)
	}
	if wait, ok := x.Starts.TakeAt(x.Caller.Device, x.Key, x.Now(), rate, burst); !ok {
		return tooManyStarts(wait)
	}
	return nil
}

// uncounted returns what mayStart has counted if no conversation begins, such as for a form with a missing field. instead returns the
// command that follows a refusal, or nil.
func (x *Exec) uncounted(instead func(*actors.Answer) event.Message) func(*actors.Answer) event.Message {
	return func(refused *actors.Answer) event.Message {
		next := instead(refused)
		if next == nil {
			x.Starts.GiveBack(x.Caller.Device, x.Key)
		}
		return next
	}
}

// MayStart limits how many conversations begin from an address, and in an inbox. by has the limits of addresses where the inbox has none.
func (e *Env) MayStart(by *limit.Buckets[netip.Addr], address netip.Addr, inbox, key id.ID) *protocol.Error {
	b := e.Backend.Config().Inbox(inbox)
	rate, burst := by.Rate, by.Burst
	if n := int(b.GetAddressStarts()); n > 0 {
		rate, burst = aMinute(n)
	}
	if wait, ok := by.TakeAt(address, key, e.Now(), rate, burst); !ok {
		return tooManyStarts(wait)
	}
	if n := int(b.GetInboxStarts()); n > 0 {
		rate, burst = aMinute(n)
		if wait, ok := e.InboxStarts.TakeAt(inbox, key, e.Now(), rate, burst); !ok {
			return tooManyStarts(wait)
		}
	}
	return nil
}

func aMinute(n int) (rate float64, burst int) { return float64(n) / time.Minute.Seconds(), n }

func tooManyStarts(wait time.Duration) *protocol.Error {
	return protocol.NewError(protocol.RateLimited).After(wait).Say("Too many conversations were started in a short time. Wait a moment, or continue in an open one.")
}

// Starts reports whether a command may begin a conversation.
func (c *Command) Starts() bool { return c.Name == "start" || c.Name == "ticket" }
