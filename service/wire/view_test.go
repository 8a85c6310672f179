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

func TestUnreadEvents(t *testing.T) {
	imported := &conv.ImportState{Pub: 4}
	for _, tt := range []struct {
		name     string
		channel  conv.Channel
		imported *conv.ImportState
		own      *conv.Mark
		want     uint64
	}{
		{"a chat with a mark", conv.Channel_WEB, nil, &conv.Mark{Seen: 2}, 3},
		{"a chat before the first mark", conv.Channel_WEB, nil, nil, 5},
		{"a chat of an earlier cluster version", conv.Channel_CHANNEL_UNSET, nil, nil, 5},
		{"an imported chat", conv.Channel_WEB, &conv.ImportState{Pub: 5}, nil, 0},
		{"an answer after an import", conv.Channel_WEB, imported, nil, 1},
		{"an imported chat with a mark", conv.Channel_WEB, imported, &conv.Mark{Seen: 2}, 3},
		{"an e-mail", conv.Channel_EMAIL, nil, nil, 0},
		{"an e-mail that was opened in the chat", conv.Channel_EMAIL, nil, &conv.Mark{Seen: 4}, 1},
	} {
		t.Run(tt.name, func(t *testing.T) {
			v := &conv.View{Status: conv.Status_OPEN, Pub: 5, Channel: tt.channel, Imported: tt.imported}
			if got := wire.ConvOf(v, &centre.Config{}, tt.own).Unread; got != tt.want {
				t.Errorf("%d unread, want %d", got, tt.want)
			}
		})
	}
}
