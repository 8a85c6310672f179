package gateway_test

import (
	"testing"

	"parley/engine/id"
	"parley/gateway/protocol"
)

// Agents can find a conversation by its number. Customers cannot, and an unknown number returns not_found.
func TestAConversationIsFoundByItsNumber(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		customer, agent := h.customer(), h.agent(0)
		for range 3 {
			started := done[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello"})
			if row := done[protocol.RowOK](agent, "find", protocol.Find{Number: started.Number}).Row; row.Conv != started.Conv {
				t.Errorf("number %d is %s, not %s", started.Number, row.Conv, started.Conv)
			}
			if code := codeOf(customer.call("find", protocol.Find{Number: started.Number})); code != protocol.Forbidden {
				t.Errorf("a customer: %q", code)
			}
			for number, want := range map[uint64]string{started.Number + id.DefaultShards: protocol.NotFound, 5 * id.DefaultShards: protocol.NotFound, 0: protocol.Invalid} {
				if code := codeOf(agent.call("find", protocol.Find{Number: number})); code != want {
					t.Errorf("number %d: %q", number, code)
				}
			}
			done[protocol.Empty](customer, "end", protocol.OfConv{Conv: started.Conv})
		}
	})
}
