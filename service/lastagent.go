package service

import (
	"context"
	"slices"
	"time"

	"parley/engine/id"
)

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
