package gateway_test

import (
	"testing"
	"testing/synctest"

	"parley/gateway/protocol"
	"parley/service"
)

func TestACardHasEveryConversationWithTheSameAddress(t *testing.T) {
	withLists(t, func(r *rig) {
		supervisor := r.as(service.Supervisor)
		start := func(customer string) protocol.OfConv {
			ok := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "Hello", Name: "Anna", Email: "anna@example.org"}))
			synctest.Wait()
			return protocol.OfConv{Conv: ok.Conv}
		}
		for range 2 {
			must[protocol.Empty](t, r.call(visitor(1), "end", start(visitor(1))))
			synctest.Wait()
		}
		contact := must[protocol.RowOK](t, r.call(supervisor, "view", start(visitor(2)))).Row.Contact
		card := must[protocol.CardOK](t, r.call(supervisor, "card", protocol.OfContact{Contact: contact}))
		if len(card.MaybeSame) != 2 {
			t.Errorf("%d conversations with the same address, want 2", len(card.MaybeSame))
		}
	})
}
