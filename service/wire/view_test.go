package wire_test

import (
	"testing"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/wire"
)

// After the end of a conversation, the customer still sees the name of the agent.
func TestAnEndedConversationNamesItsAgent(t *testing.T) {
	agent := id.ID{7}
	for _, v := range []*conv.View{
		{Status: conv.Status_OPEN, Agent: agent.Bytes(), LastAgent: agent.Bytes()},
		{Status: conv.Status_RESOLVED, LastAgent: agent.Bytes()},
		{Status: conv.Status_CLOSED, LastAgent: agent.Bytes()},
	} {
		if c := wire.ConvOf(v, &centre.Config{}, nil); c.Agent == nil || c.Agent.ID != id.Format(id.Agent, agent) {
			t.Errorf("%v: %+v", v.Status, c.Agent)
		}
	}
	if c := wire.ConvOf(&conv.View{Status: conv.Status_NEW, LastAgent: agent.Bytes()}, &centre.Config{}, nil); c.Agent != nil {
		t.Errorf("one that waits again: %+v", c.Agent)
	}
}
