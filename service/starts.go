package service

import (
	"context"
	"net/netip"
	"slices"
	"time"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/limit"
)

// MayStart limits how many conversations begin from an address, and in an inbox. by has the limits of addresses where the inbox has none.
func (e *Env) MayStart(by *limit.Buckets[netip.Addr], address netip.Addr, inbox, key id.ID) *protocol.Error {
	b := e.Backend.Config().Inbox(inbox)
	if b.HasLoadTest() {
		return nil
	}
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

// Bounds of the search for a customer's last agent. A customer who starts a conversation must not wait for it.
const (
	lastAgentAmong  = 3 // conversations; the newest ones may have ended without an agent
	lastAgentWithin = 500 * time.Millisecond
)

// LastAgent returns the agent who had the calling customer's previous conversation (F64). It is nil if there is none, if that cannot be read,
// or if no queue asks for it. The contact does not store the agent, because that would cost an entry in the log for each assignment.
func (x *Exec) LastAgent(ctx context.Context) []byte {
	if !x.Backend.Config().AsksLastAgent() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, lastAgentWithin)
	defer cancel()
	card, _ := x.LoadRecord(ctx, x.Caller.Own())
	lines := card.GetConversations()
	for _, l := range slices.Backward(lines[max(0, len(lines)-lastAgentAmong):]) {
		if v, err := x.LoadConversation(ctx, id.FromBytes(l.Conversation)); err == nil && len(v.LastAgent) > 0 {
			return v.LastAgent
		}
	}
	return nil
}
