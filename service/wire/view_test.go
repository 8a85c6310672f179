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

// E-mails go to the address of the conversation, whatever the merged record has.
func TestRecipientOfAMergedRecord(t *testing.T) {
	c := &centre.Config{Mailboxes: map[id.ID]*centre.Mailbox{{}: {Smtp: &centre.Smtp{}}}}
	bea := &conv.Record{Name: "Bea", Email: "bea@post.example"}
	for _, tt := range []struct {
		name, email string
		reader      centre.Reader
		wantMail    bool
		want        string
	}{
		{"the same address", bea.Email, centre.AgentReader, true, `null`},
		{"another address", "a@b.example", centre.AgentReader, true, `{"name":"Anna","email":"a@b.example"}`},
		{"masked", "a@b.example", centre.MaskedReader, true, `{"name":"Anna","email":"•••"}`},
		{"no address", "", centre.AgentReader, false, `{"name":"Anna"}`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			v := &conv.View{Kind: conv.Kind_KIND_TICKET, Name: "Anna", Email: tt.email, Record: bea}
			row := wire.Project(tt.reader, c, wire.RowOf(v, c))
			if got := encoded(t, row.Recipient); got != tt.want || row.Mail != tt.wantMail {
				t.Errorf("recipient %s, mail %v; want %s, %v", got, row.Mail, tt.want, tt.wantMail)
			}
		})
	}
}
