package apitest_test

import (
	"testing"
	"time"

	"parley/gateway/protocol"
)

func TestPeopleSignInAndEraseOnAFullDisk(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		customer, conv := h.talk()
		h.talk()
		h.full.Store(true)
		h.pass(2 * time.Second) // the free space is read once a second
		if code := codeOf(customer.call("send", protocol.Send{Conv: conv, Text: "Is there room?"})); code != protocol.DiskFull {
			h.t.Fatalf("a message gets %q", code)
		}
		done[protocol.Empty](h.agent(2), "set_password", protocol.SetPassword{Password: goodPassword})
		ines := h.page(must[protocol.TokenOK](h.t, h.rest("login", protocol.Login{Login: "ines", Password: goodPassword}, "", "")).Token)
		rows := done[protocol.ListOK](ines, "list", protocol.List{}).Rows
		done[protocol.Empty](ines, "erase", protocol.Erase{Conv: rows[0].Conv})
		done[protocol.Empty](ines, "erase", protocol.Erase{Contact: rows[1].Contact})
		h.pass(30 * time.Second)
		if got := done[protocol.ErasuresOK](ines, "erasures", protocol.Empty{}).Erasures; len(got) != 2 || !got[0].Done || !got[1].Done {
			h.t.Errorf("the erasures are %+v", got)
		}
	})
}
