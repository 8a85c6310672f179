package actornode_test

import (
	"testing"
	"time"

	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/ctc"
)

func TestAGivenAddressIsConfirmedWhenTheConversationHasIt(t *testing.T) {
	centreBubble(t, 1, func(s *testCentre) {
		talk, customer := s.begin(1), ref(id.Contact, 1)
		time.Sleep(time.Second)
		s.delayBatches(talk, 2*time.Second)
		asked := time.Now()
		give := &ctc.Command{Body: &ctc.Command_Update{Update: &ctc.Update{Email: "cora@example.org"}}}
		s.must(customer, event.Customer(customer.ID), give)
		if waited := time.Since(asked); waited < 2*time.Second {
			s.t.Errorf("the answer has come after %s, before the conversation could store the address", waited)
		}
		if got := s.talk(talk).Email; got != "cora@example.org" {
			s.t.Errorf("the conversation has the address %q", got)
		}
	})
}
