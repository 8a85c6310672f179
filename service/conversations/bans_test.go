package conversations_test

import (
	"testing"

	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

func TestBansThatAreRefused(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		agent, other := h.Agent(0), h.Agent(1)
		_, conv := h.Talk()
		Do[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		contact := Do[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row.Contact
		for _, c := range []struct {
			name string
			by   *Client
			protocol.PutBan
			code string
		}{
			{"one's own address", agent, protocol.PutBan{Range: "192.0.2.0/24"}, protocol.OwnAddress},
			{"the customer's address, which is one's own", agent, protocol.PutBan{Range: "last"}, protocol.OwnAddress},
			{"everybody", agent, protocol.PutBan{Range: "0.0.0.0/0"}, protocol.Invalid},
			{"no range", agent, protocol.PutBan{Range: "somewhere"}, protocol.Invalid},
			{"the past", agent, protocol.PutBan{Until: 1}, protocol.Invalid},
			{"a customer of somebody else", other, protocol.PutBan{}, "not_owner"},
		} {
			c.PutBan.Contact, c.PutBan.Reason = contact, "spam"
			if f := c.by.Call("ban", c.PutBan); f.Code() != c.code {
				t.Errorf("%s: %q", c.name, f.Code())
			}
		}
		if f := agent.Call("ban", protocol.PutBan{Contact: contact}); f.Code() != protocol.Invalid {
			t.Errorf("without a reason: %q", f.Code())
		}
		if f := agent.Call("bans", protocol.Page{}); f.Code() != protocol.Forbidden {
			t.Errorf("an agent lists the bans: %q", f.Code())
		}
	})
}
