package conversations_test

import (
	"testing"

	"parley/engine/id"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// Agents can find a conversation by its number. Customers cannot, and an unknown number returns not_found.
func TestAConversationIsFoundByItsNumber(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		customer, agent := h.Customer(), h.Agent(0)
		for range 3 {
			started := Do[protocol.StartOK](customer, "start", protocol.Start{Text: "Hello"})
			if row := Do[protocol.RowOK](agent, "find", protocol.Find{Number: started.Number}).Row; row.Conv != started.Conv {
				t.Errorf("number %d is %s, not %s", started.Number, row.Conv, started.Conv)
			}
			if code := customer.Call("find", protocol.Find{Number: started.Number}).Code(); code != protocol.Forbidden {
				t.Errorf("a customer: %q", code)
			}
			for number, want := range map[uint64]string{started.Number + id.DefaultShards: protocol.NotFound, 5 * id.DefaultShards: protocol.NotFound, 0: protocol.Invalid} {
				if code := agent.Call("find", protocol.Find{Number: number}).Code(); code != want {
					t.Errorf("number %d: %q", number, code)
				}
			}
			Do[protocol.Empty](customer, "end", protocol.OfConv{Conv: started.Conv})
		}
	})
}
