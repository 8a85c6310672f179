package apitest_test

import (
	"encoding/json"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// rowOf reads the row that a frame brings.
func (f frame) rowOf(h *testCentre) protocol.Row {
	h.t.Helper()
	var ok protocol.RowOK
	h.ok(json.Unmarshal(f.Body, &ok))
	return ok.Row
}

// A snoozed conversation uses no slot, is sent to pages that its agent opens later, and is back with the customer's message.
func TestAParkedConversationStaysWithItsAgent(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		agent := h.agent(0)
		customer, conv := h.talk()
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		h.pass(time.Second)
		done[protocol.Empty](agent, "set_status", protocol.SetStatus{Conv: conv, Status: "snoozed", Until: "tomorrow"})
		h.pass(time.Minute) // the follow of ended work would be over

		later := h.agent(0)
		row := later.until(func(f frame) bool { return f.Ev == "row" && f.Conv == conv }).rowOf(h)
		if row.Status != "snoozed" || row.SnoozedUntil == 0 || row.Owner == nil || row.Owner.Name == "" {
			t.Errorf("the row is %+v", row)
		}
		h.pass(time.Minute)
		done[protocol.SendOK](customer, "send", protocol.Send{Conv: conv, Text: "One more thing"})
		for _, page := range []*wsClient{agent, later} {
			page.until(func(f frame) bool { return f.Ev == "message" && f.Conv == conv })
			page.until(func(f frame) bool { return f.Ev == "assigned" && f.Conv == conv && f.Seq > row.Seq })
		}
	})
}

// A ticket that is created for an agent is parked from its start. Pages that were open before get its row and its events.
func TestATicketForAnAgentIsFollowed(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		author, otherWindow, colleague := h.agent(0), h.agent(0), h.agent(1)
		_, chat := h.talk()
		create := func(owner *wsClient) string {
			var hello protocol.HelloOK
			h.ok(json.Unmarshal(owner.until(func(f frame) bool { return f.OK != nil }).OK, &hello))
			form := protocol.Ticket{Conv: chat, Email: "cy@example.org", Subject: "Refund", Text: "Phoned", Agent: hello.Self.ID}
			return done[protocol.StartOK](author, "ticket", form).Conv
		}
		replies := func(page *wsClient, ticket string) {
			t.Helper()
			page.until(func(f frame) bool { return f.Ev == "row" && f.Conv == ticket })
			h.pass(time.Minute) // the follow of ended work would be over
			sent := done[protocol.SendOK](page, "send", protocol.Send{Conv: ticket, Text: "It is on its way"})
			page.until(func(f frame) bool { return f.Ev == "message" && f.Conv == ticket && f.Seq == sent.Seq })
		}
		own := create(author)
		replies(author, own)
		done[protocol.RowOK](otherWindow, "view", protocol.OfConv{Conv: own})
		replies(otherWindow, own)

		before := mark(author)
		given := create(colleague)
		replies(colleague, given)
		if told := about(author, given, before); len(told) > 0 {
			t.Errorf("the author of a colleague's ticket is told %q", told)
		}
	})
}

// Until may be a number too. The customer is not told what agents do with a conversation that waits.
func TestCustomersSeeAParkedConversationAsOpen(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		agent := h.agent(0)
		customer, conv := h.talk()
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		h.pass(time.Second)
		before := mark(customer)
		end := time.Now().Add(time.Hour).UnixMilli()
		done[protocol.Empty](agent, "set_status", map[string]any{"conv": conv, "status": "snoozed", "until": end})
		h.pass(time.Second)
		if told := about(customer, conv, before); len(told) > 0 {
			t.Errorf("the customer is told %q", told)
		}
		if row := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row; row.SnoozedUntil != end {
			t.Errorf("until %d, want %d", row.SnoozedUntil, end)
		}
	})
}
