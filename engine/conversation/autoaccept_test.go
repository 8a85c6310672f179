package conversation_test

import (
	"testing"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/conv"
)

func TestAutoAcceptAssignsWithTheOffer(t *testing.T) {
	k := begun(t, centre.Style_LIVE)
	k.cfg.Queues[support].AutoAccept = true
	k.do(fromAgent, offer(r1, ana, 1))
	k.expect(t, []string{"Offered", "Assigned"}, []string{"agent.Confirm", "queue.Remove 1 ASSIGNED"})
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
	k.do(fromAgent, offer(r1, ana, 1))
	k.expect(t, nil, nil)
	if _, err := k.try(fromAgent, offer(r2, bo, 1)); err == nil {
		t.Error("a second agent got it")
	}
}

// Otherwise a conversation would move from one absent agent to the next.
func TestAutoAcceptTakesNoConversationFromItsOwner(t *testing.T) {
	k, n := unanswered(t)
	k.cfg.Queues[support].AutoAccept = true
	k.do(fromAgent, offer(r2, bo, n))
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, ana)
	k.do(event.Agent(bo), accept(r2))
	k.is(t, conv.Status_OPEN, conv.Route_ASSIGNED, bo)
}
