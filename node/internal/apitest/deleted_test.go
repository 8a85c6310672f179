package apitest_test

import (
	"testing"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// Pages that show a deleted conversation are told that it is hidden, the customer's too, and the next hello does not name it.
func TestADeletedConversationLeavesOpenPages(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, ines, anna, conv := answered(h)
		done[protocol.Empty](ines.wsClient, "delete", protocol.OfConv{Conv: conv})
		for _, page := range []*wsClient{marta.wsClient, anna.wsClient} {
			page.until(func(f frame) bool { return f.Ev == "closed" && f.Conv == conv })
			page.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
		}
		again, _, err := h.dial("")
		h.ok(err)
		hello := done[protocol.HelloOK](again, "hello", protocol.Hello{Role: "customer", Inbox: id.Format(id.Inbox, demo.OpenInbox), Secret: gatewaytest.Secret(200)})
		if len(hello.Conversations) > 0 {
			t.Errorf("the customer still has %+v", hello.Conversations)
		}
	})
}

// So are pages that show an erased one, and the supervisor's own.
func TestAnErasedConversationLeavesOpenPages(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		marta, ines, anna, conv := answered(h)
		done[protocol.Empty](ines.wsClient, "delete", protocol.OfConv{Conv: conv})
		anna.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
		done[protocol.RowOK](ines.wsClient, "open", protocol.OfConv{Conv: conv})
		done[protocol.Empty](ines.wsClient, "erase", protocol.OfConv{Conv: conv})
		ines.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
		marta.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv })
	})
}

func TestPagesAreToldWhetherAHiddenConversationIsErased(t *testing.T) {
	for cmd, want := range map[string]string{"delete": `{}`, "erase": `{"erased":true}`} {
		t.Run(cmd, func(t *testing.T) {
			inCentre(t, func(h *testCentre) {
				marta, ines, anna, conv := answered(h)
				done[protocol.Empty](ines.wsClient, cmd, protocol.OfConv{Conv: conv})
				for _, page := range []*wsClient{marta.wsClient, anna.wsClient} {
					page.until(func(f frame) bool { return f.Ev == "hidden" && f.Conv == conv && string(f.Body) == want })
				}
			})
		})
	}
}
