package apitest_test

import (
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
)

// A conversation moves to a queue that nobody serves only if the sender insists. It keeps its number, and the customer does not get
// the note.
func TestTransfer(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, conv := h.talk()
		agent := h.agent(0)
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		done[protocol.Empty](agent, "presence", protocol.SetPresence{State: "break", Reason: "Lunch"})
		h.pass(time.Minute)

		before := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row
		move := protocol.Transfer{Conv: conv, Note: "Wants a discount"}
		for _, q := range done[protocol.ConfigOK](agent, "config", protocol.Empty{}).Queues {
			if q.ID != before.Queue.ID {
				move.Queue = q.ID
			}
		}
		if code := codeOf(agent.call("transfer", move)); code != protocol.Unstaffed {
			t.Errorf("to a queue that nobody serves: %q", code)
		}
		h.changeQueue("Support", func(q *protocol.Queue) { q.Hours = &protocol.Hours{Week: &protocol.Week{}} })
		if code := codeOf(agent.call("transfer", move)); code != protocol.QueueClosed {
			t.Errorf("to a closed queue: %q", code)
		}
		move.Anyway = true
		done[protocol.Empty](agent, "transfer", move)
		after := done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv}).Row
		if after.Queue.ID != move.Queue || after.Status != "new" || after.Owner != nil || after.Number != before.Number {
			t.Errorf("after the transfer: %+v", after)
		}
		received, _ := customer.received()
		for _, f := range received {
			if strings.Contains(string(f.Body), "discount") {
				t.Errorf("the customer gets %s", f.Body)
			}
		}
	})
}
